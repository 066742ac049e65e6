/**
 * The connection to Redis, which reconnects by itself. Commands flow in, answers and messages flow out. All calls fail
 * at once while Redis is unavailable.
 */
@NullMarked
package dev.bourse.platform.redis;

import org.jspecify.annotations.NullMarked;
