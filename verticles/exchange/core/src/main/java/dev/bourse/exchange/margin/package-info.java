/**
 * Calculates an account's equity and margin requirements in one currency from its balances, open orders and prices. The
 * core enforces these figures, and read models calculate the same figures for display.
 */
@NullMarked
package dev.bourse.exchange.margin;

import org.jspecify.annotations.NullMarked;
