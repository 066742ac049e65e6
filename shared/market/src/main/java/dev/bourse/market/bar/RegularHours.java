package dev.bourse.market.bar;

import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.TradingDay;
import dev.bourse.market.message.TickFlags;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Separates a calendar's regular session from its extended hours. Times are milliseconds since 1970. It caches dates,
 * so it is used by one thread.
 */
public final class RegularHours {
    /** A market that collects orders for its closing auction does not trade for at least this long. */
    public static final long AUCTION_SILENCE_MILLIS = 300_000;

    private static final long MINUTE = 60_000;
    private static final long DAY = 86_400_000;

    private final TradingCalendar calendar;
    private final TreeMap<Long, Day> days = new TreeMap<>(Map.of(Long.MIN_VALUE, Day.NONE));
    private final Map<Long, Day> byName = new HashMap<>();
    private Day cached = Day.NONE;

    /**
     * One date: the pre-market lasts from {@code start} to {@code open}, and the post-market from {@code close} to
     * {@code end}. A weekend day or a holiday is all pre-market.
     *
     * @param isFull whether the market opens, and does not close early
     * @param mayPause see {@link TradingCalendar#mayPauseBeforeClose}
     */
    public record Day(long start, long open, long close, long end, boolean isFull, boolean mayPause) {
        /** Contains no time, and ends before all times. */
        public static final Day NONE = new Day(Long.MAX_VALUE, 0, 0, Long.MIN_VALUE, false, false);

        /** Whether a trade of this date, with these {@link TickFlags}, belongs to the regular session. */
        public boolean isRegular(long time, int flags) {
            return (time >= open && time < close) || (flags & TickFlags.REGULAR_HOURS) != 0;
        }

        /** Whether a time is in the first minute after the close, in which an unmarked closing auction can print. */
        public boolean isAuctionMinute(long time) {
            return mayPause && time >= close && time < Math.min(end, close + MINUTE);
        }

        /** Whether a trade is an unmarked closing auction, given the time of the latest regular-session volume. */
        public boolean isClosingAuction(long time, long latestVolume) {
            return isAuctionMinute(time) && latestVolume < close - AUCTION_SILENCE_MILLIS;
        }

        /** The length of the regular session, including any midday break. */
        public int minutes() {
            return (int) ((close - open) / MINUTE);
        }
    }

    public RegularHours(TradingCalendar calendar) {
        this.calendar = calendar;
    }

    /** The date that contains a time. */
    public Day at(long time) {
        if (time < cached.start || time >= cached.end) {
            cached = days.floorEntry(time).getValue();
        }
        if (time >= cached.end) {
            TradingDay day = calendar.day(calendar.dateOf(Instant.ofEpochMilli(time)));
            Interval session = BarSize.regularHours(day);
            long end = day.bounds().end().toEpochMilli();
            cached = new Day(
                    day.bounds().start().toEpochMilli(),
                    day.isOpen() ? session.start().toEpochMilli() : end,
                    day.isOpen() ? session.end().toEpochMilli() : end,
                    end,
                    day.isOpen() && day.special().isEmpty(),
                    calendar.mayPauseBeforeClose());
            days.put(cached.start, cached);
        }
        return cached;
    }

    /** The trading date that a timestamp names. Midnight UTC stands for that date in any time zone. */
    public Day named(long timestamp) {
        return timestamp % DAY == 0
                ? byName.computeIfAbsent(
                        timestamp,
                        first -> at(calendar.bounds(LocalDate.ofEpochDay(timestamp / DAY))
                                .start()
                                .toEpochMilli()))
                : at(timestamp);
    }

    /** Midnight UTC of the trading date that contains a time. The inverse of {@link #named}. */
    public long nameOf(long time) {
        long midnight = time - Math.floorMod(time, DAY);
        Day day = named(midnight);
        return time < day.start ? midnight - DAY : time >= day.end ? midnight + DAY : midnight;
    }

    /** The {@link TickFlags} with which a bar counts. */
    public int flagsOf(BarRecord bar) {
        return (bar.flags() & BarRecord.CONDITIONS)
                | (bar.kind() == BarRecord.Kind.INTRADAY
                        ? flagsOfBar(bar.start(), bar.end())
                        : TickFlags.DAILY_BAR | TickFlags.REGULAR_HOURS);
    }

    /** See {@link Day#isRegular}. */
    public boolean contains(long time, int flags) {
        return at(time).isRegular(time, flags);
    }

    /**
     * The {@link TickFlags} for all ticks of a bar over {@code [start, end)}, which carry only its last millisecond. A
     * bar that overlaps the regular session belongs to it.
     */
    public int flagsOfBar(long start, long end) {
        if (end - start <= MINUTE) {
            return 0;
        }
        Day day = at(end - 1);
        if (start <= day.start && end == day.end) {
            return TickFlags.DAILY_BAR | TickFlags.REGULAR_HOURS;
        }
        return TickFlags.LONG_BAR | (start < day.close && end > day.close ? TickFlags.REGULAR_HOURS : 0);
    }
}
