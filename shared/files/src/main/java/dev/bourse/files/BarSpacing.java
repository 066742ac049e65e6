package dev.bourse.files;

import dev.bourse.files.layout.FileTick;
import dev.bourse.files.layout.ReadHints;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds when the bars of files begin and end. A row has one time only, so the length comes from the steps between the
 * bars of a symbol. It first takes all bars in the order of their times, and then answers. Times are nanoseconds since
 * 1970. Used by one thread.
 */
final class BarSpacing {
    private static final long HOUR = Duration.ofHours(1).toNanos();
    private static final long DAY = 24 * HOUR;
    private static final long MONTH = 31 * DAY;

    /** Bounds the memory of a file with irregular times. The shortest steps are kept. */
    private static final int MAX_STEPS = 64;

    /** A step must occur this often to count as the bar length. Fewer equal steps can be chance gaps. */
    private static final int MIN_REPEATS = 4;

    private final ReadHints hints;

    /** The keys of daily bars among intraday ones are inverted, here and in the following maps. */
    private final Map<Integer, TreeMap<Long, Long>> stepsOfFiles = new HashMap<>();

    private final Map<Integer, Long> lengthsOfFiles = new HashMap<>();
    private final Map<Integer, SymbolSteps> symbols = new HashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private long notedLength = -1;
    private boolean hasRegularSteps;

    /** The bars of a date are consecutive, and usually share their time. */
    private @Nullable DateStamp lastStamp;

    private BarTime lastTime = new BarTime(0, 0, 0, true, false);

    private record DateStamp(long epochDay, long length, boolean dayBefore, boolean fridays) {}

    /**
     * The time of a bar.
     *
     * @param opening when its first price can trade, which for a day is the start of the regular hours
     * @param end the first nanosecond after it
     * @param ofDates whether it consists of whole dates
     * @param namedByEnd whether the time of its row is its end, so that the start is only derived
     */
    record BarTime(long start, long opening, long end, boolean ofDates, boolean namedByEnd) {}

    private static final class SymbolSteps {
        private final Set<DayOfWeek> weekdays = EnumSet.noneOf(DayOfWeek.class);
        private long last = -1;
        private int lastFile;
        private long step;
        private long steps;
        private long shortest = Long.MAX_VALUE;
        private long repeats;
        private long earliestOfDay = DAY;
        private boolean onlyMidnights = true;
        private boolean sharesTimes;

        /** The minimum length of this symbol's bars, regardless of the other symbols in its file. */
        long ownLength() {
            return repeats >= MIN_REPEATS && 2 * repeats > steps ? shortest : onlyMidnights && steps > 0 ? DAY : 0;
        }

        /**
         * Whether daily bars seem to be stamped on the day before their date. That happens with a midnight east of
         * Greenwich written in UTC, and with the trading day of futures.
         */
        boolean beginsTheDayBefore() {
            return earliestOfDay >= 11 * HOUR
                    && weekdays.contains(DayOfWeek.SUNDAY)
                    && !weekdays.contains(DayOfWeek.FRIDAY)
                    && !weekdays.contains(DayOfWeek.SATURDAY);
        }
    }

    BarSpacing(ReadHints hints) {
        this.hints = hints;
    }

    /** @param daily see {@link DailyRows#contains} */
    void add(FileTick bar, boolean daily) {
        int file = key(RowLedger.file(bar.origin), daily);
        long nanos = bar.nanos;
        long local = bar.local;
        SymbolSteps own = symbols.computeIfAbsent(key(bar.symbol, daily), first -> new SymbolSteps());
        own.sharesTimes |= own.last >= 0 && nanos - own.last < FileTick.MILLI;
        if (own.last >= 0 && nanos > own.last) {
            own.step = rounded(nanos - own.last);
            own.steps++;
            own.repeats = own.step < own.shortest ? 1 : own.repeats + (own.step == own.shortest ? 1 : 0);
            own.shortest = Math.min(own.shortest, own.step);
            hasRegularSteps |= own.repeats >= MIN_REPEATS;
            if (own.lastFile != file) {
                count(own.lastFile, own.step);
            }
        }
        if (own.step > 0 && (nanos > own.last || own.lastFile != file)) {
            count(file, own.step);
        }
        own.onlyMidnights &= local % DAY == 0;
        own.last = nanos;
        own.lastFile = file;
        own.weekdays.add(DayOfWeek.THURSDAY.plus(Math.floorDiv(local, DAY)));
        own.earliestOfDay = Math.min(own.earliestOfDay, Math.floorMod(local, DAY));
    }

    private static int key(int number, boolean daily) {
        return daily ? ~number : number;
    }

    /** Whether a symbol has rows less than a millisecond apart. */
    boolean sharesTimes(int symbol) {
        return Objects.requireNonNull(symbols.get(symbol)).sharesTimes;
    }

    private void count(int file, long step) {
        TreeMap<Long, Long> steps = stepsOfFiles.computeIfAbsent(file, first -> new TreeMap<>());
        steps.merge(step, 1L, Long::sum);
        if (steps.size() > MAX_STEPS) {
            steps.pollLastEntry();
        }
    }

    /** Changes of the clock, holidays and the lengths of months make equal steps differ. */
    private static long rounded(long step) {
        if (step < DAY - HOUR) {
            return step;
        }
        long days = (step + DAY / 2) / DAY;
        long months = Math.round(days / 30.44);
        if (months > 0 && Math.abs(days - months * 30.44) < 5) {
            return months * MONTH;
        }
        return (days >= 6 && days <= 8 ? 7 : days) * DAY;
    }

    /**
     * The bar length of a file: its shortest frequent step. Rarer steps follow shortened bars, as at a session's end.
     */
    private long lengthOfFile(int file) {
        TreeMap<Long, Long> steps = stepsOfFiles.get(file);
        if (steps == null) {
            return 0;
        }
        long maxCount = Collections.max(steps.values());
        Map.Entry<Long, Long> found = steps.entrySet().stream()
                .filter(step -> 4 * step.getValue() >= maxCount)
                .findFirst()
                .orElseThrow();
        long length = found.getKey();
        boolean usual = length <= DAY || length == 7 * DAY || length == MONTH;
        return usual || found.getValue() >= MIN_REPEATS ? length : DAY;
    }

    /**
     * The time of the bar in a row. A single bar counts as a daily bar if it is at midnight. Otherwise it lasts a
     * millisecond.
     */
    BarTime of(FileTick bar, boolean daily) {
        int file = key(RowLedger.file(bar.origin), daily);
        long local = bar.local;
        SymbolSteps own = Objects.requireNonNull(symbols.get(key(bar.symbol, daily)));
        long found = Math.max(lengthsOfFiles.computeIfAbsent(file, this::lengthOfFile), own.ownLength());
        if (hints.sparseMillis() > 0
                && !hasRegularSteps
                && !daily
                && hints.barLength().isEmpty()) {
            found = ofCorrection(bar, own, found);
        }
        long length = hints.barLength()
                .map(given -> given.nominalMillis() * FileTick.MILLI)
                .orElse(found == 0 && local % DAY == 0 ? DAY : found);
        length = daily ? Math.max(DAY, found) : length;
        note(length);
        boolean byEnd = hints.barTime().orElse(ReadHints.BarStamp.START) == ReadHints.BarStamp.END;
        if (length >= DAY && length % DAY == 0) {
            boolean fridays = own.weekdays.contains(DayOfWeek.FRIDAY) && !own.weekdays.contains(DayOfWeek.MONDAY);
            DateStamp stamp = new DateStamp(Math.floorDiv(local, DAY), length, own.beginsTheDayBefore(), fridays);
            if (!stamp.equals(lastStamp)) {
                lastStamp = stamp;
                lastTime = ofDates(stamp, byEnd);
            }
            return lastTime;
        }
        long millis = Math.max(1, length / FileTick.MILLI);
        long start =
                FileTick.MILLI * (byEnd ? Math.max(0, Math.ceilDiv(bar.nanos, FileTick.MILLI) - millis) : bar.millis());
        return new BarTime(start, start, start + millis * FileTick.MILLI, false, byEnd);
    }

    /** The length of a bar in a file of corrections, whose steps are only an upper bound. */
    private long ofCorrection(FileTick bar, SymbolSteps own, long step) {
        long stored = hints.sparseMillis() * FileTick.MILLI;
        Instant time = Instant.ofEpochMilli(bar.millis());
        if ((step > 0 && step < DAY)
                || !(own.onlyMidnights || hints.calendar().day(time).start().equals(time))) {
            return step == 0 && stored < DAY ? stored : Math.min(step, stored);
        }
        if (stored < DAY
                && (bar.flags & TickFlags.DAILY_BAR) == 0
                && hints.calendar().at(time).phase() == DayPhase.CONTINUOUS) {
            throw new IllegalArgumentException(
                    "the bar at " + time + " can be a daily or an intraday one. State its length with --bar-length");
        }
        return DAY;
    }

    private BarTime ofDates(DateStamp stamp, boolean statedEnd) {
        LocalDate date = LocalDate.ofEpochDay(stamp.epochDay);
        long length = stamp.length;
        if (hints.zone().isEmpty() && !statedEnd && stamp.dayBefore) {
            notes.add("bars that begin late on Sunday to Thursday belong to the next date (--zone)");
            date = date.plusDays(1);
        }
        boolean ofMonths = length % MONTH == 0;
        boolean seemsEnd =
                ofMonths ? date.getDayOfMonth() > date.lengthOfMonth() - 5 : length == 7 * DAY && stamp.fridays;
        boolean byEnd = statedEnd || (seemsEnd && hints.barTime().isEmpty());
        if (byEnd && !statedEnd) {
            notes.add("the date of a week or month is its last day (--bar-time)");
        }
        Period period = ofMonths ? Period.ofMonths((int) (length / MONTH)) : Period.ofDays((int) (length / DAY));
        LocalDate first = date;
        if (byEnd) {
            first = (ofMonths ? date.withDayOfMonth(1).plusMonths(1) : date.plusDays(1)).minus(period);
        }
        long start = startOf(first);
        Instant opening = BarSize.SESSION
                .interval(hints.calendar(), Instant.EPOCH.plusNanos(start))
                .start();
        long end = startOf(byEnd ? date.plusDays(1) : date.plus(period));
        return new BarTime(start, Math.max(start, nanosOf(opening)), end, true, byEnd);
    }

    /**
     * The time of a row without prices, such as a split. If the symbol has daily or longer bars, a time at midnight
     * stands for the start of that date.
     */
    long ofEvent(int symbol, long nanos, long local) {
        SymbolSteps own = symbols.getOrDefault(~symbol, symbols.get(symbol));
        return own != null && own.shortest >= DAY && local % DAY == 0 ? startOf(dateOf(local)) : nanos;
    }

    private long startOf(LocalDate date) {
        return Math.max(0, nanosOf(hints.calendar().bounds(date).start()));
    }

    private static long nanosOf(Instant time) {
        return Math.multiplyExact(time.toEpochMilli(), FileTick.MILLI);
    }

    private static LocalDate dateOf(long local) {
        return LocalDate.ofEpochDay(Math.floorDiv(local, DAY));
    }

    private void note(long length) {
        if (length != notedLength && notes.size() < MAX_STEPS) {
            notedLength = length;
            notes.add(
                    length == 0
                            ? "the length of a single bar cannot be inferred, so its timestamp is"
                                    + " used as is (--bar-length)"
                            : "bars of " + text(length) + " (--bar-length) take effect at their close");
        }
    }

    private static String text(long length) {
        if (length % DAY != 0) {
            return length % FileTick.MILLI == 0
                    ? BarSize.parse(length / FileTick.MILLI + "ms").toString()
                    : BigDecimal.valueOf(length, 6).toPlainString() + "ms";
        }
        return length % MONTH == 0 ? length / MONTH + "mo" : length == 7 * DAY ? "1w" : length / DAY + "d";
    }

    /** How the times were understood. */
    List<String> notes() {
        return List.copyOf(notes);
    }
}
