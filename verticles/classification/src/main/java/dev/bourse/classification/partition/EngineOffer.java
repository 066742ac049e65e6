package dev.bourse.classification.partition;

import dev.bourse.market.indicator.BarInput;
import java.util.List;

/**
 * The current version of an engine in the registry.
 *
 * @param version the version
 * @param ready whether it is loaded
 * @param compared whether it has run beside the earlier version for long enough to replace it
 * @param barInputs what it needs from the bars. That is known once it is ready
 */
public record EngineOffer(EngineVersion version, boolean ready, boolean compared, List<BarInput> barInputs) {
    /**
     * This offer as it applies to a partition whose states have these inputs. A version does not start until its inputs
     * are present. If it replaces a running version, it still counts as ready, so that the states need not wait for the
     * running one if that is broken.
     */
    public EngineOffer given(List<BarInput> present, List<EngineVersion> running) {
        boolean replaces = running.stream().anyMatch(other -> other.engine().equals(version.engine()));
        return present.containsAll(barInputs) ? this : new EngineOffer(version, ready && replaces, false, barInputs);
    }
}
