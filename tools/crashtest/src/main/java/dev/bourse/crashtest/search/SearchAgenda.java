package dev.bourse.crashtest.search;

import dev.bourse.crashtest.search.SearchCheckpoint.Fate;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.sandbox.fault.Fault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of a search that is left after a checkpoint.
 *
 * @param steps in the order in which they are to run
 */
public record SearchAgenda(SearchPlan plan, SearchCheckpoint earlier, List<Step> steps) {
    /** No search. */
    public static final SearchAgenda NONE = blocked(SearchCheckpoint.START);

    /**
     * One seed of a search.
     *
     * @param name such as {@code lost-answer at market buy}
     * @param single whether it is one of the plan's single faults
     */
    public record Step(String name, long seed, List<Fault> faults, boolean single) {
        String faultName() {
            return faults.getLast().kind().wireName();
        }
    }

    /** A search that cannot continue, because it has no usable baseline. */
    public static SearchAgenda blocked(SearchCheckpoint earlier) {
        return new SearchAgenda(SearchPlan.NONE, earlier, earlier.pending());
    }

    /** The same faults with each of {@code count} seeds. */
    public static SearchAgenda repeating(List<Fault> faults, SearchCheckpoint earlier, long firstSeed, int count) {
        return new SearchAgenda(
                SearchPlan.NONE,
                earlier,
                IntStream.range(0, count)
                        .mapToObj(index -> new Step("run " + (index + 1), firstSeed + index, faults, false))
                        .filter(step -> !earlier.done().containsKey(step.name()))
                        .toList());
    }

    /**
     * The whole plan, filled up to {@code count} seeds with random combinations. Pending steps at actions that only an
     * earlier baseline has shown are kept, unless the program's clock now rules them out.
     */
    public static SearchAgenda of(
            SearchPlan plan, RunRules rules, SearchCheckpoint earlier, long firstSeed, int count) {
        List<Step> steps = new ArrayList<>();
        for (int index = 0; index < Math.max(count, plan.size()); index++) {
            long seed = firstSeed + index;
            steps.add(new Step(
                    plan.name(index),
                    seed,
                    plan.faults(index, seed),
                    index < plan.singles().size()));
        }
        Set<String> planned = steps.stream().map(Step::name).collect(Collectors.toSet());
        for (Step step : earlier.pending()) {
            if (!planned.contains(step.name())
                    && !rules.timeObstacles()
                            .containsKey(step.faults().getLast().kind())) {
                steps.add(new Step(step.name(), firstSeed + steps.size(), step.faults(), true));
            }
        }
        steps.removeIf(step -> earlier.done().containsKey(step.name()));
        return new SearchAgenda(plan, earlier, untriedFirst(steps, earlier));
    }

    private static List<Step> untriedFirst(List<Step> steps, SearchCheckpoint earlier) {
        Set<String> seen = new HashSet<>(earlier.met());
        Stream<Step> untried = steps.stream().filter(step -> step.single() && seen.add(step.faultName()));
        return Stream.concat(untried, steps.stream()).distinct().toList();
    }

    /** The checkpoint after these results. A step whose finding is unconfirmed must run again. */
    public SearchCheckpoint after(List<SeedResult> results, List<String> findings) {
        Map<Long, SeedResult> bySeed = new HashMap<>();
        results.forEach(result -> bySeed.put(result.seed(), result));
        Map<String, Fate> done = new LinkedHashMap<>(earlier.done());
        Set<String> met = new TreeSet<>(earlier.met());
        List<Step> pending = new ArrayList<>();
        for (Step step : steps) {
            SeedResult result = bySeed.get(step.seed());
            if (result != null && result.planned().equals(step.faults()) && !result.unconfirmed()) {
                done.put(step.name(), fate(result));
                result.met().stream()
                        .filter(_ -> result.untested().isEmpty())
                        .forEach(fault -> met.add(fault.kind().wireName()));
            } else if (step.single()) {
                pending.add(step);
            }
        }
        // This makes the step run early after a resume, and keeps the search incomplete until then.
        results.stream()
                .filter(SeedResult::unconfirmed)
                .flatMap(result -> result.met().stream())
                .forEach(fault -> met.remove(fault.kind().wireName()));
        return new SearchCheckpoint(
                done,
                met,
                pending,
                Stream.concat(earlier.findings().stream(), findings.stream()).toList());
    }

    private static Fate fate(SeedResult seed) {
        if (seed.failure().isPresent()) {
            return Fate.FAILED;
        }
        return seed.passed() ? Fate.PASSED : Fate.MISSED;
    }
}
