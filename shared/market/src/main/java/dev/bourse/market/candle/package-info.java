/**
 * Candles, which sum up the exchange's own trades in ticks and lots. Trades flow into a
 * {@link dev.bourse.market.candle.CandleBuilder}, and market data, the history and the reports get the same values. The
 * analysis, which takes ticks from any source, has its own type, {@link dev.bourse.market.bar.Bar}.
 */
@NullMarked
package dev.bourse.market.candle;

import org.jspecify.annotations.NullMarked;
