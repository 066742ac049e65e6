package dev.bourse.files.layout;

import dev.bourse.files.format.Digits;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Chooses the decimals for the prices or the sizes of one instrument: the fewest with which the most values fit 64
 * bits. So a single absurd value is rejected instead of all the others.
 *
 * <p>Only a printed floating-point number, such as 0.30000000000000004, is ever rounded, and only if it does not fit.
 * It keeps 12 digits or more.
 */
final class DecimalsChoice {
    /** The most decimals with which a value can be written. */
    static final int MAX_WRITTEN = 40;

    private static final long FLOAT_UNITS = Decimals.power(15);
    private static final int FLOAT_DECIMALS = 10;
    private static final MathContext FLOAT_KEEPS = new MathContext(12, RoundingMode.HALF_EVEN);

    /** Trailing zeros are kept only if this many digits remain free for the extra decimals of averages. */
    private static final int SPARE_DIGITS = 6;

    private static final int LONG_DIGITS = 18;
    private static final long[] LIMITS = IntStream.rangeClosed(0, LONG_DIGITS)
            .mapToLong(zeros -> Instrument.MAX_PRICE / Decimals.power(zeros))
            .toArray();

    /**
     * Indexed by the number of leading zero bits: how many decimal zeros can be appended to the smallest such value.
     */
    private static final int[] ROOM = IntStream.range(0, Long.SIZE)
            .map(bits -> (int) Arrays.stream(LIMITS)
                    .skip(1)
                    .filter(limit -> limit >= Long.MIN_VALUE >>> bits)
                    .count())
            .toArray();

    /** For each number of decimals, how many more values fit than with one decimal fewer. */
    private final long[] fitting = new long[MAX_WRITTEN + 2];

    private int written;
    private int needed;
    private int allowed = MAX_WRITTEN;

    /** Takes a value with the decimals that it is written with. */
    void add(long units, int decimals) {
        int min = decimals;
        for (long rest = units; min > 0 && rest % 10 == 0; rest /= 10) {
            min--;
        }
        int max = units == 0 ? MAX_WRITTEN : Math.min(MAX_WRITTEN, decimals + roomForZeros(Math.abs(units)));
        fitting[isFloat(units, decimals) ? minDecimalsOfFloat(units, decimals) : min]++;
        fitting[max + 1]--;
        written = Math.max(written, decimals);
        needed = Math.max(needed, min);
        allowed = Math.min(allowed, max);
    }

    /** The decimals for all values so far. */
    int best() {
        if (holdsAll(needed)) {
            return holdsAll(written) && written + SPARE_DIGITS <= allowed ? written : needed;
        }
        long[] counts = Arrays.copyOf(fitting, Decimals.MAX_DECIMALS + 1);
        int best = 0;
        for (int decimals = 1; decimals < counts.length; decimals++) {
            counts[decimals] += counts[decimals - 1];
            best = counts[decimals] > counts[best] ? decimals : best;
        }
        return best;
    }

    /** Whether all values so far are exact with these decimals. */
    boolean holdsAll(int decimals) {
        return decimals >= needed && decimals <= Math.min(allowed, Decimals.MAX_DECIMALS);
    }

    /** A value with other decimals, or a fault of {@link Digits}. */
    static long convert(long units, int from, int to) {
        long magnitude = Digits.rescale(Math.abs(units), from, to);
        if (magnitude == Digits.TOO_FINE && isFloat(units, from) && minDecimalsOfFloat(units, from) <= to) {
            return BigDecimal.valueOf(units, from)
                    .setScale(to, RoundingMode.HALF_EVEN)
                    .unscaledValue()
                    .longValueExact();
        }
        if (magnitude > Instrument.MAX_PRICE) {
            return Digits.TOO_LARGE;
        }
        return units < 0 && !Digits.isFault(magnitude) ? -magnitude : magnitude;
    }

    private static int roomForZeros(long magnitude) {
        // Numbers with the same bit length differ in length by at most one decimal digit.
        int zeros = ROOM[Long.numberOfLeadingZeros(magnitude)];
        return Math.max(0, zeros + (int) ((LIMITS[zeros] - magnitude) >> 63));
    }

    private static boolean isFloat(long units, int decimals) {
        return decimals >= FLOAT_DECIMALS && Math.abs(units) >= FLOAT_UNITS;
    }

    private static int minDecimalsOfFloat(long units, int decimals) {
        return Math.max(
                0,
                BigDecimal.valueOf(units, decimals)
                        .round(FLOAT_KEEPS)
                        .stripTrailingZeros()
                        .scale());
    }
}
