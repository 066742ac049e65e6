package dev.bourse.platform.config.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An entry of the history.
 *
 * @param version the version after the change
 * @param author the user who made it
 */
public record ConfigurationChange(long version, Instant time, String author, List<Value> values) {
    public ConfigurationChange {
        values = List.copyOf(values);
    }

    /**
     * A changed value.
     *
     * @param before the old value, empty if the key had none
     * @param after the new value, empty if the key was removed
     */
    public record Value(String key, Optional<String> before, Optional<String> after) {}
}
