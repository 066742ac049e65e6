package dev.bourse.files;

import dev.bourse.files.layout.FileTick;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.message.TickFlags;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the daily bars among intraday bars. It takes all bars in file order before it is queried. Used by one thread.
 */
final class DailyRows {
    private static final long HOUR = Duration.ofHours(1).toNanos();
    private static final long DAY = 24 * HOUR;

    private final RegularHours hours;
    private final ZoneId zone;
    private final Map<Integer, RowTimes> files = new HashMap<>();
    private final Map<Integer, RowTimes> symbols = new HashMap<>();
    private boolean hasIntraday;

    /** The rows of a file or a symbol that have a time of day. */
    private static final class RowTimes {
        private long shortest = Long.MAX_VALUE;
        private long earliestOfDay = DAY;
        private long earliestOnClock = DAY;
        private boolean wholeDays = true;
        private int lastFile = -1;
        private long last;

        void add(long step, long sinceStart, long local) {
            earliestOfDay = Math.min(earliestOfDay, sinceStart);
            earliestOnClock = Math.min(earliestOnClock, Math.floorMod(local, DAY));
            if (step > 0) {
                shortest = Math.min(shortest, step);
                wholeDays &= isStepOfDays(step);
            }
        }

        boolean isIntraday() {
            return shortest <= DAY / 2;
        }

        /** Spreadsheets write the midnight bar of a round-the-clock series as a date. */
        boolean lacksMidnight(FileTick bar) {
            long earliest = bar.local % DAY == 0 ? earliestOnClock : earliestOfDay;
            return earliest > 0 && earliest <= Math.max(HOUR, shortest);
        }
    }

    DailyRows(RegularHours hours, ZoneId zone) {
        this.zone = zone;
        this.hours = hours;
    }

    /** Clock changes and early closes shift a daily bar by whole hours. */
    static boolean isStepOfDays(long nanos) {
        return nanos > DAY / 2 && nanos % HOUR == 0;
    }

    void add(FileTick bar) {
        if (!namesDate(bar)) {
            int file = RowLedger.file(bar.origin);
            RowTimes symbol = of(symbols, bar.symbol);
            long step = symbol.lastFile == file ? Math.abs(bar.nanos - symbol.last) : 0;
            long sinceStart = bar.nanos - hours.at(bar.millis()).start() * FileTick.MILLI;
            symbol.add(step, sinceStart, bar.local);
            of(files, file).add(step, sinceStart, bar.local);
            symbol.lastFile = file;
            symbol.last = bar.nanos;
            hasIntraday |= symbol.isIntraday();
        }
    }

    /** Whether a bar is a daily one, although its file or its symbol has intraday bars. */
    boolean contains(FileTick bar) {
        if (!hasIntraday) {
            return false;
        }
        RowTimes file = of(files, RowLedger.file(bar.origin));
        if (file.isIntraday()) {
            return namesDate(bar) && !file.lacksMidnight(bar);
        }
        return of(symbols, bar.symbol).isIntraday()
                && (namesDate(bar) || (file.wholeDays && file.shortest < Long.MAX_VALUE));
    }

    /** Whether a bar's time is only a date, or the market's midnight if it opens later. */
    private boolean namesDate(FileTick bar) {
        RegularHours.Day day = hours.at(bar.millis());
        return (bar.flags & TickFlags.DAILY_BAR) != 0
                || (bar.millis() == day.start()
                        && day.open() > day.start()
                        && Instant.ofEpochMilli(day.start()).atZone(zone).getHour() == 0);
    }

    private static RowTimes of(Map<Integer, RowTimes> all, int key) {
        return all.computeIfAbsent(key, first -> new RowTimes());
    }
}
