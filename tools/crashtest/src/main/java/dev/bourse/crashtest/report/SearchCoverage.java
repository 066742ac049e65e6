package dev.bourse.crashtest.report;

import dev.bourse.crashtest.search.SearchAgenda;
import dev.bourse.crashtest.search.SearchCheckpoint;
import dev.bourse.crashtest.search.SearchCheckpoint.Fate;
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
record SearchCoverage(SearchAgenda agenda, SearchCheckpoint reached, List<SeedResult> seeds) {

    /** The fate of each single fault, by its kind and by the name of its action. */
    Map<FaultKind, Map<String, Fate>> matrix() {
        Map<FaultKind, Map<String, Fate>> matrix = new LinkedHashMap<>();
        for (SearchPlan.Single single : agenda.plan().singles()) {
            matrix.computeIfAbsent(single.fault().kind(), _ -> new LinkedHashMap<>())
                    .put(single.action().name(), fate(single));
        }
        return matrix;
    }

    private Fate fate(SearchPlan.Single single) {
        return reached.done().getOrDefault(single.name(), Fate.UNTRIED);
    }

    List<String> lines() {
        SearchPlan plan = agenda.plan();
        Set<FaultKind> met = kinds(SeedResult::met);
        List<String> lines = new ArrayList<>();
        int singles = plan.singles().size();
        if (singles == 0) {
            lines.add("Faults injected: " + (met.isEmpty() ? "none" : names(met)) + ".");
            Set<FaultKind> missed = kinds(SeedResult::planned);
            missed.removeAll(met);
            if (!missed.isEmpty()) {
                lines.add("Planned but never triggered: " + names(missed) + ".");
            }
            lines.addAll(notReached());
            return lines;
        }
        long covered = plan.singles().stream()
                .map(this::fate)
                .filter(fate -> fate == Fate.PASSED || fate == Fate.FAILED)
                .count();
        long hit = reached.count(Fate.PASSED) + reached.count(Fate.FAILED);
        lines.add("Covered: " + covered + " of " + singles + " single faults. A fault was injected in " + hit + " of "
                + CrashReport.count(reached.done().size(), "seed") + ".");
        matrix().forEach((kind, fates) -> fates.forEach((action, fate) -> {
            if (fate == Fate.MISSED) {
                lines.add("Planned but not triggered: " + kind.wireName() + " at " + action + ".");
            }
        }));
        lines.addAll(notReached());
        plan.leftOut().keySet().stream()
                .filter(kind -> !reached.met().contains(kind.wireName()))
                .collect(Collectors.groupingBy(plan.leftOut()::get, TreeMap::new, Collectors.toList()))
                .forEach((reason, kinds) -> lines.add("Skipped because " + reason + ": " + names(kinds) + "."));
        return lines;
    }

    private List<String> notReached() {
        List<String> lines = new ArrayList<>();
        long left = agenda.steps().stream()
                .filter(step -> !reached.done().containsKey(step.name()))
                .count();
        if (left > 0) {
            lines.add("Not run: " + left + " of the " + (left + reached.done().size()) + " planned seeds.");
        }
        if (!reached.untried().isEmpty()) {
            lines.add("Faults not yet injected: " + String.join(", ", reached.untried()) + ".");
        }
        Set<FaultKind> partly = reached.pending().stream()
                .map(step -> step.faults().getLast().kind())
                .filter(kind -> reached.met().contains(kind.wireName()))
                .collect(Collectors.toSet());
        if (!partly.isEmpty()) {
            lines.add("Faults injected at only some actions: " + names(partly) + ".");
        }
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
