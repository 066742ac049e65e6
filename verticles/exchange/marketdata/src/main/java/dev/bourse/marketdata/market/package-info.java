/**
 * Builds public market data from the exchange's outputs. It produces order book events and snapshots of books, trades,
 * candles and statistics.
 */
@NullMarked
package dev.bourse.marketdata.market;

import org.jspecify.annotations.NullMarked;
