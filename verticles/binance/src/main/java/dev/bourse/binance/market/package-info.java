/**
 * Public market data in Binance's terms. The exchange's outputs come in, and books, trades, candles and tickers go out,
 * as answers and as streams.
 */
@NullMarked
package dev.bourse.binance.market;

import org.jspecify.annotations.NullMarked;
