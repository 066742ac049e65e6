package dev.bourse.crashtest.search;

import dev.bourse.crashtest.verdict.FaultEffects;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.FaultTrigger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The faults of all seeds: first each fault that can hit the program at each kind of action, then combinations.
 *
 * @param singles the faults that are tried alone, in their order
 * @param pairs combinations in which the first fault provokes the action that the second one hits
 * @param leftOut the reason for each kind of fault that is not tried
 */
public record SearchPlan(List<Single> singles, List<List<Fault>> pairs, Map<FaultKind, String> leftOut) {
    /** The plan of a program whose faults are given, or which places no order. */
    public static final SearchPlan NONE = new SearchPlan(List.of(), List.of(), Map.of());

    /** The faults behind most public reports of losses. */
    private static final List<FaultKind> COSTLY = List.of(
            FaultKind.LOST_ANSWER,
            FaultKind.FILL_BEFORE_ANSWER,
            FaultKind.FILL_CROSSES_CANCEL,
            FaultKind.REFUSAL,
            FaultKind.DOUBLED_REPORT,
            FaultKind.MISSING_REPORT,
            FaultKind.KILL);

    /** A costly fault is tried at this many actions before any other fault is. */
    private static final int HEAD_START = 2;

    private static final int MAX_COMBINED = 3;
    private static final int MAX_LATER = 3;

    /** A fault at an action. */
    public record Single(Fault fault, ProgramAction action) {}

    /** The plan for a program, from its run without faults. */
    public static SearchPlan of(TrialResult rehearsal, RunRules rules) {
        if (!rehearsal.evidence().traded()) {
            return NONE;
        }
        record Ranked(int round, Single single) {}
        FaultTargets targets = new FaultTargets(rehearsal, rules);
        List<Ranked> ranked = new ArrayList<>();
        Map<FaultKind, String> leftOut = new EnumMap<>(FaultKind.class);
        for (FaultKind kind : Stream.concat(COSTLY.stream(), Stream.of(FaultKind.values()))
                .distinct()
                .toList()) {
            List<ProgramAction> actions = targets.obstacle(kind).isPresent() ? List.of() : targets.of(kind);
            // Without a stream of reports, an early fill races with nothing.
            boolean costly = COSTLY.contains(kind) && (kind != FaultKind.FILL_BEFORE_ANSWER || targets.hasReports());
            int round = costly ? 0 : HEAD_START;
            for (ProgramAction action : actions) {
                ranked.add(new Ranked(round++, new Single(targets.fault(kind, action.on(), action.nth()), action)));
            }
            if (kind == FaultKind.KILL) {
                // An order that is filled while the program is down cannot be left behind.
                actions.stream()
                        .filter(action -> action.is(ProgramAction.Trait.RESTING))
                        .map(action ->
                                new Single(targets.killWithoutFills(action), action.with("while nothing trades")))
                        .forEach(single -> ranked.add(new Ranked(HEAD_START, single)));
            }
            if (actions.isEmpty()) {
                leftOut.put(kind, targets.obstacle(kind).orElse("the program does nothing that they could hit"));
            }
        }
        List<Single> singles = ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::round))
                .map(Ranked::single)
                .toList();
        return new SearchPlan(singles, pairs(singles, targets), leftOut);
    }

    /** Faults in the recovery from a fault, which the run without faults cannot show. */
    private static List<List<Fault>> pairs(List<Single> singles, FaultTargets targets) {
        List<List<Fault>> pairs = new ArrayList<>();
        for (Single single : singles) {
            Fault first = single.fault();
            if (first.kind() == FaultKind.LOST_ANSWER
                    && first.on() == FaultTrigger.ORDER
                    && targets.obstacle(FaultKind.UNKNOWN_ORDER).isEmpty()) {
                pairs.add(List.of(first, targets.fault(FaultKind.UNKNOWN_ORDER, FaultTrigger.ORDER, first.nth())));
            }
            if (first.kind() == FaultKind.FILL_CROSSES_CANCEL && targets.hasReports()) {
                Stream.of(FaultKind.MISSING_REPORT, FaultKind.DOUBLED_REPORT, FaultKind.LATE_REPORT)
                        .forEach(kind -> pairs.add(List.of(first, targets.fault(kind, FaultTrigger.FILL, 1))));
            }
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
            return List.of(singles.get(index).fault());
        }
        if (index < size()) {
            return pairs.get(index - singles.size());
        }
        return singles.isEmpty() ? FaultScript.ofSeed(seed).faults() : drawn(new SplittableRandom(seed));
    }

    /** Faults that excuse much are left out, because they would hide what the others cause. */
    private List<Fault> drawn(SplittableRandom random) {
        List<Single> choices = new ArrayList<>(singles);
        choices.removeIf(
                single -> FaultEffects.DEPRIVING.contains(single.fault().kind()));
        List<Fault> faults = new ArrayList<>();
        for (int left = random.nextInt(2, MAX_COMBINED + 1); left > 0 && !choices.isEmpty(); left--) {
            Single single = choices.get(random.nextInt(choices.size()));
            ProgramAction action = single.action();
            faults.add(single.fault().withNth(Math.min(action.total(), action.nth() + random.nextInt(MAX_LATER))));
            choices.removeIf(other -> other.fault().kind() == single.fault().kind());
        }
        return faults;
    }

    /** Whether these faults are one of the singles, which cannot be made simpler. */
    public boolean hasSingle(List<Fault> faults) {
        return singles.stream().anyMatch(single -> faults.equals(List.of(single.fault())));
    }
}
