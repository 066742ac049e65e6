/**
 * Simulates the public market data of Binance, Coinbase and Kraken on loopback. A recorded or generated tape flows in.
 * WebSocket messages and REST answers flow out, to the tests of the adapters and to the failure suite.
 */
@NullMarked
package dev.bourse.chaos.venue;

import org.jspecify.annotations.NullMarked;
