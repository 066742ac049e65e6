package dev.bourse.classification.partition;

import dev.bourse.market.indicator.BarInput;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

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

    /**
     * The inputs to request for some offers. Running engines come first, then the others in the order of their
     * deployment. An engine that would exceed {@link BarInput#MAX_REQUESTED} gets none.
     *
     * @param kept inputs that must stay in any case
     */
    public static Set<BarInput> admit(List<EngineOffer> offers, List<EngineVersion> running, List<BarInput> kept) {
        Comparator<EngineVersion> order = Comparator.comparing((EngineVersion version) -> !running.contains(version))
                .thenComparingLong(EngineVersion::activated);
        Set<BarInput> admitted = new LinkedHashSet<>(kept);
        offers.stream()
                .sorted(Comparator.comparing(EngineOffer::version, order))
                .forEachOrdered(offer -> {
                    if (Stream.concat(admitted.stream(), offer.barInputs.stream())
                                    .distinct()
                                    .count()
                            <= BarInput.MAX_REQUESTED) {
                        admitted.addAll(offer.barInputs);
                    }
                });
        return admitted;
    }
}
