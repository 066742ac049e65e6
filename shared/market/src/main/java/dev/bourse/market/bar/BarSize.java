package dev.bourse.market.bar;

import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.TradingDay;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Defines when a bar ends: after a time such as {@code 4h}, or after some activity such as {@code 500t}. Sizes of time
 * sort first, from short to long.
 *
 * @param amount the number of units, above 0
 */
public record BarSize(BigDecimal amount, Unit unit) implements Comparable<BarSize> {
    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,18})?)([a-z]+)");
    private static final BigDecimal LONGEST_MILLIS =
            BigDecimal.valueOf(Duration.ofDays(36_600).toMillis());
    private static final LocalDate FIRST_MONDAY = LocalDate.of(1970, 1, 5);
    private static final Comparator<BarSize> ORDER = Comparator.comparing((BarSize size) -> !size.isTime())
            .thenComparingLong(BarSize::nominalMillis)
            .thenComparing(BarSize::unit)
            .thenComparing(BarSize::amount);

    public static final BarSize MINUTE = parse("1m");
    public static final BarSize DAY = parse("1d");
    public static final BarSize SESSION = parse("session");

    /** The unit of a size. */
    public enum Unit {
        MILLISECONDS("ms", 1),
        SECONDS("s", 1_000),
        MINUTES("m", 60_000),
        HOURS("h", 3_600_000),
        /** The regular trading hours of a day. */
        SESSION("session", 86_400_000),
        DAYS("d", 86_400_000),
        WEEKS("w", 7 * 86_400_000L),
        MONTHS("mo", 31 * 86_400_000L),
        TICKS("t", 0),
        /** The sum of sizes. */
        VOLUME("v", 0),
        /** The sum of price times size. */
        VALUE("val", 0);

        private final String suffix;
        private final long millis;

        Unit(String suffix, long millis) {
            this.suffix = suffix;
            this.millis = millis;
        }

        private boolean isOfClock() {
            return compareTo(HOURS) <= 0;
        }

        private boolean allows(BigDecimal amount) {
            return this != SESSION
                    && amount.signum() > 0
                    && (amount.scale() == 0 || this == VOLUME || this == VALUE)
                    && amount.multiply(BigDecimal.valueOf(millis)).compareTo(LONGEST_MILLIS) <= 0;
        }
    }

    public BarSize {
        amount = amount.stripTrailingZeros();
    }

    /**
     * Reads a size. A length of the clock gets its largest whole unit, so {@code 60s} equals {@code 1m}.
     *
     * @throws IllegalArgumentException with the text and what is allowed
     */
    public static BarSize parse(String text) {
        if (text.equals(Unit.SESSION.suffix)) {
            return new BarSize(BigDecimal.ONE, Unit.SESSION);
        }
        Matcher parts = SYNTAX.matcher(text);
        if (parts.matches()) {
            BigDecimal amount = new BigDecimal(parts.group(1));
            for (Unit unit : Unit.values()) {
                if (unit.suffix.equals(parts.group(2)) && unit.allows(amount)) {
                    return unit.isOfClock() ? ofClock(amount.longValue() * unit.millis) : new BarSize(amount, unit);
                }
            }
        }
        throw new IllegalArgumentException("a bar size must be a time (250ms, 10s, 5m, 4h, 1d, 1w, 3mo, session),"
                + " ticks (500t), a volume (2.5v) or a value (1000000val), but is '" + text + "'");
    }

    private static BarSize ofClock(long millis) {
        for (Unit unit : List.of(Unit.HOURS, Unit.MINUTES, Unit.SECONDS)) {
            if (millis % unit.millis == 0) {
                return new BarSize(BigDecimal.valueOf(millis / unit.millis), unit);
            }
        }
        return new BarSize(BigDecimal.valueOf(millis), Unit.MILLISECONDS);
    }

    /** Whether time ends a bar. Otherwise ticks, volume or value do. */
    public boolean isTime() {
        return unit.millis > 0;
    }

    /** Whether bars consist of whole dates. Such bars have only the trades of the {@link RegularHours}. */
    public boolean isOfDates() {
        return unit == Unit.DAYS || unit == Unit.WEEKS || unit == Unit.MONTHS;
    }

    /** The greatest length of a bar without clock changes. It is 0 unless {@link #isTime}. */
    public long nominalMillis() {
        return amount.longValue() * unit.millis;
    }

    /** Whether this length is a multiple of another one. Whether their bounds line up also depends on the calendar. */
    public boolean isMultipleOf(BarSize part) {
        return isTime() && part.isTime() && part.unit != Unit.SESSION && nominalMillis() % part.nominalMillis() == 0;
    }

    /**
     * The interval of the bar for a moment. Only a {@link Unit#SESSION} may not contain the moment. Bars of activity
     * end with their day at the latest, so their interval is the day.
     */
    public Interval interval(TradingCalendar calendar, Instant time) {
        return switch (unit) {
            case MILLISECONDS, SECONDS, MINUTES, HOURS -> clock(calendar, time);
            case SESSION -> regularHours(calendar.day(calendar.dateOf(time)));
            case DAYS -> dates(calendar, time, LocalDate.EPOCH, ChronoUnit.DAYS);
            case WEEKS -> dates(calendar, time, FIRST_MONDAY, ChronoUnit.WEEKS);
            case MONTHS -> dates(calendar, time, LocalDate.EPOCH, ChronoUnit.MONTHS);
            case TICKS, VOLUME, VALUE -> calendar.day(time);
        };
    }

    private Interval clock(TradingCalendar calendar, Instant time) {
        long length = nominalMillis();
        if (Unit.HOURS.millis % length == 0) {
            return calendar.clock(time, Duration.ofMillis(length));
        }
        Interval frame = length < Unit.DAYS.millis ? calendar.day(time) : new Interval(Instant.EPOCH, Instant.MAX);
        long elapsed = time.toEpochMilli() - frame.start().toEpochMilli();
        Instant start = frame.start().plusMillis(elapsed - Math.floorMod(elapsed, length));
        Instant end = start.plusMillis(length);
        return new Interval(start, end.isBefore(frame.end()) ? end : frame.end());
    }

    static Interval regularHours(TradingDay day) {
        return day.transitions().stream()
                .filter(transition -> transition.phase() == DayPhase.CONTINUOUS)
                .findFirst()
                .map(open ->
                        new Interval(open.time(), day.transitions().getLast().time()))
                .orElseGet(() -> new Interval(day.bounds().start(), day.bounds().start()));
    }

    private Interval dates(TradingCalendar calendar, Instant time, LocalDate origin, ChronoUnit step) {
        long count = amount.longValue();
        LocalDate date = calendar.dateOf(time);
        LocalDate first = origin.plus(step.between(origin, date) / count * count, step);
        if (first.isAfter(date)) {
            first = first.minus(count, step);
        }
        return new Interval(
                calendar.bounds(first).start(),
                calendar.bounds(first.plus(count, step)).start());
    }

    @Override
    public int compareTo(BarSize other) {
        return ORDER.compare(this, other);
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        return unit == Unit.SESSION ? unit.suffix : amount.toPlainString() + unit.suffix;
    }
}
