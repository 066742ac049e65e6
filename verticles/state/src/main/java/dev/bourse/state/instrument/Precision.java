package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.snapshot.Snapshot;

/**
 * The decimals that the prices or the sizes of a state have beyond those of the instrument. They grow to those of the
 * finest value, as far as the largest value still fits a long. So one value such as 0.30000000000000004 cannot lock out
 * larger ones. Used by one thread.
 */
final class Precision {
    private static final int MAX_EXTRA = 31;

    private int extra;
    /** The largest absolute value so far, in the current units. */
    private long largest;

    int extra() {
        return extra;
    }

    long largest() {
        return largest;
    }

    /**
     * Whether a value with these extra decimals is already in the current units, and no larger than the largest so far.
     */
    boolean covers(long value, int valueExtra) {
        return valueExtra == extra && Math.abs(value) <= largest;
    }

    /** Chooses the decimals for a further value. Returns by how many they have changed. */
    int admit(long value, int valueExtra) {
        int target = Math.min(Math.max(extra, valueExtra), MAX_EXTRA);
        while (!fits(largest, target - extra) || !fits(value, target - valueExtra)) {
            target--;
        }
        int change = target - extra;
        extra = target;
        largest = Math.max(Decimals.shift(largest, change), Math.abs(convert(value, valueExtra)));
        return change;
    }

    /** An admitted value in the current units, rounded half even. */
    long convert(long value, int valueExtra) {
        return Decimals.shift(value, extra - valueExtra);
    }

    /** Notes that all values were multiplied. */
    void adjust(Ratio ratio) {
        largest = ratio.times(largest);
    }

    private static boolean fits(long value, int digits) {
        return digits <= 0
                || value == 0
                || (digits <= Decimals.MAX_POWER && Math.abs(value) <= Instrument.MAX_PRICE / Decimals.power(digits));
    }

    void transfer(Snapshot snapshot) {
        extra = snapshot.integer("extra", extra);
        largest = snapshot.number("largest", largest);
    }
}
