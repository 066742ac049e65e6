package dev.bourse.platform.config;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A process's review of a change of the shared configuration, before it is made.
 *
 * @param faults faults that the process would have with it, and does not have now
 * @param known the changed keys that the process reads
 * @param live the changed keys that take effect at once
 * @param overridden the changed keys for which the process has its own value, with the source of that value
 */
public record SettingsReview(List<String> faults, Set<String> known, Set<String> live, Map<String, String> overridden) {
    public SettingsReview {
        faults = List.copyOf(faults);
        known = Set.copyOf(known);
        live = Set.copyOf(live);
        overridden = Map.copyOf(overridden);
    }
}
