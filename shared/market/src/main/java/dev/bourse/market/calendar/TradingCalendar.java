package dev.bourse.market.calendar;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The trading days and hours of a market. Each moment belongs to exactly one date, even if the market does not open on
 * it. Weeks start on Monday. Weeks and months consist of whole dates. The calendars {@code continuous},
 * {@code us-equities} and {@code us-futures} are built in, and others are read from files. Immutable.
 */
public final class TradingCalendar {
    /** Trades at all times. The day ends at midnight UTC. */
    public static final String CONTINUOUS = "continuous";

    /** The hours of the New York Stock Exchange. */
    public static final String US_EQUITIES = "us-equities";

    /** The hours of CME Globex, from 17:00 in Chicago to 16:00 on the next day. */
    public static final String US_FUTURES = "us-futures";

    private final String name;
    private final String definition;
    private final ZoneId zone;
    private final ZoneId normalizedZone;
    private final Set<DayOfWeek> days;
    private final TradingHours hours;
    private final boolean nyseHolidays;
    private final Map<LocalDate, SpecialDay> specialDays;

    TradingCalendar(
            String name,
            String definition,
            ZoneId zone,
            Set<DayOfWeek> days,
            TradingHours hours,
            boolean nyseHolidays,
            Map<LocalDate, SpecialDay> specialDays) {
        this.name = name;
        this.definition = definition;
        this.zone = zone;
        this.normalizedZone = zone.normalized();
        this.days = Set.copyOf(days);
        this.hours = hours;
        this.nyseHolidays = nyseHolidays;
        this.specialDays = Map.copyOf(specialDays);
    }

    /** A built-in calendar: {@link #CONTINUOUS}, {@link #US_EQUITIES} or {@link #US_FUTURES}. */
    public static TradingCalendar of(String name) {
        return CalendarFile.builtIn(name);
    }

    /**
     * Parses the text of a calendar file.
     *
     * @throws IllegalArgumentException if the text is not a calendar. The message names the calendar, the line and what
     *     is allowed
     */
    public static TradingCalendar parse(String name, String text) {
        return CalendarFile.parse(name, text);
    }

    /** The name of the built-in calendar or of the file. */
    public String name() {
        return name;
    }

    /**
     * Whether trading may pause for the closing auction, as in Seoul or Frankfurt. US equities trade continuously until
     * the bell and directly after it.
     */
    public boolean mayPauseBeforeClose() {
        return !nyseHolidays;
    }

    /** The time zone of the dates. */
    public ZoneId zone() {
        return zone;
    }

    /** The date to which a moment belongs. */
    public LocalDate dateOf(Instant time) {
        LocalDate date = LocalDate.ofInstant(time, zone);
        return time.isBefore(end(date)) ? date : date.plusDays(1);
    }

    /** The interval that belongs to a date. */
    public Interval bounds(LocalDate date) {
        return new Interval(end(date.minusDays(1)), end(date));
    }

    /**
     * The interval of the local clock that contains a moment, with a width of up to one hour. It is shorter if the
     * clock is changed.
     */
    public Interval clock(Instant time, Duration width) {
        ZoneRules rules = zone.getRules();
        long millis = width.toMillis();
        long offset = rules.getOffset(time).getTotalSeconds() * 1_000L;
        Instant start =
                time.truncatedTo(ChronoUnit.MILLIS).minusMillis(Math.floorMod(time.toEpochMilli() + offset, millis));
        Instant end = start.plusMillis(millis);
        // previousTransition() excludes a transition at the moment itself, so ask one nanosecond later.
        ZoneOffsetTransition before = rules.previousTransition(time.plusNanos(1));
        ZoneOffsetTransition after = rules.nextTransition(time);
        return new Interval(
                before != null && before.getInstant().isAfter(start) ? before.getInstant() : start,
                after != null && after.getInstant().isBefore(end) ? after.getInstant() : end);
    }

    /** The interval of the date that contains a moment. */
    public Interval day(Instant time) {
        return bounds(dateOf(time));
    }

    /** The trading day of a date, with its phases. */
    public TradingDay day(LocalDate date) {
        Optional<SpecialDay> special = special(date);
        boolean open = days.contains(date.getDayOfWeek())
                && special.map(day -> day.close().isPresent()).orElse(true);
        List<Transition> transitions = new ArrayList<>();
        if (open) {
            int close = special.flatMap(SpecialDay::close)
                    .map(TradingCalendar::minute)
                    .orElse(TradingHours.DAY);
            for (TradingHours.Start start : hours.phases(close)) {
                transitions.add(new Transition(at(date, start.minute()), start.phase(), date, false));
            }
        }
        return new TradingDay(date, bounds(date), special, transitions);
    }

    /**
     * All transitions after one moment and up to another, in order. Transitions at the same moment are merged. Every
     * date ends, even if the market does not open on it.
     */
    public List<Transition> between(Instant after, Instant until) {
        List<Transition> found = new ArrayList<>();
        LocalDate last = dateOf(until).plusDays(1);
        for (LocalDate date = dateOf(after).minusDays(1); !date.isAfter(last); date = date.plusDays(1)) {
            TradingDay day = day(date);
            day.transitions().forEach(transition -> add(found, transition));
            add(found, new Transition(day.bounds().end(), DayPhase.CLOSED, date, true));
        }
        found.removeIf(each -> !each.time().isAfter(after) || each.time().isAfter(until));
        return found;
    }

    /** The last transition up to a moment. It has the phase at that moment. */
    public Transition at(Instant time) {
        // Every date ends, so there is a transition within two days.
        return between(time.minus(Duration.ofDays(2)), time).getLast();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TradingCalendar calendar && calendar.definition.equals(definition);
    }

    @Override
    public int hashCode() {
        return definition.hashCode();
    }

    /** The definition of the calendar. Equal calendars have equal definitions. */
    @Override
    public String toString() {
        return definition;
    }

    /** Merges transitions at the same moment. The later phase counts, and the day ends if one of them ends it. */
    private static void add(List<Transition> found, Transition next) {
        Transition before = found.isEmpty() ? next : found.getLast();
        if (found.isEmpty() || !before.time().equals(next.time())) {
            found.add(next);
        } else {
            LocalDate date = before.endsDay() ? before.date() : next.date();
            boolean ends = before.endsDay() || next.endsDay();
            found.set(found.size() - 1, new Transition(next.time(), next.phase(), date, ends));
        }
    }

    private Optional<SpecialDay> special(LocalDate date) {
        SpecialDay own = specialDays.get(date);
        if (own != null || !nyseHolidays) {
            return Optional.ofNullable(own);
        }
        return days.contains(date.getDayOfWeek()) ? NyseHolidays.on(date) : Optional.empty();
    }

    private Instant end(LocalDate date) {
        return at(date, hours.dayEnd());
    }

    private Instant at(LocalDate date, int minute) {
        if (normalizedZone instanceof ZoneOffset fixed) {
            return Instant.ofEpochSecond(
                    60 * (date.toEpochDay() * TradingHours.DAY + minute) - fixed.getTotalSeconds());
        }
        LocalDate day = date.plusDays(Math.floorDiv(minute, TradingHours.DAY));
        LocalTime time = LocalTime.ofSecondOfDay(60L * Math.floorMod(minute, TradingHours.DAY));
        return day.atTime(time).atZone(zone).toInstant();
    }

    private static int minute(LocalTime time) {
        return time.toSecondOfDay() / 60;
    }
}
