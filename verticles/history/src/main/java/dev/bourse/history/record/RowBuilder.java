package dev.bourse.history.record;

import dev.bourse.history.table.HistorySql;
import dev.bourse.market.instrument.Decimals;

/** Builds the lines of a text file. Used by one thread. */
public final class RowBuilder {
    private final StringBuilder lines = new StringBuilder();
    private long rows;

    /** Begins a row. */
    public RowBuilder row(long timeMicros) {
        lines.append(timeMicros);
        return this;
    }

    /** Adds a whole number. */
    public RowBuilder put(long number) {
        lines.append('\t').append(number);
        return this;
    }

    /** Adds a scaled number. */
    public RowBuilder put(long value, int decimals) {
        Decimals.append(lines.append('\t'), value, decimals);
        return this;
    }

    /** Adds a text. Control characters become blanks, because they separate fields and rows. */
    public RowBuilder put(String text) {
        lines.append('\t');
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            lines.append(next < ' ' ? ' ' : next);
        }
        return this;
    }

    /** Adds a missing value. */
    public RowBuilder skip() {
        lines.append('\t');
        return this;
    }

    /** Completes a row. */
    public void end() {
        lines.append('\t').append(HistorySql.COMPLETE).append('\n');
        rows++;
    }

    /** Number of complete rows. */
    public long rows() {
        return rows;
    }

    /** Number of characters. */
    public int length() {
        return lines.length();
    }

    /** The complete rows. */
    public CharSequence lines() {
        return lines;
    }

    /** Removes all rows. */
    public void clear() {
        lines.setLength(0);
        rows = 0;
    }
}
