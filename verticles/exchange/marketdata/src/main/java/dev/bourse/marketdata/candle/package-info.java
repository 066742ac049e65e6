/**
 * Aggregates trades into candles for seven periods, from 1 second to 1 month. Fixed-size ring buffers hold the
 * completed and in-progress candles.
 */
@NullMarked
package dev.bourse.marketdata.candle;

import org.jspecify.annotations.NullMarked;
