package dev.bourse.platform.config.store;

import dev.bourse.platform.redis.merge.StampedValues;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The shared configuration at one moment.
 *
 * @param version 0 before the first change, then one higher after each
 * @param values the values by key, in the order of the keys
 */
public record Configuration(long version, Map<String, String> values) {
    /** The configuration before the first change. */
    public static final Configuration EMPTY = new Configuration(0, Map.of());

    public Configuration {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    static Configuration of(StampedValues content) {
        return new Configuration(content.version(), content.values());
    }
}
