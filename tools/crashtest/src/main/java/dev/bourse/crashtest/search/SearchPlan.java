package dev.bourse.crashtest.search;

import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.FaultTrait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The faults of all seeds: each fault that can hit the program once, then at its other actions, then combinations.
 *
 * @param singles the faults that are tried alone, in their order
 * @param pairs combinations in which the first fault provokes the action that the second one hits
 * @param leftOut the reason for each kind of fault that is not tried
 */
public record SearchPlan(List<Single> singles, List<List<Fault>> pairs, Map<FaultKind, String> leftOut) {
    /** The plan of a program whose faults are given, or which places no order. */
    public static final SearchPlan NONE = new SearchPlan(List.of(), List.of(), Map.of());

    private static final int MAX_COMBINED = 3;
    private static final int MAX_LATER = 3;

    /**
     * A fault at an action.
     *
     * @param setup the fill without which the program does not take that action, or nothing
     */
    public record Single(Fault fault, ProgramAction action, List<Fault> setup) {
        List<Fault> faults() {
            return Stream.concat(setup.stream(), Stream.of(fault)).toList();
        }

        public String name() {
            return fault.kind().wireName() + " at " + action.name();
        }
    }

    /** The plan for a program, from its run without faults. */
    public static SearchPlan of(TrialResult rehearsal, RunRules rules) {
        if (!rehearsal.evidence().traded()) {
            return NONE;
        }
        record Ranked(int round, int priority, Single single) {
            // Every kind gets one seed first. Productive kinds are then repeated at more actions than others.
            int cost() {
                return round * priority;
            }
        }
        FaultTargets targets = new FaultTargets(rehearsal, rehearsal.baseline(), rules);
        List<FaultTargets> afterFills = rehearsal.baseline().filled().stream()
                .map(run -> new FaultTargets(run, rehearsal.baseline(), rules))
                .toList();
        List<Ranked> ranked = new ArrayList<>();
        Map<FaultKind, String> leftOut = new HashMap<>();
        for (FaultKind kind : FaultKind.all()) {
            List<Single> hits = targets.obstacle(kind).isPresent() ? List.of() : hits(kind, targets, afterFills);
            for (int round = 0; round < hits.size(); round++) {
                ranked.add(new Ranked(round, kind.priority(targets.program()), hits.get(round)));
            }
            if (hits.isEmpty()) {
                leftOut.put(kind, targets.obstacle(kind).orElse("the bot does nothing that would trigger them"));
            }
        }
        List<Single> singles = ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::cost).thenComparingInt(Ranked::priority))
                .map(Ranked::single)
                .toList();
        return new SearchPlan(singles, pairs(singles, targets), leftOut);
    }

    /** Includes what the program does only after a resting order is filled, such as its exit. */
    private static List<Single> hits(FaultKind kind, FaultTargets usual, List<FaultTargets> afterFills) {
        Map<String, Single> byName = new LinkedHashMap<>();
        Stream.concat(Stream.of(usual), afterFills.stream())
                .flatMap(targets -> targets.of(kind).stream())
                .forEach(single -> byName.putIfAbsent(single.name(), single));
        return List.copyOf(byName.values());
    }

    /** Faults in the recovery from a fault, which the run without faults cannot show. */
    private static List<List<Fault>> pairs(List<Single> singles, FaultTargets targets) {
        List<List<Fault>> pairs = new ArrayList<>();
        for (Single single : singles) {
            Fault first = single.fault();
            first.kind().followUps(first, targets.program()).stream()
                    .filter(second -> targets.obstacle(second.kind()).isEmpty())
                    .forEach(second -> pairs.add(Stream.concat(single.faults().stream(), Stream.of(second))
                            .toList()));
        }
        return pairs;
    }

    /** How many seeds try all single faults and pairs. */
    public int size() {
        return singles.size() + pairs.size();
    }

    /**
     * The faults of a seed. Without a plan they are drawn blindly, since the program may trade in another market.
     *
     * @param index the position of the seed in the search, from 0
     */
    public List<Fault> faults(int index, long seed) {
        if (index < singles.size()) {
            return singles.get(index).faults();
        }
        if (index < size()) {
            return pairs.get(index - singles.size());
        }
        return singles.isEmpty() ? FaultScript.ofSeed(seed).faults() : drawn(new SplittableRandom(seed));
    }

    /** Identifies what a seed tries, whatever its position is in another plan. */
    String name(int index) {
        if (index >= size()) {
            return "combination " + (index - size() + 1);
        }
        if (index < singles.size()) {
            return singles.get(index).name();
        }
        List<Fault> pair = pairs.get(index - singles.size());
        Single first = singles.stream()
                .filter(single -> single.faults().equals(pair.subList(0, pair.size() - 1)))
                .findFirst()
                .orElseThrow();
        return first.name() + ", then " + pair.getLast().kind().wireName();
    }

    /** Faults that excuse much are left out, because they would hide what the others cause. */
    private List<Fault> drawn(SplittableRandom random) {
        List<Single> choices = new ArrayList<>(singles);
        choices.removeIf(single -> single.fault().kind().is(FaultTrait.DEPRIVING)
                || !single.setup().isEmpty());
        List<Fault> faults = new ArrayList<>();
        for (int left = random.nextInt(2, MAX_COMBINED + 1); left > 0 && !choices.isEmpty(); left--) {
            Single single = choices.get(random.nextInt(choices.size()));
            ProgramAction action = single.action();
            faults.add(single.fault().withNth(Math.min(action.total(), action.nth() + random.nextInt(MAX_LATER))));
            choices.removeIf(other -> other.fault().kind().equals(single.fault().kind()));
        }
        return faults;
    }

    /** Whether these faults are one of the singles, which cannot be made simpler. */
    public boolean hasSingle(List<Fault> faults) {
        return singles.stream().anyMatch(single -> faults.equals(single.faults()));
    }
}
