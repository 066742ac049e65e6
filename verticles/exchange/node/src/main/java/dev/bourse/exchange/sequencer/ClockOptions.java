package dev.bourse.exchange.sequencer;

import dev.bourse.platform.config.Settings;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * How far a node trusts its machine's clock.
 *
 * @param maxDowntime the longest time for which a machine is believed to have been switched off or asleep
 * @param slewPercent how much faster or slower the exchange's time runs while it approaches the clock
 * @param confirmed a time that the clock showed when an operator found it right
 * @param always whether the clock is believed whatever it shows
 */
public record ClockOptions(Duration maxDowntime, int slewPercent, Optional<Instant> confirmed, boolean always) {
    /** The options without any setting. */
    public static final ClockOptions DEFAULT = new ClockOptions(Duration.ofDays(14), 5, Optional.empty(), false);

    static final String CONFIRM = "exchange.confirm-clock";

    private static final String ALWAYS = "always";

    /** A confirmation expires, so that one left in a settings file cannot confirm a wrong clock later. */
    private static final long VALID_SECONDS = 3_600;

    /** Reads the options. Invalid values are reported as faults of the settings. */
    public static ClockOptions from(Settings settings) {
        Optional<String> given = settings.text(CONFIRM);
        boolean always = given.equals(Optional.of(ALWAYS));
        return new ClockOptions(
                settings.duration(
                        "exchange.max-downtime", DEFAULT.maxDowntime, Duration.ofMinutes(5), Duration.ofDays(3_650)),
                settings.integer("exchange.clock-slew-percent", DEFAULT.slewPercent, 1, 90),
                always ? Optional.empty() : given.flatMap(text -> instant(settings, text)),
                always);
    }

    /** Returns whether the exchange's time may jump forward to a time of the clock, in nanoseconds. */
    boolean confirms(long wallNanos) {
        return always || (confirmed.isPresent() && Math.abs(secondsSince(wallNanos)) <= VALID_SECONDS);
    }

    /**
     * Returns whether the exchange's time may slow down until a clock that is far behind catches up. That can take
     * weeks, so this confirmation does not expire.
     */
    boolean confirmsWaiting(long wallNanos) {
        return always || (confirmed.isPresent() && secondsSince(wallNanos) >= -VALID_SECONDS);
    }

    private long secondsSince(long wallNanos) {
        return wallNanos / 1_000_000_000 - confirmed.orElseThrow().getEpochSecond();
    }

    private static Optional<Instant> instant(Settings settings, String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException invalid) {
            settings.fault(
                    CONFIRM,
                    "must be the current time, such as 2026-12-28T09:30Z, or " + ALWAYS + ", but is '" + text + "'");
            return Optional.empty();
        }
    }
}
