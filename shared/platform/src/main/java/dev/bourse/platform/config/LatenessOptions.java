package dev.bourse.platform.config;

import java.time.Duration;

/**
 * The limit for late trades. The state group drops later ones, and the data group reports them to their vendors.
 *
 * @param lateness how much older than the newest trade of its instrument a trade may be
 */
public record LatenessOptions(Duration lateness) {
    /** Reads the options. An invalid value becomes a fault of the settings. */
    public static LatenessOptions from(Settings settings) {
        return new LatenessOptions(
                settings.duration("state.lateness", Duration.ofSeconds(5), Duration.ZERO, Duration.ofHours(1)));
    }
}
