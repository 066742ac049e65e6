package dev.bourse.platform.latency;

import java.util.OptionalLong;

/** A moving average of round trips, in which the newest one counts a quarter. Not thread-safe. */
public final class SmoothedLatency {
    private OptionalLong micros = OptionalLong.empty();

    /** Adds a round trip in microseconds. */
    public void record(long measured) {
        micros = OptionalLong.of((3 * micros.orElse(measured) + measured) / 4);
    }

    /** The average, empty before the first round trip. */
    public OptionalLong micros() {
        return micros;
    }
}
