package dev.bourse.cli.backup;

import dev.bourse.platform.config.Settings;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;

/** Reads the option {@code --at} of the commands that look at the past. */
public final class PointInTimeOption {
    private PointInTimeOption() {}

    /** Returns the time of a text. One that is invalid or in the future becomes a fault of the settings. */
    public static Instant time(Settings own, String text, Instant now) {
        try {
            Instant time = text.matches("\\d{1,18}")
                    ? Instant.EPOCH.plus(Long.parseLong(text), ChronoUnit.MICROS)
                    : OffsetDateTime.parse(text).toInstant();
            if (time.isAfter(now)) {
                own.fault("at", "'" + text + "' is in the future, it is now " + now.truncatedTo(ChronoUnit.SECONDS));
            }
            return time;
        } catch (DateTimeException invalid) {
            own.fault(
                    "at",
                    "must be a timestamp with a time zone, such as 2026-12-22T14:30:05.123456Z, or"
                            + " microseconds since 1970 UTC, but is '" + text + "'");
            return now;
        }
    }
}
