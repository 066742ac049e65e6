/**
 * Client limits: rate limits per key and IP address, allow and block lists, connection limits and fair-share pools.
 * Given an address and the time, a limiter returns a decision or a retry delay.
 */
@NullMarked
package dev.bourse.platform.http.limit;

import org.jspecify.annotations.NullMarked;
