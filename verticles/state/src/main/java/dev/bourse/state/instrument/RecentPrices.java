package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.KnownPrices;
import dev.bourse.state.bar.Ohlc;
import java.util.Arrays;

/** The prices at which the newest minutes began, for {@link StateField#CHANGE_5M}. Used by one thread. */
final class RecentPrices {

    private static final long MINUTE = 60_000;
    private static final int MINUTES = 5;

    /** A replacement for a cancelled price is searched in this span first, because the kept minute bars cover it. */
    private static final long SEARCH_MILLIS = 240 * MINUTE;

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

    /** Looks up the prices again that a late or cancelled trade at this time may have changed. */
    void correct(long time, KnownPrices known, long sessionStart) {
        for (long begun = Math.max(time / MINUTE + 1, minute - MINUTES); begun <= minute; begun++) {
            Ohlc before = new Ohlc();
            long from = Math.max(sessionStart, begun * MINUTE - SEARCH_MILLIS);
            known.addTo(before, from, begun * MINUTE);
            if (before.close() != StateField.ABSENT || known.addTo(before, sessionStart, begun * MINUTE)) {
                prices[(int) (begun % prices.length)] = before.close();
            }
        }
    }

    /** Whether a time is before the latest minute. */
    boolean hasPassed(long time) {
        return time < minute * MINUTE;
    }

    /** The change in the units of the column. In the first minutes of a session, it counts from the open. */
    long change(long last, long open) {
        long base = StateField.changeBase(prices[Math.floorMod(minute + 1 - MINUTES, prices.length)], open);
        if (last == StateField.ABSENT || base == StateField.ABSENT || base == 0) {
            return StateField.ABSENT;
        }
        return (long) (RelativeVolume.WHOLE * (last - base) / Math.abs(base));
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
