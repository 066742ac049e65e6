package dev.bourse.exchange.archive;

import dev.bourse.exchange.state.Timelines;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A point between two messages of a journal.
 *
 * @param position bytes of the journal before it
 * @param command number of the last command before it
 * @param output number of the last output before it
 * @param time time of the log in microseconds
 */
public record JournalPoint(long position, long command, long output, long time, Timelines timelines) {
    /** Returns the time of the log. */
    public Instant instant() {
        return Instant.EPOCH.plus(time, ChronoUnit.MICROS);
    }

    /** Returns the time and the last output, for people. */
    public String describe() {
        return instant() + " (sequence " + output + ")";
    }
}
