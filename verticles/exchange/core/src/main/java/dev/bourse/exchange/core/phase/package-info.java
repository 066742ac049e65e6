/**
 * Manages trading phases and timers, including auctions, halts, the circuit breaker and trading days. Log timestamps
 * drive the phase changes.
 */
@NullMarked
package dev.bourse.exchange.core.phase;

import org.jspecify.annotations.NullMarked;
