/**
 * Trading phases and time: auctions, halts, the circuit breaker, trading days, and all else that becomes due. The time
 * of the log flows in, and changes of phases flow out.
 */
@NullMarked
package dev.bourse.exchange.core.phase;

import org.jspecify.annotations.NullMarked;
