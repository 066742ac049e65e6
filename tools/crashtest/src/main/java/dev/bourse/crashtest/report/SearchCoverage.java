package dev.bourse.crashtest.report;

import dev.bourse.crashtest.search.SearchPlan;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a crash test has tried and what it has not, since a pass says nothing about a fault that was never met. */
record SearchCoverage(SearchPlan plan, List<SeedResult> seeds) {

    /** What has become of a single fault of the plan. */
    enum Fate {
        PASSED,
        FAILED,
        /** The program has not run into it. */
        MISSED,
        /** The search has ended before its seed. */
        UNTRIED
    }

    /** The fate of each single fault, by its kind and by the name of its action. */
    Map<FaultKind, Map<String, Fate>> matrix() {
        Map<FaultKind, Map<String, Fate>> matrix = new LinkedHashMap<>();
        for (int index = 0; index < plan.singles().size(); index++) {
            SearchPlan.Single single = plan.singles().get(index);
            matrix.computeIfAbsent(single.fault().kind(), _ -> new LinkedHashMap<>())
                    .put(single.action().name(), index < seeds.size() ? fate(seeds.get(index)) : Fate.UNTRIED);
        }
        return matrix;
    }

    private static Fate fate(SeedResult seed) {
        if (seed.failure().isPresent()) {
            return Fate.FAILED;
        }
        return seed.passed() ? Fate.PASSED : Fate.MISSED;
    }

    List<String> lines() {
        Set<FaultKind> met = kinds(SeedResult::met);
        List<String> lines = new ArrayList<>();
        int singles = plan.singles().size();
        if (singles == 0) {
            lines.add("Faults met: " + (met.isEmpty() ? "none" : names(met)) + ".");
            Set<FaultKind> missed = kinds(SeedResult::planned);
            missed.removeAll(met);
            if (!missed.isEmpty()) {
                lines.add("Planned but never met: " + names(missed) + ".");
            }
            return lines;
        }
        List<SeedResult> hit =
                seeds.stream().filter(seed -> !seed.met().isEmpty()).toList();
        long combinations =
                hit.stream().filter(seed -> seed.planned().size() > 1).count();
        lines.add("Covered: " + (hit.size() - combinations) + " of " + singles + " single faults, and "
                + CrashReport.count(combinations, "combination") + ". The program met a fault in " + hit.size() + " of "
                + CrashReport.count(seeds.size(), "seed") + ".");
        matrix().forEach((kind, fates) -> fates.forEach((action, fate) -> {
            if (fate == Fate.MISSED) {
                lines.add("Planned but not met: " + kind.wireName() + " at " + action + ".");
            }
        }));
        if (seeds.size() < plan.size()) {
            lines.add("Not reached: " + (plan.size() - seeds.size()) + " of the " + plan.size() + " planned seeds.");
        }
        plan.leftOut().keySet().stream()
                .filter(kind -> !met.contains(kind))
                .collect(Collectors.groupingBy(plan.leftOut()::get, TreeMap::new, Collectors.toList()))
                .forEach((reason, kinds) -> lines.add("Not tried, because " + reason + ": " + names(kinds) + "."));
        return lines;
    }

    private Set<FaultKind> kinds(Function<SeedResult, List<Fault>> faults) {
        return seeds.stream()
                .flatMap(seed -> faults.apply(seed).stream().map(Fault::kind))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String names(Collection<FaultKind> kinds) {
        return kinds.stream().map(FaultKind::wireName).sorted().collect(Collectors.joining(", "));
    }
}
