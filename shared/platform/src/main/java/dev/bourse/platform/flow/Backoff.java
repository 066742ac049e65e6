package dev.bourse.platform.flow;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. The delay doubles after each failure, up to a maximum. Each delay is a random value
 * in its upper half, so that clients that failed together do not retry together. Used by one thread.
 */
public final class Backoff {
    private final long firstNanos;
    private final long maxNanos;
    private final RandomGenerator random;
    private long nanos;

    /** Starts with the delay {@code first} and grows up to {@code max}. */
    public Backoff(Duration first, Duration max, RandomGenerator random) {
        firstNanos = first.toNanos();
        maxNanos = Math.max(firstNanos, max.toNanos());
        this.random = random;
        nanos = firstNanos;
    }

    /** The delay before the next attempt, in nanoseconds. */
    public long nextNanos() {
        long drawn = nanos / 2 + random.nextLong(nanos / 2 + 1);
        nanos = Math.min(maxNanos, 2 * nanos);
        return drawn;
    }

    /** The delay before the next attempt, in milliseconds, at least 1. */
    public long nextMillis() {
        return Math.max(1, nextNanos() / 1_000_000);
    }

    /** Restarts with the first delay after a success. */
    public void reset() {
        nanos = firstNanos;
    }
}
