package dev.bourse.reporting.live;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * The lowest and the highest price in each of the last 60 minutes with trades. From them it computes how far a price
 * may fall. Used by one thread.
 */
final class PriceRange {
    /** The smallest assumed fall of a price, in basis points. */
    static final int MIN_SHOCK_BPS = 100;

    private static final int MINUTES = 60;
    private static final long MINUTE_MICROS = 60_000_000;
    private static final int WHOLE_BPS = 10_000;

    private final long[] minute = new long[MINUTES];
    private final long[] low = new long[MINUTES];
    private final long[] high = new long[MINUTES];

    PriceRange() {
        Arrays.fill(minute, -1);
    }

    void trade(long timeMicros, long price) {
        long at = timeMicros / MINUTE_MICROS;
        int slot = (int) (at % MINUTES);
        if (minute[slot] != at) {
            minute[slot] = at;
            low[slot] = price;
            high[slot] = price;
        } else {
            low[slot] = Math.min(low[slot], price);
            high[slot] = Math.max(high[slot], price);
        }
    }

    void refine(long factor) {
        for (int slot = 0; slot < MINUTES; slot++) {
            low[slot] *= factor;
            high[slot] *= factor;
        }
    }

    void adjust(Adjustment adjustment) {
        Arrays.setAll(low, slot -> adjustment.pastPrice(low[slot]));
        Arrays.setAll(high, slot -> adjustment.pastPrice(high[slot]));
    }

    void transfer(Snapshot snapshot) {
        snapshot.numbers("minute", minute, 0, MINUTES);
        snapshot.numbers("low", low, 0, MINUTES);
        snapshot.numbers("high", high, 0, MINUTES);
    }

    /**
     * The assumed fall of the price in basis points: the price range of the last hour as a share of the last price,
     * rounded up. The result is at least 1 % and at most 100 %.
     */
    int shockBps(long timeMicros, long lastPrice) {
        long oldest = timeMicros / MINUTE_MICROS - MINUTES;
        long lowest = Long.MAX_VALUE;
        long highest = Long.MIN_VALUE;
        for (int slot = 0; slot < MINUTES; slot++) {
            if (minute[slot] > oldest) {
                lowest = Math.min(lowest, low[slot]);
                highest = Math.max(highest, high[slot]);
            }
        }
        if (lowest > highest || lastPrice <= 0) {
            return MIN_SHOCK_BPS;
        }
        long moved = Math.ceilDiv(Math.multiplyExact(Math.min(highest - lowest, lastPrice), WHOLE_BPS), lastPrice);
        return Math.clamp(moved, MIN_SHOCK_BPS, WHOLE_BPS);
    }
}
