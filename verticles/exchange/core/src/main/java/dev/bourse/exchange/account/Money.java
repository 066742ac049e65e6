package dev.bourse.exchange.account;

import dev.bourse.market.arithmetic.WideDivision;

/**
 * Exact arithmetic for amounts. Amounts are whole smallest units of an asset, at most {@link #MAX}. A larger result
 * becomes {@link #OVERFLOW} and never wraps.
 *
 * <p>The fee of an order is calculated for everything that it traded, each part at its own rate, and rounded down once.
 * Each execution pays this total fee minus the fees paid before. Only the remainder of the rounding, the <em>rest</em>,
 * must be stored between executions. It is in ten thousandths of a unit.
 */
public final class Money {
    /** Maximum amount, and maximum total of an asset over all accounts. The sum of two amounts never wraps. */
    public static final long MAX = 1L << 62;
    /** The result of a calculation that exceeds {@link #MAX}. */
    public static final long OVERFLOW = -1;
    /** 100 percent in basis points. */
    public static final int FULL_BPS = 10_000;

    private Money() {}

    /** Returns the product of two numbers of 0 or more, or {@link #OVERFLOW}. */
    public static long multiply(long a, long b) {
        long high = Math.multiplyHigh(a, b);
        long low = a * b;
        return high != 0 || low < 0 || low > MAX ? OVERFLOW : low;
    }

    /**
     * Returns the product of three numbers of 0 or more, or {@link #OVERFLOW}. If the product of the first two
     * overflows, the result is {@code OVERFLOW} even if the third is 0.
     */
    public static long multiply(long a, long b, long c) {
        long ab = multiply(a, b);
        return ab < 0 ? OVERFLOW : c == 1 ? ab : multiply(ab, c);
    }

    /**
     * Returns {@code value * bps / 10000}, rounded down. The value is 0 to {@link #MAX}, and the basis points are 0 to
     * 10,000.
     */
    public static long fee(long value, int bps) {
        return fee(value, bps, 0);
    }

    /**
     * Returns {@code (value * bps + rest) / 10000}, rounded down. The value is 0 to {@link #MAX}, and the basis points
     * are 0 to 10,000. The rest is that of the previous fees.
     */
    public static long fee(long value, int bps, long rest) {
        if (value < Long.MAX_VALUE / FULL_BPS) {
            return (value * bps + rest) / FULL_BPS;
        }
        return value / FULL_BPS * bps + (value % FULL_BPS * bps + rest) / FULL_BPS;
    }

    /**
     * Returns the remainder of {@link #fee} for the same arguments, 0 to 9,999. The result is exact even if the
     * products wrap.
     */
    public static long rest(long value, int bps, long rest, long fee) {
        return value * bps + rest - fee * FULL_BPS;
    }

    /** Returns a value plus its fee, or {@link #OVERFLOW}. If the value is {@code OVERFLOW}, so is the result. */
    public static long withFee(long value, int bps, long rest) {
        if (value < 0) {
            return OVERFLOW;
        }
        long sum = value + fee(value, bps, rest);
        return sum > MAX || sum < 0 ? OVERFLOW : sum;
    }

    /** Returns the highest value that, with its fee, does not exceed an amount of 0 to {@link #MAX}. */
    public static long withoutFee(long amount, int bps) {
        int withFee = FULL_BPS + bps;
        return amount / withFee * FULL_BPS + ((amount % withFee + 1) * FULL_BPS - 1) / withFee;
    }

    /**
     * Returns {@code amount * part / whole}, rounded down. All are 0 to {@link #MAX}, and the part is at most the
     * whole.
     */
    public static long share(long amount, long part, long whole) {
        return WideDivision.divide(Math.multiplyHigh(amount, part), amount * part, whole);
    }
}
