/**
 * A Redis connection that reconnects automatically. Sends commands and delivers responses and pub/sub messages.
 * Commands fail fast while Redis is unavailable.
 */
@NullMarked
package dev.bourse.platform.redis;

import org.jspecify.annotations.NullMarked;
