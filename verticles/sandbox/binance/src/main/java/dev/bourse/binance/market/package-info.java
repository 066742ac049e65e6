/**
 * Serves public market data in Binance's format. It turns the exchange's outputs into order books, trades, candles and
 * tickers, both as responses and as streams.
 */
@NullMarked
package dev.bourse.binance.market;

import org.jspecify.annotations.NullMarked;
