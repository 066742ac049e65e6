/**
 * Runs a strategy against the exchange core in virtual time. A {@link dev.bourse.backtest.Broker} executes orders
 * against simulated traders, a replay or a {@link dev.bourse.backtest.FileMarket}, and reports fills, equity and
 * performance metrics.
 */
@NullMarked
package dev.bourse.backtest;

import org.jspecify.annotations.NullMarked;
