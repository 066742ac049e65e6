package dev.bourse.platform.time;

import java.time.Instant;

/** The time of day. Components get a clock as a parameter, so that tests can have their own. Safe for all threads. */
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

    /** The system's clock. */
    Clock SYSTEM = () -> {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000_000L + now.getNano();
    };
}
