package dev.bourse.simulator.crowd;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * How busy a date is at each time: most after the opening, least at midday, and more again before the close. Times are
 * microseconds since 1970.
 *
 * @param open the begin of continuous trading. On a holiday it is {@code start}, and so is {@code close}
 */
public record DayShape(long start, long open, long close, long end) {
    /** The pace at midday. */
    static final double MIDDAY = 0.7;

    /** The pace at the opening, which is the highest. */
    static final double PEAK = 3.6;

    /** The pace at which values move while the market is closed. */
    static final double NIGHT = 0.03;

    private static final double AT_OPEN = PEAK - MIDDAY;
    private static final double AT_CLOSE = 1.2;
    private static final double FADE = 25 * 60e6;
    private static final BarSize SESSION = BarSize.parse("session");

    /** The date to which a time belongs. */
    public static DayShape of(TradingCalendar calendar, long time) {
        Instant instant = Instant.EPOCH.plus(time, ChronoUnit.MICROS);
        Interval day = calendar.day(instant);
        Interval session = SESSION.interval(calendar, instant);
        return new DayShape(micros(day.start()), micros(session.start()), micros(session.end()), micros(day.end()));
    }

    /**
     * The first date whose trading is not over at a time.
     *
     * @throws IllegalArgumentException if the market does not open within a year
     */
    public static DayShape next(TradingCalendar calendar, long time) {
        DayShape day = of(calendar, time);
        for (int tried = 0; !day.trades() || day.close <= time; tried++) {
            if (tried > 366) {
                throw new IllegalArgumentException("the calendar " + calendar.name() + " has no trading day in a year");
            }
            day = of(calendar, day.end);
        }
        return day;
    }

    /** The microseconds since 1970 of a time of the calendar. */
    public static long micros(Instant time) {
        return time.toEpochMilli() * 1_000;
    }

    boolean trades() {
        return open < close;
    }

    boolean isOpen(long time) {
        return time >= open && time < close;
    }

    /** The activity at a time. Its average over the hours of a stock exchange is about 1. */
    double pace(long time) {
        return isOpen(time)
                ? MIDDAY
                        + AT_OPEN * StrictMath.exp((open - time) / FADE)
                        + AT_CLOSE * StrictMath.exp((time - close) / FADE)
                : NIGHT;
    }

    /** The sum of the pace from the start of the date to a time, in microseconds at a pace of 1. */
    double elapsed(long time) {
        long traded = Math.clamp(time, open, close);
        return NIGHT * (time - start - (traded - open))
                + MIDDAY * (traded - open)
                + AT_OPEN * FADE * (1 - StrictMath.exp((open - traded) / FADE))
                + AT_CLOSE * FADE * (StrictMath.exp((traded - close) / FADE) - StrictMath.exp((open - close) / FADE));
    }
}
