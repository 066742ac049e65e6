/**
 * Simulates the Binance, Coinbase and Kraken market data APIs on loopback. Serves a recorded or generated tape over
 * WebSocket and REST to the adapter tests and the failure suite.
 */
@NullMarked
package dev.bourse.chaos.venue;

import org.jspecify.annotations.NullMarked;
