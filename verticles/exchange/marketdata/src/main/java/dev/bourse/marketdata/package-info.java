/**
 * The market data group. It consumes the exchange's outputs and publishes order books, trades, candles and statistics
 * over REST, WebSocket and multicast.
 */
@NullMarked
package dev.bourse.marketdata;

import org.jspecify.annotations.NullMarked;
