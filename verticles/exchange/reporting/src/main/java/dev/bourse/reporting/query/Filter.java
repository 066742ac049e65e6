package dev.bourse.reporting.query;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * The rows that a report has.
 *
 * @param account only this account, or the accounts of this firm
 * @param instrument only this instrument, by number
 * @param start first time, in microseconds
 * @param end end of the time, exclusive, or {@link #NO_END}
 * @param before for the next page: only rows before this one
 * @param limit maximum number of rows
 */
public record Filter(
        OptionalInt account, OptionalInt instrument, long start, long end, Optional<Key> before, int limit) {
    /** The end time of an open-ended filter. It leaves room for the database to add minutes without an overflow. */
    public static final long NO_END = Long.MAX_VALUE / 2;

    /**
     * The place of a row in the order of time.
     *
     * @param time its time
     * @param number number of its output or order
     */
    public record Key(long time, long number) {
        /** Parses a key such as {@code 1767650400000000.17}. */
        public static Key parse(String text) {
            int point = text.indexOf('.');
            return new Key(Long.parseLong(text.substring(0, point)), Long.parseLong(text.substring(point + 1)));
        }

        @Override
        public String toString() {
            return time + "." + number;
        }
    }
}
