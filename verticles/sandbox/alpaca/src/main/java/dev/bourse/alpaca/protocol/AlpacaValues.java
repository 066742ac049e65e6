package dev.bourse.alpaca.protocol;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Times and numbers as Alpaca writes them. */
public final class AlpacaValues {
    private AlpacaValues() {}

    /** A time of RFC 3339 in UTC. */
    public static String time(long micros) {
        return instant(micros).toString();
    }

    /** The moment of a time in microseconds since 1970. */
    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    /** The microseconds since 1970 of a moment. */
    public static long micros(Instant time) {
        return time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
    }

    /** A number of the Trading API, which is a text without padding. */
    public static String text(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
