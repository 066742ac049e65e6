/**
 * The gateway, which is the exchange's public API. It turns HTTP and WebSocket requests into exchange commands, and
 * returns responses and events to clients.
 */
@NullMarked
package dev.bourse.gateway;

import org.jspecify.annotations.NullMarked;
