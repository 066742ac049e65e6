package dev.bourse.classification;

import dev.bourse.classification.python.PythonOptions;
import dev.bourse.classification.registry.PayloadFolder;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.redis.RedisAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The options for engines of the registry.
 *
 * @param redis the Redis with the registry. Without one, there are only the configured engines
 * @param folder the payloads on this machine
 * @param shadow how long a new version runs beside the earlier one before it replaces it
 * @param timeout how long an engine may hold up a batch before it is suspended
 * @param calendar the trading hours, for engines that need the phase of the day
 * @param python the options of engines in Python
 */
record RegistryOptions(
        Optional<RedisAddress> redis,
        Path folder,
        Duration shadow,
        Duration timeout,
        TradingCalendar calendar,
        PythonOptions python) {
    static RegistryOptions from(Settings settings) {
        return new RegistryOptions(
                RedisAddress.from(settings),
                PayloadFolder.path(settings),
                settings.duration("classification.shadow-time", "10s", "0s", "1d"),
                settings.duration("classification.engine-timeout", "1m", "1s", "1h"),
                CalendarOptions.from(settings).calendar(),
                PythonOptions.from(settings));
    }
}
