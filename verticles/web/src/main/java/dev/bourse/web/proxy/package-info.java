/**
 * A reverse proxy that exposes every group's REST and WebSocket API at one address. Responses are streamed, so a slow
 * client applies backpressure to the sender.
 */
@NullMarked
package dev.bourse.web.proxy;

import org.jspecify.annotations.NullMarked;
