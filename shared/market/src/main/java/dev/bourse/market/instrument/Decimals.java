package dev.bourse.market.instrument;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.stream.LongStream;

/**
 * Converts scaled decimal numbers from and to text. The long {@code value} with {@code decimals} digits stands for
 * {@code value / 10^decimals}. Nothing is rounded.
 */
public final class Decimals {
    /** Maximum number of decimals of a price or size. */
    public static final int MAX_DECIMALS = 24;

    /** The highest power of 10 that fits a long. */
    public static final int MAX_POWER = 18;

    private static final long[] POWERS =
            LongStream.iterate(1, power -> power * 10).limit(MAX_POWER + 1).toArray();

    private Decimals() {}

    /** 10 to the power of {@code decimals}, 0 to 18. */
    public static long power(int decimals) {
        return POWERS[decimals];
    }

    /**
     * Reads a plain decimal number such as {@code 61737.63}, {@code -1} or {@code .5}. Zeros beyond the scale are
     * accepted. Other digits beyond it are rejected.
     *
     * @throws NumberFormatException if the text is not such a number. The message names the text and the fault
     */
    public static long parse(CharSequence text, int decimals) {
        int length = text.length();
        boolean negative = length > 0 && text.charAt(0) == '-';
        int fraction = -1;
        int digits = 0;
        long value = 0;
        for (int index = negative ? 1 : 0; index < length; index++) {
            char c = text.charAt(index);
            if (c == '.' && fraction < 0) {
                fraction = 0;
                continue;
            }
            int digit = c - '0';
            if (digit < 0 || digit > 9) {
                throw new NumberFormatException("'" + text + "' is not a plain decimal number");
            }
            digits++;
            if (fraction >= decimals) {
                if (digit != 0) {
                    throw new NumberFormatException("'" + text + "' has more than " + decimals + " decimals");
                }
                continue;
            }
            if (value > (Long.MAX_VALUE - digit) / 10) {
                throw new NumberFormatException("'" + text + "' is too large for " + decimals + " decimals");
            }
            value = value * 10 + digit;
            if (fraction >= 0) {
                fraction++;
            }
        }
        if (digits == 0) {
            throw new NumberFormatException("'" + text + "' is not a plain decimal number");
        }
        int missing = decimals - Math.max(fraction, 0);
        long factor = POWERS[Math.min(missing, MAX_POWER)];
        if (value > (missing > MAX_POWER ? 0 : Long.MAX_VALUE / factor)) {
            throw new NumberFormatException("'" + text + "' is too large for " + decimals + " decimals");
        }
        return negative ? -value * factor : value * factor;
    }

    /**
     * Writes the number with exactly {@code decimals} digits after the point: {@code format(6173763, 2)} is "61737.63".
     * Negative decimals add zeros.
     */
    public static String format(long value, int decimals) {
        StringBuilder out = new StringBuilder(24);
        append(out, value, decimals);
        return out.toString();
    }

    /** Appends the result of {@link #format}. */
    public static void append(StringBuilder out, long value, int decimals) {
        if (decimals == 0) {
            out.append(value);
            return;
        }
        if (decimals < 0 || decimals > MAX_POWER) {
            out.append(BigDecimal.valueOf(value, decimals).toPlainString());
            return;
        }
        long power = POWERS[decimals];
        long whole = value / power;
        long rest = Math.abs(value % power);
        if (value < 0 && whole == 0) {
            out.append('-');
        }
        out.append(whole).append('.');
        for (long place = power / 10; place > rest && place > 1; place /= 10) {
            out.append('0');
        }
        out.append(rest);
    }

    /** Multiplies by a power of ten, rounding half even. The result must fit a long. */
    public static long shift(long value, int digits) {
        return digits >= 0 && digits <= MAX_POWER
                ? value * power(digits)
                : BigDecimal.valueOf(value, -digits)
                        .setScale(0, RoundingMode.HALF_EVEN)
                        .longValue();
    }
}
