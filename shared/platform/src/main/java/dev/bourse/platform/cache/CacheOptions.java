package dev.bourse.platform.cache;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.redis.RedisAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of the cache in Redis.
 *
 * @param redis the address of Redis. Without it, there is no cache
 * @param flushInterval time between two writes of a partition's changes
 * @param states number of recent states to keep for each instrument
 */
public record CacheOptions(Optional<RedisAddress> redis, Duration flushInterval, int states) {
    private static final int DEFAULT_STATES = 20;

    /** Reads the options. Reports invalid values as faults of the settings. */
    public static CacheOptions from(Settings settings) {
        return new CacheOptions(
                RedisAddress.from(settings),
                settings.duration("cache.flush-interval", "1s", "10ms", "1m"),
                settings.integer("cache.states", DEFAULT_STATES, 0, 10_000));
    }
}
