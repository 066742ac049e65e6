/**
 * Measures orders by REST and WebSocket, and the latency of users during attacks. It compares the gateway with a server
 * that answers at once.
 */
@NullMarked
package dev.bourse.bench.gateway;

import org.jspecify.annotations.NullMarked;
