/**
 * The WebSocket API through which clients subscribe to the signal pipeline by symbol pattern. It filters states,
 * signals and news for each client, and sends them as fast as the client reads.
 */
@NullMarked
package dev.bourse.web.stream;

import org.jspecify.annotations.NullMarked;
