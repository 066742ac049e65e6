package dev.bourse.binance.market;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.market.bar.Period;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The length of a kline in a time zone. Times are in microseconds.
 *
 * @param wireName such as {@code 15m}
 */
record KlineInterval(String wireName, ZoneOffset zone) {
    static final long SECOND = 1_000_000;

    private static final List<String> WIRE_NAMES =
            List.of("1s", "1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "8h", "12h", "1d", "3d", "1w", "1M");
    private static final Pattern ZONE = Pattern.compile("([+-]?)([0-9]{1,2})(?::([0-5][0-9]))?");

    /** 1970 began on a Thursday, and weeks begin on Mondays. */
    private static final long FIRST_MONDAY = TimeUnit.DAYS.toMicros(4);

    static KlineInterval of(String wireName, String timeZone) {
        if (!WIRE_NAMES.contains(wireName)) {
            throw BinanceError.of(-1120, "Invalid interval.")
                    .because("interval must be one of " + String.join(", ", WIRE_NAMES));
        }
        Matcher parts = ZONE.matcher(timeZone);
        if (parts.matches()) {
            boolean west = parts.group(1).equals("-");
            int minutes = 60 * Integer.parseInt(parts.group(2))
                    + Integer.parseInt(Objects.requireNonNullElse(parts.group(3), "0"));
            if (minutes <= (west ? 12 : 14) * 60) {
                return new KlineInterval(wireName, ZoneOffset.ofTotalSeconds((west ? -60 : 60) * minutes));
            }
        }
        throw BinanceError.invalid("timeZone").because("timeZone must be from -12:00 to +14:00");
    }

    /** The length of an interval such as {@code 4h}, in microseconds. Its unit can be a week at most. */
    static long lengthOf(String wireName) {
        Period unit = Period.ofWireName("1" + wireName.substring(wireName.length() - 1))
                .orElseThrow();
        return Long.parseLong(wireName.substring(0, wireName.length() - 1)) * unit.seconds() * SECOND;
    }

    /** The longest stored candle period from which these klines can be built. */
    Period parts() {
        return Stream.of(Period.DAY, Period.HOUR, Period.FIVE_MINUTES, Period.MINUTE)
                .filter(period -> zone.getTotalSeconds() % period.seconds() == 0
                        && (isMonth() || lengthOf(wireName) % (period.seconds() * SECOND) == 0))
                .findFirst()
                .orElse(Period.SECOND);
    }

    /** The start of the kline that comes {@code later} klines after the one that contains the time. */
    long start(long time, int later) {
        if (isMonth()) {
            return LocalDate.ofInstant(Instant.ofEpochSecond(Math.floorDiv(time, SECOND)), zone)
                            .withDayOfMonth(1)
                            .plusMonths(later)
                            .atStartOfDay()
                            .toEpochSecond(zone)
                    * SECOND;
        }
        long origin = (wireName.equals("1w") ? FIRST_MONDAY : 0) - zone.getTotalSeconds() * SECOND;
        long length = lengthOf(wireName);
        return time - Math.floorMod(time - origin, length) + later * length;
    }

    private boolean isMonth() {
        return wireName.equals("1M");
    }
}
