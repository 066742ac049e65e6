/**
 * Trades a strategy in the core of the exchange, in virtual time. Orders flow into a
 * {@link dev.bourse.simulation.backtest.Broker}, whose market is a crowd, a replay or a
 * {@link dev.bourse.simulation.backtest.FileMarket}. Fills, equity and measures flow out.
 */
@NullMarked
package dev.bourse.simulation.backtest;

import org.jspecify.annotations.NullMarked;
