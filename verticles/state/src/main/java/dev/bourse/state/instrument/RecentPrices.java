package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/** The prices at which the newest minutes began, for {@link StateField#CHANGE_5M}. Used by one thread. */
final class RecentPrices {

    private static final long MINUTE = 60_000;
    private static final int MINUTES = 5;

    /** A ring by minute. A minute that began before the session's first price has none. */
    private final long[] prices = new long[MINUTES + 1];

    private long minute;

    RecentPrices() {
        clear();
    }

    /** The next trade begins a session. */
    void clear() {
        Arrays.fill(prices, StateField.ABSENT);
    }

    /** Moves on to the time of a trade, given the last price before it. */
    void advance(long time, long last) {
        if (time >= (minute + 1) * MINUTE) {
            long next = time / MINUTE;
            for (long begun = Math.max(minute + 1, next - MINUTES); begun <= next; begun++) {
                prices[(int) (begun % prices.length)] = last;
            }
            minute = next;
        }
    }

    /** The change in the units of the column. In the first minutes of a session, it counts from the open. */
    long change(long last, long open) {
        long base = StateField.changeBase(prices[(int) ((minute + 1) % prices.length)], open);
        if (last == StateField.ABSENT || base == StateField.ABSENT || base == 0) {
            return StateField.ABSENT;
        }
        return (long) (SessionMinutes.WHOLE * (last - base) / Math.abs(base));
    }

    /** Multiplies all prices. */
    void adjust(Ratio ratio) {
        Arrays.setAll(prices, at -> ratio.times(prices[at]));
    }

    void transfer(Snapshot snapshot) {
        minute = snapshot.number("minute", minute);
        Arrays.setAll(prices, at -> snapshot.number("price", prices[at]));
    }
}
