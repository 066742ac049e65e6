/**
 * Serves REST, the WebSocket API and the market streams. It authenticates and rate-limits each request, then dispatches
 * it to its operation. Everything runs on the gateway's context.
 */
@NullMarked
package dev.bourse.binance.server;

import org.jspecify.annotations.NullMarked;
