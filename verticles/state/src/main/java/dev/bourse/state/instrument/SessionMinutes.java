package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * Compares the newest trade with the earlier minutes of its session, for {@link StateField#BREAKOUT_MINUTES}. Used by
 * one thread.
 */
final class SessionMinutes {
    private static final long MINUTE = 60_000;
    private static final long NONE = -2;

    private final Highs highs = new Highs();
    private final Highs lows = new Highs();
    private long minute = NONE;
    private long newestTime;
    private long breakout;

    /** The range of a bar whose close has not arrived yet. */
    private long barHigh = Long.MIN_VALUE;

    private long barLow = Long.MAX_VALUE;

    /** Data version 4 stores four volumes that none of its rules reads. */
    private final long[] unusedVolumes = new long[4];

    /** The next trade begins a session. */
    void clear() {
        breakout = 0;
        minute = NONE;
    }

    /** Adds a trade of the session. A late price counts for the newest minute, so that no breakout is overstated. */
    void add(long time, long price, int flags) {
        if (time >= (minute + 1) * MINUTE) {
            advance(time / MINUTE);
        }
        boolean setsLast = TickFlags.setsLast(flags);
        if (setsLast || TickFlags.setsHighLow(flags)) {
            long minutes = highs.add(minute, price) - lows.add(minute, -price);
            if (setsLast) {
                breakout = time >= newestTime ? minutes : 0;
            }
        }
        if (barLow <= barHigh) {
            highs.add(minute, barHigh);
            lows.add(minute, -barLow);
            barHigh = Long.MIN_VALUE;
            barLow = Long.MAX_VALUE;
        }
        newestTime = Math.max(newestTime, time);
    }

    /** Holds back a bar's open, high or low, so that its close is compared with the earlier bars only. */
    void addAfterClose(long price) {
        barHigh = Math.max(barHigh, price);
        barLow = Math.min(barLow, price);
    }

    /** Notes a cancel. The trade's price stays, which can only shorten a breakout. */
    void cancel() {
        breakout = 0;
    }

    private void advance(long next) {
        if (minute == NONE) {
            highs.begin(next);
            lows.begin(next);
            breakout = 0;
        }
        minute = next;
    }

    /** Multiplies all prices. */
    void adjust(Ratio prices) {
        highs.adjust(prices);
        lows.adjust(prices);
        if (barLow <= barHigh) {
            barHigh = prices.times(barHigh);
            barLow = prices.times(barLow);
        }
    }

    long breakoutMinutes() {
        return breakout;
    }

    void transfer(Snapshot snapshot) {
        highs.transfer(snapshot);
        lows.transfer(snapshot);
        minute = snapshot.number("minute", minute);
        newestTime = snapshot.number("newest time", newestTime);
        breakout = snapshot.number("breakout", breakout);
        if (!snapshot.since(5)) {
            Arrays.setAll(unusedVolumes, at -> snapshot.number("unused volume", unusedVolumes[at]));
        }
        if (snapshot.since(4)) {
            barHigh = snapshot.number("bar high", barHigh);
            barLow = snapshot.number("bar low", barLow);
        }
    }
}
