/**
 * Manages market data WebSocket connections. It turns client requests into subscriptions and sends messages with
 * backpressure.
 */
@NullMarked
package dev.bourse.marketdata.socket;

import org.jspecify.annotations.NullMarked;
