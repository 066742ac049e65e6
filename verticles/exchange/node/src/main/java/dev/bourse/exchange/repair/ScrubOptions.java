package dev.bourse.exchange.repair;

import dev.bourse.platform.config.Settings;
import java.time.Duration;

/**
 * How a running node checks its files.
 *
 * @param bytesPerSecond how fast it reads them, at most
 * @param interval pause before each pass over all files
 */
public record ScrubOptions(long bytesPerSecond, Duration interval) {
    /** At this rate, a pass over 8 GB takes 17 minutes. */
    public static final ScrubOptions DEFAULT = new ScrubOptions(8L << 20, Duration.ofMinutes(1));

    /** Reads the settings. Invalid values are reported as their faults. */
    public static ScrubOptions from(Settings settings) {
        return new ScrubOptions(
                settings.number("exchange.scrub-bytes-per-second", DEFAULT.bytesPerSecond(), 64 << 10, 1L << 30),
                settings.duration(
                        "exchange.scrub-interval", DEFAULT.interval(), Duration.ofSeconds(1), Duration.ofDays(30)));
    }
}
