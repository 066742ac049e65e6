package dev.bourse.market.arithmetic;

import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;

/**
 * An exact sum of longs and of their products, of either sign. It has 128 bits and counts their overflows. Only results
 * near the limits are computed with allocation. Used by one thread.
 */
public final class WideSum {
    /** The largest factor of {@link #average}. */
    public static final long FINE = 10_000;

    /** The largest number that can be multiplied by {@link #FINE} without an overflow. */
    private static final long NARROW = Long.MAX_VALUE / FINE - 1;

    private long low;
    private long high;
    private long overflows;

    /** The carry of {@code left + right} in units of 2^64: 1 after an overflow, -1 after an underflow, otherwise 0. */
    public static int overflow(long left, long right) {
        long sum = left + right;
        return ((left ^ sum) & (right ^ sum)) < 0 ? Long.signum(right) : 0;
    }

    /** Sets the sum to 0. */
    public void clear() {
        low = 0;
        high = 0;
        overflows = 0;
    }

    /** Adds a value. */
    public void add(long value) {
        long sum = low + value;
        if ((low | sum) >= 0) {
            low = sum;
        } else {
            addWords(value >> 63, value);
        }
    }

    /** Adds {@code carries * 2^64 + value}. See {@link #overflow}. */
    public void add(long carries, long value) {
        addWords(carries + (value >> 63), value);
    }

    /** Subtracts {@code carries * 2^64 + value}. */
    public void subtract(long carries, long value) {
        add(-carries, ~value);
        add(1);
    }

    /** Adds the product of two values. */
    public void addProduct(long left, long right) {
        if (left == (int) left && right == (int) right) {
            add(left * right);
        } else {
            addWords(Math.multiplyHigh(left, right), left * right);
        }
    }

    private void addWords(long upper, long lower) {
        low += lower;
        long added = upper + below(low, lower);
        overflows += overflow(high, added);
        high += added;
    }

    /** 1 if the left number is the smaller one without signs, otherwise 0. Needs no branch. */
    private static long below(long left, long right) {
        return ((~left & right) | ((~left | right) & (left - right))) >>> 63;
    }

    /** Whether {@link #longValue} is the whole sum. */
    public boolean fitsLong() {
        return overflows == 0 && high == low >> 63;
    }

    /** The lowest 64 bits. */
    public long longValue() {
        return low;
    }

    /** The 64 bits above {@link #longValue}. */
    public long upperHalf() {
        return high;
    }

    /** Compares the sum with a number, as {@link Long#compare} does. */
    public int compare(long number) {
        return fitsLong() ? Long.compare(low, number) : (overflows == 0 ? high : overflows) < 0 ? -1 : 1;
    }

    /** The whole sum. */
    public BigInteger value() {
        return BigInteger.valueOf(overflows)
                .shiftLeft(Long.SIZE)
                .add(BigInteger.valueOf(high))
                .add(BigInteger.valueOf(low >>> 63))
                .shiftLeft(Long.SIZE)
                .add(BigInteger.valueOf(low));
    }

    /** Returns {@code carries * 2^64 + value}. */
    public static BigInteger join(long carries, long value) {
        return BigInteger.valueOf(carries).shiftLeft(Long.SIZE).add(BigInteger.valueOf(value));
    }

    /** The carry count from which {@link #join} restores a number, given the number's lowest 64 bits. */
    public static long carries(BigInteger number) {
        return number.shiftRight(Long.SIZE).longValue() + (number.longValue() >>> 63);
    }

    /** Multiplies the sum, rounded half even. */
    public void multiply(Ratio ratio) {
        BigInteger product = ratio.times(value());
        low = product.longValue();
        high = product.shiftRight(Long.SIZE).longValue();
        overflows = carries(product.shiftRight(Long.SIZE));
    }

    /**
     * Moves the sum by {@code floor((left * right - sum) * weight / 2^32)}. The weight is 0 to 2^32. All numbers on the
     * way must fit 128 bits.
     */
    public void approach(long left, long right, long weight) {
        long target = left * right;
        long distanceLow = target - low;
        if ((high | Math.multiplyHigh(left, right)) == 0 && (low | target) >= 0) {
            low += (Math.multiplyHigh(distanceLow, weight) << Integer.SIZE) | ((distanceLow * weight) >>> Integer.SIZE);
            return;
        }
        long distanceHigh = Math.multiplyHigh(left, right) - high - below(target, low);
        long upper = distanceHigh * weight + Math.unsignedMultiplyHigh(distanceLow, weight);
        addWords(upper >> Integer.SIZE, (upper << Integer.SIZE) | ((distanceLow * weight) >>> Integer.SIZE));
    }

    /** Sets the sum to a 128-bit number, for callers that store their sums in an array. */
    public void set(long upperHalf, long lowerHalf) {
        low = lowerHalf;
        high = upperHalf;
        overflows = 0;
    }

    /** Takes the value of another sum. */
    public void set(WideSum other) {
        low = other.low;
        high = other.high;
        overflows = other.overflows;
    }

    /**
     * Returns {@code sum * factor / divisor}, rounded half even, or {@link StateField#ABSENT} if that does not fit a
     * long.
     *
     * @param divisor 1 or more
     * @param factor 1 to {@link #FINE}
     */
    public long average(long divisor, long factor) {
        return (overflows | high) == 0 && low >= 0 && low <= NARROW
                ? halfEven(low * factor / divisor, low * factor, divisor)
                : wideAverage(divisor, factor);
    }

    private long wideAverage(long divisor, long factor) {
        long upper = high >= 0 ? high : (low == 0 ? -high : ~high);
        long lower = high >= 0 ? low : -low;
        long scaledUpper = upper * factor + Math.unsignedMultiplyHigh(lower, factor);
        if (!isNarrow() || scaledUpper >= divisor / 2) {
            return times(Ratio.of(factor, divisor));
        }
        long size = halfEven(WideDivision.divide(scaledUpper, lower * factor, divisor), lower * factor, divisor);
        return high >= 0 ? size : -size;
    }

    /** As {@link #average(long, long)}, with a divisor of any size. */
    public long average(WideSum divisor, long factor) {
        return divisor.fitsLong()
                ? average(divisor.low, factor)
                : times(new Ratio(BigInteger.valueOf(factor), divisor.value()));
    }

    private boolean isNarrow() {
        return overflows == 0 && high <= NARROW && high >= -NARROW;
    }

    private long times(Ratio ratio) {
        BigInteger product = ratio.times(value());
        return product.bitLength() < Long.SIZE ? product.longValue() : StateField.ABSENT;
    }

    /** Rounds a quotient half even. The low 64 bits of the dividend are enough to compute the remainder. */
    private static long halfEven(long quotient, long dividendLow, long divisor) {
        long rest = dividendLow - quotient * divisor;
        // Without a branch, which the processor would guess wrong half of the time.
        return quotient + ((divisor - rest - rest - (quotient & 1)) >>> 63);
    }

    /**
     * The population standard deviation of {@code count} values, times {@code factor}. This object holds the sum of
     * their squares, {@code sum} is their sum. The variance is exact. Its root is computed in IEEE 754 doubles, which
     * give the same result on every JVM, and rounded half even. The relative error is below 2^-50.
     *
     * @param count 1 to 10,000
     */
    public long deviation(WideSum sum, long count, long factor) {
        // The square of the sum never exceeds count times the sum of squares, so it fits if that product does.
        boolean productFits = (overflows | high | Math.multiplyHigh(low, 2 * count)) == 0;
        double variance = productFits ? (double) (low * count - sum.low * sum.low) : wideVariance(sum, count);
        return (long) Math.rint(Math.sqrt(variance) * factor / count);
    }

    /** The variance times the square of the count. */
    private double wideVariance(WideSum ofValues, long count) {
        if (!isNarrow() || !ofValues.fitsLong()) {
            return value().multiply(BigInteger.valueOf(count))
                    .subtract(ofValues.value().pow(2))
                    .doubleValue();
        }
        long sum = ofValues.low;
        long squareLow = sum * sum;
        long scaledLow = low * count;
        long scaledHigh = high * count + Math.unsignedMultiplyHigh(low, count);
        long varianceHigh = scaledHigh - Math.multiplyHigh(sum, sum) - below(scaledLow, squareLow);
        return varianceHigh * 0x1p64 + unsigned(scaledLow - squareLow);
    }

    private static double unsigned(long value) {
        return value >= 0 ? value : ((value >>> 1) | (value & 1)) * 2.0;
    }

    /** Saves or loads the sum. */
    public void transfer(Snapshot snapshot) {
        low = snapshot.number("low", low);
        high = snapshot.number("high", high);
        overflows = snapshot.number("overflows", overflows);
    }
}
