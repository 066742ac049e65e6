package dev.bourse.files.layout;

import java.util.Arrays;
import java.util.function.Supplier;

/**
 * A shortcut for times such as {@code 2025-03-04T10:00:05.25Z}. If only the decimals differ from the last time, only
 * they are parsed. Used by one thread.
 */
final class SameSecondParser {
    private static final int LENGTH = "2025-03-04T10:00:05".length();

    private final TimeText times;
    private final int column;
    private byte[] second = {};
    private byte[] zone = {};
    private long startNanos;

    SameSecondParser(TimeText times, int column) {
        this.times = times;
        this.column = column;
    }

    /** See {@link TimeText#read}. */
    long read(Row row) {
        return read(row.bytes(), row.from(column), row.to(column), () -> row);
    }

    /** Reads {@code text[from, to)}. The row with this time is only needed for a new second. */
    long read(byte[] text, int from, int to, Supplier<Row> row) {
        if (to - from < LENGTH
                || text[from + 4] != '-'
                || text[from + 13] != ':'
                || text[from + 16] != ':'
                || (to - from > LENGTH && text[from + LENGTH] != '.' && text[from + LENGTH] != 'Z')) {
            return times.read(row.get());
        }
        int at = from + LENGTH + (to - from > LENGTH && text[from + LENGTH] == '.' ? 1 : 0);
        long nanos = 0;
        for (int place = 100_000_000; at < to && text[at] >= '0' && text[at] <= '9'; place /= 10) {
            nanos += (long) place * (text[at++] - '0');
        }
        if (!Arrays.equals(second, 0, second.length, text, from, from + LENGTH)
                || !Arrays.equals(zone, 0, zone.length, text, at, to)) {
            startNanos = times.read(row.get()) - nanos;
            second = Arrays.copyOfRange(text, from, from + LENGTH);
            zone = Arrays.copyOfRange(text, at, to);
        }
        return startNanos + nanos;
    }
}
