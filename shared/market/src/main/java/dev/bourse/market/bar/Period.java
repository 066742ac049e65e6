package dev.bourse.market.bar;

import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Optional;

/** The sizes of bars that the API offers as candles. Days, weeks and months are those of a trading calendar. */
public enum Period {
    /** 1 second. */
    SECOND("1s", 1),
    /** 1 minute. */
    MINUTE("1m", 60),
    /** 5 minutes. */
    FIVE_MINUTES("5m", 300),
    /** 1 hour. */
    HOUR("1h", 3_600),
    /** 1 day. */
    DAY("1d", 86_400),
    /** 1 week, from Monday. */
    WEEK("1w", 604_800),
    /** 1 month of the calendar. Its resolution is 30 days. */
    MONTH("1mo", 2_592_000);

    private static final long MICROS = 1_000_000;

    private final String wireName;
    private final int seconds;

    @SuppressWarnings("ImmutableEnumChecker") // BarSize is a record of immutable values.
    private final BarSize size;

    Period(String wireName, int seconds) {
        this.wireName = wireName;
        this.seconds = seconds;
        size = BarSize.parse(wireName);
    }

    /** The period with this resolution in seconds, if there is one. */
    public static Optional<Period> ofSeconds(long seconds) {
        return Arrays.stream(values())
                .filter(period -> period.seconds == seconds)
                .findFirst();
    }

    /** The period with this name, such as {@code 5m}, if there is one. */
    public static Optional<Period> ofWireName(String wireName) {
        return Arrays.stream(values())
                .filter(period -> period.wireName.equals(wireName))
                .findFirst();
    }

    /** The name of the period: 1s, 1m, 5m, 1h, 1d, 1w or 1mo. */
    public String wireName() {
        return wireName;
    }

    /** The resolution in seconds. */
    public int seconds() {
        return seconds;
    }

    /** The start of the candle that contains a time. Both are in microseconds since 1970. */
    public long startOf(TradingCalendar calendar, long timeMicros) {
        return this == SECOND
                ? timeMicros - Math.floorMod(timeMicros, MICROS)
                : micros(interval(calendar, timeMicros).start());
    }

    /** The first moment after the candle with this start. Both are in microseconds since 1970. */
    public long endOf(TradingCalendar calendar, long startMicros) {
        return this == SECOND
                ? startMicros + MICROS
                : micros(interval(calendar, startMicros).end());
    }

    private Interval interval(TradingCalendar calendar, long timeMicros) {
        return interval(calendar, Instant.EPOCH.plus(timeMicros, ChronoUnit.MICROS));
    }

    /** The interval of the candle that contains a time. */
    public Interval interval(TradingCalendar calendar, Instant time) {
        return size.interval(calendar, time);
    }

    private static long micros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }
}
