/**
 * Implements corporate actions: splits, cash dividends and symbol changes. On its scheduled date, an action is applied
 * to the asset's orders, balances, transfers and prices.
 */
@NullMarked
package dev.bourse.exchange.core.action;

import org.jspecify.annotations.NullMarked;
