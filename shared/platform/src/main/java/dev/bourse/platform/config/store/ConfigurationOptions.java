package dev.bourse.platform.config.store;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.redis.RedisAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The options of the shared configuration. They are local to each process.
 *
 * @param redis the server with the configuration. Without it, a process has its local settings only
 * @param copy the file with the last copy, for a start without Redis
 */
public record ConfigurationOptions(Optional<RedisAddress> redis, Path copy) {
    /** Reads the options. Invalid values are reported as faults of the settings. */
    public static ConfigurationOptions from(Settings settings) {
        return new ConfigurationOptions(
                RedisAddress.from(settings), settings.path("redis.copy", Path.of("data", "configuration.json")));
    }
}
