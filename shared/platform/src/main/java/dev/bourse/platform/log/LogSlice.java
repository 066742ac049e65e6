package dev.bourse.platform.log;

import java.util.List;

/**
 * Consecutive entries of a log.
 *
 * @param first the oldest entry in the log, or the next one if it is empty
 * @param last the newest entry in the log, which may be after the slice
 * @param entries the entries
 */
public record LogSlice(long first, long last, List<LogEntry> entries) {
    /** Keeps a copy of the list. */
    public LogSlice {
        entries = List.copyOf(entries);
    }

    /** The number of entries after {@code after} that the log has dropped already. */
    public long missing(long after) {
        return Math.max(0, first - after - 1);
    }
}
