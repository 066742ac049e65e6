package dev.bourse.platform.time;

import java.time.Instant;

/**
 * The two times of a process. The time of day says when something happened, and jumps when somebody sets it. The
 * monotonic time says how long something took, and is the one for timeouts, rate limits and heartbeats.
 *
 * <p>Components get a clock as a parameter, so that tests can have their own. Safe for all threads.
 */
public interface Clock {
    /** Nanoseconds since 1970 UTC. Processes on the same machine agree to some microseconds. */
    long nanos();

    /** Microseconds since 1970 UTC, as the API counts them. */
    default long micros() {
        return nanos() / 1_000;
    }

    /** Milliseconds since 1970 UTC. */
    default long millis() {
        return nanos() / 1_000_000;
    }

    /**
     * Monotonic nanoseconds, which are meaningless in another process. They start at the time of day, so 0 is far in
     * the past. A test's clock that is never set needs no separate monotonic time.
     */
    default long monotonicNanos() {
        return nanos();
    }

    /** As {@link #monotonicNanos}, in milliseconds. */
    default long monotonicMillis() {
        return monotonicNanos() / 1_000_000;
    }

    /**
     * The time of day without its jumps forward since the start of the process. Records are deleted by this time,
     * because correcting a wrong clock would not bring them back.
     */
    default long retentionMillis() {
        return Math.min(millis(), monotonicMillis());
    }

    /**
     * Monotonic nanoseconds for what a client paces by its own timers, such as rate limits. They run faster than those
     * for timeouts in a sandbox whose clients have a fast clock.
     */
    default long pacedNanos() {
        return monotonicNanos();
    }

    /** How long a request with this timestamp was really on its way, which only such a sandbox has to work out. */
    default long ageMillis(long timestampMillis, long nowMillis) {
        return nowMillis - timestampMillis;
    }

    /** The system's clock. */
    Clock SYSTEM = new Clock() {
        private final long origin = nanos() - System.nanoTime();

        @Override
        public long nanos() {
            Instant now = Instant.now();
            return now.getEpochSecond() * 1_000_000_000L + now.getNano();
        }

        @Override
        public long monotonicNanos() {
            return origin + System.nanoTime();
        }
    };
}
