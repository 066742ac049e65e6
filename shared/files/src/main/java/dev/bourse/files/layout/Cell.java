package dev.bourse.files.layout;

import dev.bourse.files.record.ByteSearch;
import dev.bourse.market.instrument.Decimals;

/**
 * The value of a column in the current row: a text in the reader's buffer, or a number of a file with types. Mutable.
 */
public final class Cell {
    /** Marks a value that {@link PlainTrades} leaves to the general reader, as does any other negative number. */
    public static final long NOT_PLAIN = -1;

    /** A number with this many digits always fits in a price. */
    private static final int SAFE_DIGITS = 18;

    /** Below this many units, different decimal numbers always give different doubles. */
    private static final double DISTINCT_UNITS = 1e15;

    private final Use use;
    Type type = Type.TEXT;
    byte[] bytes = {};
    int from;
    int to;
    long value;
    int decimals;

    /** What a column is read as. Each can be given as text. */
    public enum Use {
        NONE,
        TIME,
        AMOUNT,
        ID,
        WORD
    }

    /** The type of a cell's value. Both kinds of time are in nanoseconds since 1970. */
    public enum Type {
        TEXT,
        NUMBER,
        LOCAL_TIME,
        INSTANT
    }

    Cell(Use use) {
        this.use = use;
    }

    public Use use() {
        return use;
    }

    /** Shows {@code text[start, end)}, without a copy. */
    public void setText(byte[] text, int start, int end) {
        type = Type.TEXT;
        bytes = text;
        from = start;
        to = end;
    }

    /** Takes a time, or a number in units of its decimals. */
    public void set(Type newType, long units, int newDecimals) {
        type = newType;
        value = units;
        decimals = newDecimals;
    }

    /** Takes a double as it is printed: the shortest decimal number that gives it, with at least one decimal. */
    public void setDouble(double number) {
        double power = 1;
        for (int places = 1; places <= SAFE_DIGITS; places++) {
            power *= 10;
            double units = Math.rint(number * power);
            if (units / power == number && units < DISTINCT_UNITS) {
                set(Type.NUMBER, (long) units, places);
                return;
            }
        }
        set(Type.NUMBER, NOT_PLAIN, 0);
    }

    /** A number such as 12 or 12.50, in units of the {@link #decimals} that it is written with. */
    long amount() {
        if (type != Type.TEXT) {
            return value;
        }
        int point = ByteSearch.find(bytes, from, to, '.');
        long whole = digits(from, point);
        decimals = Math.max(0, to - point - 1);
        if (point == to) {
            return whole;
        }
        long fraction = digits(point + 1, to);
        return (whole | fraction) < 0 || to - from > SAFE_DIGITS + 1
                ? NOT_PLAIN
                : whole * Decimals.power(decimals) + fraction;
    }

    /** A number that has only digits. */
    long whole() {
        return type == Type.TEXT ? digits(from, to) : value;
    }

    private long digits(int start, int end) {
        return end - start <= Long.BYTES ? ByteSearch.digits(bytes, start, end) : manyDigits(start, end);
    }

    /** With 19 digits, a number that is too large becomes negative. */
    private long manyDigits(int start, int end) {
        if (end - start > SAFE_DIGITS + 1) {
            return NOT_PLAIN;
        }
        long number = 0;
        for (int at = start; at < end; at += Long.BYTES) {
            int length = Math.min(Long.BYTES, end - at);
            long part = ByteSearch.digits(bytes, at, at + length);
            if (part < 0) {
                return NOT_PLAIN;
            }
            number = number * Decimals.power(length) + part;
        }
        return number;
    }
}
