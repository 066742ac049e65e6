/**
 * Trades a strategy in the core of the exchange, in virtual time. Orders flow into a
 * {@link dev.bourse.backtest.Broker}, whose market is a crowd, a replay or a {@link dev.bourse.backtest.FileMarket}.
 * Fills, equity and measures flow out.
 */
@NullMarked
package dev.bourse.backtest;

import org.jspecify.annotations.NullMarked;
