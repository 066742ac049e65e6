package dev.bourse.crashtest.verdict;

import dev.bourse.sandbox.fault.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A finding under the simplest conditions that still show it.
 *
 * @param run the run under these conditions
 * @param faultsAtFirst the number of faults that the seed had
 * @param elusive whether the attempts to reproduce it have failed
 */
public record ShrunkFailure(TrialResult run, CrashFinding finding, int faultsAtFirst, boolean elusive) {
    private static final int ATTEMPTS_TO_RECUR = 3;

    /** A finding as it was seen. */
    public static ShrunkFailure unshrunk(TrialResult run, CrashFinding finding) {
        return new ShrunkFailure(run, finding, run.trial().faults().size(), false);
    }

    /**
     * Takes faults away until each one that is left is needed, moves them to the earliest events, and confirms the
     * result. A finding that rests on a comparison becomes a suspicion, unless it recurs with the faults and not without.
     *
     * @param worthTrying whether simpler faults may fail, as far as earlier runs tell
     * @param runner runs the program once more
     */
    public static ShrunkFailure of(
            TrialResult failed,
            CrashFinding finding,
            Predicate<List<Fault>> worthTrying,
            Function<Trial, TrialResult> runner) {
        Attempts attempts = new Attempts(finding, runner);
        Set<List<Fault>> tried = new HashSet<>();
        TrialResult best = failed;
        for (Optional<TrialResult> next = Optional.of(failed); next.isPresent(); ) {
            best = next.get();
            next = attempts.shown(simpler(best.evidence().faultsMet())
                            .filter(worthTrying.and(tried::add))
                            .map(failed.trial()::with))
                    .findFirst();
        }
        return attempts.confirm(best, failed.trial().faults().size());
    }

    /** Each fault alone, then all but one, then each at an earlier event. Most failures need a single fault. */
    private static Stream<List<Fault>> simpler(List<Fault> met) {
        List<List<Fault>> scripts = new ArrayList<>();
        if (met.size() > 1) {
            met.forEach(fault -> scripts.add(List.of(fault)));
            met.forEach(fault -> scripts.add(List.of(fault.withNth(1))));
            for (Fault fault : met) {
                List<Fault> others = new ArrayList<>(met);
                others.remove(fault);
                scripts.add(others);
                // The fault may only have caused one more request, and so have advanced the count of the others.
                scripts.add(others.stream()
                        .map(other -> other.withNth(Math.max(1, other.nth() - 1)))
                        .toList());
            }
        }
        for (Fault fault : met) {
            IntStream.of(1, fault.nth() / 2, fault.nth() - 1)
                    .filter(nth -> nth >= 1 && nth < fault.nth())
                    .forEach(nth -> scripts.add(met.stream()
                            .map(each -> each.equals(fault) ? each.withNth(nth) : each)
                            .toList()));
        }
        return scripts.stream();
    }

    private record Attempts(CrashFinding finding, Function<Trial, TrialResult> runner) {
        Stream<TrialResult> shown(Stream<Trial> trials) {
            return trials.map(runner).filter(run -> run.finding(finding.rule()).isPresent());
        }

        /** A paused market is tried first, because chance has no part in what fails there. */
        ShrunkFailure confirm(TrialResult best, int faultsAtFirst) {
            Trial trial = best.trial().with(best.evidence().faultsMet());
            if (!trial.faults().isEmpty()) {
                Trial paused = new Trial(trial.seed(), trial.faults(), true);
                Optional<TrialResult> still = shown(Stream.of(paused)).findFirst();
                // A program that waits for a price would fail in a paused market for that reason alone.
                if (still.isPresent()
                        && (finding.kind().needsFault()
                                || !runner.apply(paused.with(List.of())).failed())) {
                    return result(still.get(), faultsAtFirst, false, true);
                }
                Optional<TrialResult> anyway = shown(Stream.of(trial.with(List.of()))
                                .filter(_ -> !finding.kind().needsFault()))
                        .findFirst();
                if (anyway.isPresent()) {
                    return result(anyway.get(), faultsAtFirst, false, false);
                }
            }
            int needed = finding.kind().isRelative() ? 2 : 1;
            List<TrialResult> again = shown(Collections.nCopies(ATTEMPTS_TO_RECUR, trial).stream())
                    .limit(needed)
                    .toList();
            boolean recurs = again.size() == needed;
            return result(recurs ? again.getLast() : best, faultsAtFirst, !recurs, recurs && !trial.faults().isEmpty());
        }

        private ShrunkFailure result(TrialResult run, int faultsAtFirst, boolean elusive, boolean ofFaults) {
            CrashFinding seen = run.finding(finding.rule()).orElseThrow();
            return new ShrunkFailure(run, seen.certainIf(ofFaults || !seen.kind().isRelative()), faultsAtFirst, elusive);
        }
    }

    /** Equal for findings that are very likely one mistake, because the same kinds of fault break the same rule. */
    public String signature() {
        return finding.rule()
                + run.evidence().faultsMet().stream()
                        .map(fault -> fault.kind().wireName() + " " + fault.on().wireName())
                        .sorted()
                        .toList();
    }

    /** The seed, the cause and the effect. */
    public String sentence() {
        String seed = "Seed " + run.trial().seed() + ": ";
        if (run.evidence().faultsMet().isEmpty()) {
            return seed + "without any fault, " + finding.phrase() + ".";
        }
        OrderAudit audit = new OrderAudit(run.evidence());
        boolean again = finding.kind() == CrashFinding.Kind.EXPECTATION && audit.placedAgain(finding.micros());
        return seed + String.join(", ", audit.causes())
                + (again
                        ? ", you placed the order again, and "
                                + finding.phrase().replaceFirst("^you ", "")
                        : ", and " + finding.phrase())
                + ".";
    }
}
