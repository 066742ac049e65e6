/**
 * The exchange's part of the history group. It records trades and best prices from the exchange's outputs, and serves
 * old candles to market data.
 */
@NullMarked
package dev.bourse.adapter.history;

import org.jspecify.annotations.NullMarked;
