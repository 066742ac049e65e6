/**
 * Publishes each instrument's latest values to Redis as hashes, lists and messages for other applications. The pipeline
 * never blocks on Redis.
 */
@NullMarked
package dev.bourse.platform.cache;

import org.jspecify.annotations.NullMarked;
