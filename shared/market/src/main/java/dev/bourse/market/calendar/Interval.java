package dev.bourse.market.calendar;

import java.time.Instant;

/**
 * An interval of time.
 *
 * @param start its first moment
 * @param end the first moment after it
 */
public record Interval(Instant start, Instant end) {
    /** Whether this interval contains a moment. */
    public boolean contains(Instant time) {
        return !time.isBefore(start) && time.isBefore(end);
    }
}
