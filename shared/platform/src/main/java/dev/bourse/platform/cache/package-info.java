/**
 * Copies the latest values of instruments to Redis for other programs. Changed values flow in, hashes, lists and
 * messages in Redis flow out. The pipeline never waits for Redis.
 */
@NullMarked
package dev.bourse.platform.cache;

import org.jspecify.annotations.NullMarked;
