/**
 * Aggregates the exchange's own trades into candles, in ticks and lots. Market data, history and reporting share
 * {@link dev.bourse.market.candle.CandleBuilder}, so their values agree. The signal pipeline, which accepts ticks from
 * any source, uses {@link dev.bourse.market.bar.Bar} instead.
 */
@NullMarked
package dev.bourse.market.candle;

import org.jspecify.annotations.NullMarked;
