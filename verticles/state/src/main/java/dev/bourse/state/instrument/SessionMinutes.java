package dev.bourse.state.instrument;

import static dev.bourse.state.instrument.CumulativeVolume.sum;
import static dev.bourse.state.instrument.CumulativeVolume.times;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.ScaledTrade;

/**
 * Compares the newest trade with the earlier minutes of its session, for {@link StateField#BREAKOUT_MINUTES} and for
 * the {@link StateField#RELATIVE_VOLUME} of data version 3. Used by one thread.
 */
final class SessionMinutes {
    private static final long MINUTE = 60_000;
    /** The relative volume needs at least this many earlier minutes to compare with. */
    private static final int USUAL_MINUTES = 3;

    private static final long NONE = -2;

    private final Highs highs = new Highs();
    private final Highs lows = new Highs();
    private long minute = NONE;
    private long newestTime;
    private long breakout;

    /** The range of a bar whose close has not arrived yet. */
    private long barHigh = Long.MIN_VALUE;

    private long barLow = Long.MAX_VALUE;
    private long volume;
    private long previousVolume;
    private long earlierVolume;
    private long earlierMinutes;

    /** The next trade begins a session. */
    void clear() {
        breakout = 0;
        minute = NONE;
    }

    /** Adds a trade of the session. A late price counts for the newest minute, so that no breakout is overstated. */
    void add(long time, long price, long size, int flags) {
        if (time >= (minute + 1) * MINUTE) {
            // An invented bar has traded in all of its minutes.
            earlierMinutes += TickFlags.isInvented(flags) && TickFlags.closesBar(flags) ? time / MINUTE - minute : 0;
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
        count(time, size, flags);
    }

    /** Holds back a bar's open, high or low, so that its close is compared with the earlier bars only. */
    void addAfterClose(long price) {
        barHigh = Math.max(barHigh, price);
        barLow = Math.min(barLow, price);
    }

    /** Removes the volume of a trade. Its price stays, which can only shorten a breakout. */
    void cancel(ScaledTrade trade) {
        breakout = 0;
        count(trade.time(), -trade.size(), trade.flags());
    }

    private void advance(long next) {
        if (minute == NONE) {
            highs.begin(next);
            lows.begin(next);
            breakout = 0;
            volume = 0;
            previousVolume = 0;
            earlierVolume = 0;
            earlierMinutes = 0;
        }
        for (long passed = Math.min(2, next - minute); passed > 0; passed--) {
            earlierMinutes += previousVolume > 0 ? 1 : 0;
            earlierVolume = sum(earlierVolume, previousVolume);
            previousVolume = volume;
            volume = 0;
        }
        minute = next;
    }

    private void count(long time, long size, int flags) {
        if (!TickFlags.countsVolume(flags) || TickFlags.isBarPart(flags)) {
            return;
        }
        if (time >= minute * MINUTE) {
            volume = sum(volume, size);
        } else if (time >= (minute - 1) * MINUTE) {
            previousVolume = sum(previousVolume, size);
        } else {
            earlierVolume = sum(earlierVolume, size);
        }
    }

    /** Multiplies all prices and sizes. */
    void adjust(Ratio prices, Ratio sizes) {
        highs.adjust(prices);
        lows.adjust(prices);
        if (barLow <= barHigh) {
            barHigh = prices.times(barHigh);
            barLow = prices.times(barLow);
        }
        volume = times(volume, sizes);
        previousVolume = times(previousVolume, sizes);
        earlierVolume = times(earlierVolume, sizes);
    }

    long breakoutMinutes() {
        return breakout;
    }

    long relativeVolume() {
        long recent = sum(volume, previousVolume);
        if (earlierMinutes < USUAL_MINUTES || earlierVolume == 0 || Math.max(recent, earlierVolume) == Long.MAX_VALUE) {
            return StateField.ABSENT;
        }
        long millis = newestTime + 1 - (minute - 1) * MINUTE;
        // The products can exceed a long. Every machine computes the same double.
        return (long) (RelativeVolume.WHOLE * MINUTE * earlierMinutes * recent / ((double) earlierVolume * millis));
    }

    void transfer(Snapshot snapshot) {
        highs.transfer(snapshot);
        lows.transfer(snapshot);
        minute = snapshot.number("minute", minute);
        newestTime = snapshot.number("newest time", newestTime);
        breakout = snapshot.number("breakout", breakout);
        volume = snapshot.number("volume", volume);
        previousVolume = snapshot.number("previous volume", previousVolume);
        earlierVolume = snapshot.number("earlier volume", earlierVolume);
        earlierMinutes = snapshot.number("earlier minutes", earlierMinutes);
        if (snapshot.since(4)) {
            barHigh = snapshot.number("bar high", barHigh);
            barLow = snapshot.number("bar low", barLow);
        }
    }
}
