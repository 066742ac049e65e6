/**
 * Corporate actions: splits, cash dividends and changes of a symbol. An action is scheduled for a date, and then passes
 * through the orders, balances, transfers and prices of its asset.
 */
@NullMarked
package dev.bourse.exchange.core.action;

import org.jspecify.annotations.NullMarked;
