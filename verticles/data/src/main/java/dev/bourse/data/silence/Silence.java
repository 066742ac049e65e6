package dev.bourse.data.silence;

import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.Transition;
import java.time.Instant;
import java.util.stream.LongStream;

/**
 * How long a vendor has sent nothing new, counted in trading time, so that nights, weekends and holidays add nothing.
 * Times are in milliseconds. Used by one thread.
 */
public final class Silence {
    /** Ticks have no interval, and a shorter one would turn every failover into an alert. */
    private static final long MIN_INTERVAL = 60_000;

    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;

    private final TradingCalendar calendar;
    private long countedUntil;
    private long silent;
    private long interval;
    /** The shortest bar length since the last count, 0 for ticks. */
    private long heardLength = Long.MAX_VALUE;

    /** Starts counting immediately, to catch a vendor that never sends. */
    public Silence(TradingCalendar calendar, long now) {
        this.calendar = calendar;
        this.countedUntil = now;
    }

    /** Whether the market is in continuous trading. */
    public static boolean isOpen(TradingCalendar calendar, long time) {
        return trades(calendar, calendar.at(Instant.ofEpochMilli(time)).phase());
    }

    private static boolean trades(TradingCalendar calendar, DayPhase phase) {
        return phase == DayPhase.CONTINUOUS || (phase == DayPhase.CLOSING_AUCTION && !calendar.mayPauseBeforeClose());
    }

    /** Notes a new record that covers this much time, 0 for a tick. */
    public void heard(long length) {
        heardLength = Math.min(heardLength, length);
    }

    /** Counts up to now, and returns the silence, or 0 while the market is closed. */
    public long count(long now) {
        if (heardLength == Long.MAX_VALUE) {
            silent += tradingTime(countedUntil, now);
        } else {
            silent = 0;
            interval = Math.max(MIN_INTERVAL, heardLength <= MIN_INTERVAL ? 0 : Math.min(heardLength, session(now)));
            heardLength = Long.MAX_VALUE;
        }
        countedUntil = now;
        if (isOpen(calendar, now)) {
            return silent;
        }
        // Each session starts afresh, unless three intervals may not fit into one.
        if (interval > 0 && interval <= HOUR) {
            silent = 0;
        }
        return 0;
    }

    /** The trading time expected between records, or 0 before the first record. */
    public long interval() {
        return interval;
    }

    /** The trading time of a full day, which is the interval of daily bars. */
    private long session(long now) {
        return LongStream.range(0, 7)
                .map(days -> tradingTime(now + days * DAY, now + (days + 1) * DAY))
                .max()
                .orElseThrow();
    }

    private long tradingTime(long from, long to) {
        long total = 0;
        long since = from;
        boolean open = isOpen(calendar, from);
        for (Transition next : calendar.between(Instant.ofEpochMilli(from), Instant.ofEpochMilli(to))) {
            total += open ? next.time().toEpochMilli() - since : 0;
            since = next.time().toEpochMilli();
            open = trades(calendar, next.phase());
        }
        return total + (open ? Math.max(0, to - since) : 0);
    }
}
