package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;

/**
 * An exponential average over ticks in the order of their event times. The unit is 1/32 of a fine unit. The first price
 * {@code p} sets {@code e = p * 10_000 * 32}. Each further price moves {@code e} by {@code floor((p * 10_000 * 32 - e)
 * * a / 2^32)} with {@code a = round(2^33 / (period + 1))}. The result is {@code e / 32}, rounded half even. The
 * average before the oldest tick in the ring is also kept, so that late ticks can be applied. Used by one thread.
 */
final class ExponentialAverage {
    private static final int EXTRA_BITS = 5;
    private static final long UNITS = WideSum.FINE << EXTRA_BITS;
    private static final long FULL_WEIGHT = 1L << 32;

    private final long weight;
    private final WideSum value = new WideSum();
    private final WideSum base = new WideSum();
    private boolean hasValue;
    private boolean hasBase;

    ExponentialAverage(int period) {
        this.weight = Math.round(0x1p33 / (period + 1));
    }

    /** Adds the price of the newest tick. */
    void add(long price) {
        value.approach(price, UNITS, hasValue ? weight : FULL_WEIGHT);
        hasValue = true;
    }

    /** Folds the price of the oldest tick, which is leaving the ring, into the base average. */
    void forget(long price) {
        base.approach(price, UNITS, hasBase ? weight : FULL_WEIGHT);
        hasBase = true;
    }

    /** Recomputes the average from the ticks in the ring. */
    void rebuild(TickRing ticks) {
        value.set(base);
        hasValue = hasBase;
        for (int position = ticks.first(); position != ticks.next(); position++) {
            add(ticks.price(position));
        }
    }

    /** Multiplies the prices that have left the ring. Call {@link #rebuild} afterwards. */
    void adjust(Ratio prices) {
        base.multiply(prices);
    }

    /** The average times {@code fine}, {@link StateField#ABSENT} before the first tick. */
    long average(long fine) {
        if (!hasValue) {
            return StateField.ABSENT;
        }
        if (fine != WideSum.FINE || !value.fitsLong()) {
            return value.average(UNITS, fine);
        }
        // The same result without a division or a branch, which are slow.
        long floor = value.longValue() >> EXTRA_BITS;
        long rest = value.longValue() & 31;
        return floor + ((rest + 15 + (floor & 1)) >> EXTRA_BITS);
    }

    void transfer(Snapshot snapshot) {
        hasBase = snapshot.flag("has base", hasBase);
        base.transfer(snapshot);
    }
}
