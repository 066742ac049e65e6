/**
 * REST, the WebSocket API and the market streams. Requests are authenticated and counted here, and passed to their
 * operations. Everything runs on the gateway's context.
 */
@NullMarked
package dev.bourse.binance.server;

import org.jspecify.annotations.NullMarked;
