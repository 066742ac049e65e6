package dev.bourse.files.format;

import dev.bourse.files.record.ByteSearch;
import dev.bourse.files.record.RecordVerdict;
import java.util.stream.LongStream;

/**
 * Parses decimal numbers from bytes as scaled integers: {@code 12.5}, {@code +.5}, {@code 9.37E-4}. Nothing is rounded.
 * The lowest values of a long stand for faults, so nothing is thrown or allocated for an invalid line.
 */
public final class Digits {
    /** The text is not a decimal number. */
    public static final long NOT_A_NUMBER = Long.MIN_VALUE;

    /** The number has more decimals than the scale, not counting zeros. */
    public static final long TOO_FINE = Long.MIN_VALUE + 1;

    /** The number is too large for a long. */
    public static final long TOO_LARGE = Long.MIN_VALUE + 2;

    /** The number is below zero. */
    public static final long NEGATIVE = Long.MIN_VALUE + 3;

    /** A number with this many digits always fits in a long. */
    private static final int SAFE_DIGITS = 18;

    private static final int EXPONENT_DIGITS = 3;
    private static final int NO_PLACE = Integer.MIN_VALUE;
    private static final long[] POWERS =
            LongStream.iterate(1, power -> power * 10).limit(SAFE_DIGITS + 1).toArray();

    private Digits() {}

    /** Whether a result is a fault and not a number. All faults are negative. */
    public static boolean isFault(long result) {
        return result <= NEGATIVE;
    }

    /** The number of 0 or more in {@code bytes[from, to)} in units of {@code 10^-decimals}, or a fault. */
    public static long decimal(byte[] bytes, int from, int to, int decimals) {
        long value = signed(bytes, from, to, decimals);
        return value < 0 && value != NOT_A_NUMBER && bytes[from] == '-' ? NEGATIVE : value;
    }

    /** As {@link #decimal}, but the number may be below zero. Test the result with {@link #isFault}. */
    public static long signed(byte[] bytes, int from, int to, int decimals) {
        long whole = decimals == 0 ? ByteSearch.digits(bytes, from, to) : -1;
        return whole >= 0 ? whole : withPoint(bytes, from, to, decimals);
    }

    private static long withPoint(byte[] bytes, int from, int to, int decimals) {
        long value = 0;
        int point = to;
        for (int index = from; index < to; index++) {
            int digit = bytes[index] - '0';
            if (digit >= 0 && digit <= 9) {
                value = value * 10 + digit;
            } else if (bytes[index] == '.' && point == to && index > from) {
                point = index;
            } else {
                return anyForm(bytes, from, to, decimals);
            }
        }
        return to == from || to - from > SAFE_DIGITS
                ? anyForm(bytes, from, to, decimals)
                : rescale(value, Math.max(0, to - point - 1), decimals);
    }

    /** A whole number of 0 or more, or a fault. */
    public static long whole(byte[] bytes, int from, int to) {
        return decimal(bytes, from, to, 0);
    }

    /**
     * The fewest decimals that hold the number exactly: 1 for {@code 1.50}, 8 for {@code 1.23e-06}, -1 for no number.
     */
    public static int decimalsOf(byte[] bytes, int from, int to) {
        int start = afterSign(bytes, from, to);
        int end = mantissaEnd(bytes, start, to);
        int place = lastPlace(bytes, start, end, to);
        return place == NO_PLACE ? -1 : Math.max(0, place);
    }

    /** The verdict on a price that is a fault, zero or too large. */
    public static RecordVerdict ofPrice(long fault) {
        return fault == NOT_A_NUMBER
                ? RecordVerdict.PRICE
                : fault == TOO_FINE ? RecordVerdict.PRICE_SCALE : RecordVerdict.PRICE_RANGE;
    }

    /** The verdict on a size that is a fault or too large. */
    public static RecordVerdict ofSize(long fault) {
        return fault == NOT_A_NUMBER
                ? RecordVerdict.SIZE
                : fault == TOO_FINE ? RecordVerdict.SIZE_SCALE : RecordVerdict.SIZE_RANGE;
    }

    /** Converts a number from {@code from} to {@code to} decimals. Returns a fault if that is not possible. */
    public static long rescale(long value, int from, int to) {
        if (value < 0 || from == to) {
            return value;
        }
        if (Math.abs(to - from) > SAFE_DIGITS) {
            return value == 0 ? 0 : to > from ? TOO_LARGE : TOO_FINE;
        }
        long power = POWERS[Math.abs(to - from)];
        if (to < from) {
            return value % power == 0 ? value / power : TOO_FINE;
        }
        return Math.multiplyHigh(value, power) != 0 || value * power < 0 ? TOO_LARGE : value * power;
    }

    /** The slow path, for numbers with a sign, an exponent or many digits. */
    private static long anyForm(byte[] bytes, int from, int to, int decimals) {
        int start = afterSign(bytes, from, to);
        int end = mantissaEnd(bytes, start, to);
        int place = lastPlace(bytes, start, end, to);
        if (place == NO_PLACE) {
            return NOT_A_NUMBER;
        }
        if (place > decimals) {
            return TOO_FINE;
        }
        long value = rescale(digits(bytes, start, significantEnd(bytes, start, end)), place, decimals);
        if (value < 0 || bytes[from] != '-') {
            return value;
        }
        return isFault(-value) ? TOO_LARGE : -value;
    }

    /** The place of the last digit that is not zero: 2 for hundredths, -1 for tens. Checks the form of the number. */
    private static int lastPlace(byte[] bytes, int start, int end, int to) {
        int point = digitsEnd(bytes, start, end);
        int exponent = end == to ? 0 : exponent(bytes, end, to);
        if (end - start == (point < end ? 1 : 0) || exponent == NO_PLACE) {
            return NO_PLACE;
        }
        int last = significantEnd(bytes, start, end);
        return last == start ? 0 : last - point - (last > point ? 1 : 0) - exponent;
    }

    private static int exponent(byte[] bytes, int from, int to) {
        int start = afterSign(bytes, from + 1, to);
        boolean marked = bytes[from] == 'e' || bytes[from] == 'E';
        if (!marked || start == to || to - start > EXPONENT_DIGITS || digitsEnd(bytes, start, to) != to) {
            return NO_PLACE;
        }
        int exponent = (int) digits(bytes, start, to);
        return bytes[from + 1] == '-' ? -exponent : exponent;
    }

    /** The digits as a whole number, without their point. */
    private static long digits(byte[] bytes, int from, int to) {
        long value = 0;
        for (int index = from; index < to; index++) {
            if (bytes[index] != '.') {
                int digit = bytes[index] - '0';
                if (value > (Long.MAX_VALUE - digit) / 10) {
                    return TOO_LARGE;
                }
                value = value * 10 + digit;
            }
        }
        return value;
    }

    private static int afterSign(byte[] bytes, int from, int to) {
        return from < to && (bytes[from] == '-' || bytes[from] == '+') ? from + 1 : from;
    }

    private static int digitsEnd(byte[] bytes, int from, int to) {
        int end = from;
        while (end < to && bytes[end] >= '0' && bytes[end] <= '9') {
            end++;
        }
        return end;
    }

    private static int mantissaEnd(byte[] bytes, int from, int to) {
        int end = digitsEnd(bytes, from, to);
        return end < to && bytes[end] == '.' ? digitsEnd(bytes, end + 1, to) : end;
    }

    private static int significantEnd(byte[] bytes, int from, int to) {
        int end = to;
        while (end > from && (bytes[end - 1] == '0' || bytes[end - 1] == '.')) {
            end--;
        }
        return end;
    }
}
