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
    /** This offer for a partition whose states bring these inputs. The version is not ready without its own. */
    public EngineOffer given(List<BarInput> present) {
        return present.containsAll(barInputs) ? this : new EngineOffer(version, false, false, barInputs);
    }
}
