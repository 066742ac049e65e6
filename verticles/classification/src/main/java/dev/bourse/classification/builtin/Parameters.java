package dev.bourse.classification.builtin;

import dev.bourse.market.instrument.Decimals;
import java.math.BigInteger;

/** Parses the parameters of engines. */
final class Parameters {
    private Parameters() {}

    static int integer(String name, String text, int min, int max) {
        try {
            int value = Integer.parseInt(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            // Falls through to the exception below.
        }
        throw new IllegalArgumentException(
                name + " must be an integer from " + min + " to " + max + ", but is '" + text + "'");
    }

    /** A decimal number in 1/10,000. */
    static long scaled(String name, String text, long min, long max) {
        try {
            long value = Decimals.parse(text, 4);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            // Falls through to the exception below.
        }
        throw new IllegalArgumentException(name + " must be a number from " + Decimals.format(min, 4) + " to "
                + Decimals.format(max, 4) + ", but is '" + text + "'");
    }

    /**
     * Returns {@code (to - from) / (top - bottom)} in 1/10,000, rounded towards 0 and limited to a long. A divisor of 0
     * counts as 1.
     */
    static long ratio(long to, long from, long top, long bottom) {
        boolean differencesFit = (to ^ from) >= 0 && (top ^ bottom) >= 0;
        if (differencesFit && Math.abs(to - from) <= Long.MAX_VALUE / 10_000) {
            return (to - from) * 10_000 / Math.max(1, top - bottom);
        }
        BigInteger ratio = difference(to, from)
                .multiply(BigInteger.valueOf(10_000))
                .divide(difference(top, bottom).max(BigInteger.ONE));
        return ratio.abs().bitLength() < Long.SIZE ? ratio.longValue() : ratio.signum() * Long.MAX_VALUE;
    }

    private static BigInteger difference(long left, long right) {
        return BigInteger.valueOf(left).subtract(BigInteger.valueOf(right));
    }
}
