/** The WebSocket API. It accepts the same operations as REST, and sends responses, errors and account events. */
@NullMarked
package dev.bourse.gateway.socket;

import org.jspecify.annotations.NullMarked;
