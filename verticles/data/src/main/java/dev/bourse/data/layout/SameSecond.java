package dev.bourse.data.layout;

import java.util.Arrays;

/**
 * A shortcut for times such as {@code 2025-03-04T10:00:05.25Z}. If only the decimals differ from the last time, only
 * they are parsed. Used by one thread.
 */
final class SameSecond {
    private static final int LENGTH = "2025-03-04T10:00:05".length();

    private final TimeText times;
    private final int column;
    private byte[] second = {};
    private byte[] zone = {};
    private long startNanos;

    SameSecond(TimeText times, int column) {
        this.times = times;
        this.column = column;
    }

    /** See {@link TimeText#read}. */
    long read(Row row) {
        byte[] text = row.bytes();
        int from = row.from(column);
        int to = row.to(column);
        if (to - from <= LENGTH
                || text[from + 4] != '-'
                || text[from + 13] != ':'
                || text[from + 16] != ':'
                || text[from + LENGTH] != '.') {
            return times.read(row);
        }
        int at = from + LENGTH + 1;
        long nanos = 0;
        for (int place = 100_000_000; at < to && text[at] >= '0' && text[at] <= '9'; place /= 10) {
            nanos += (long) place * (text[at++] - '0');
        }
        if (!Arrays.equals(second, 0, second.length, text, from, from + LENGTH)
                || !Arrays.equals(zone, 0, zone.length, text, at, to)) {
            startNanos = times.read(row) - nanos;
            second = Arrays.copyOfRange(text, from, from + LENGTH);
            zone = Arrays.copyOfRange(text, at, to);
        }
        return startNanos + nanos;
    }
}
