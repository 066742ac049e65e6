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
     * result. A finding that rests on a comparison becomes a suspicion, unless it recurs with the faults and not
     * without.
     *
     * @param worthTrying whether simpler faults may fail, as far as earlier runs tell
     * @param runner runs trials in their order, as far as its results are read
     */
    public static ShrunkFailure of(
            TrialResult failed,
            CrashFinding finding,
            Predicate<List<Fault>> worthTrying,
            Function<Stream<Trial>, Stream<TrialResult>> runner) {
        Attempts attempts = new Attempts(finding, runner);
        Set<List<Fault>> tried = new HashSet<>();
        TrialResult best = failed;
        for (Optional<TrialResult> next = Optional.of(failed); next.isPresent(); ) {
            best = next.get();
            next = attempts.shown(simpler(best.evidence().faultsMet())
                            .filter(worthTrying.and(tried::add))
                            .map(failed.trial()::with))
                    .filter(run ->
                            run.finding(finding.rule()).orElseThrow().side().equals(finding.side()))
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

    private record Attempts(CrashFinding finding, Function<Stream<Trial>, Stream<TrialResult>> runner) {
        Stream<TrialResult> shown(Stream<Trial> trials) {
            return runner.apply(trials)
                    .filter(run -> run.finding(finding.rule()).isPresent());
        }

        ShrunkFailure confirm(TrialResult best, int faultsAtFirst) {
            Trial trial = best.trial().with(best.evidence().faultsMet());
            // Chance has no part in what fails in a paused market. But most endless programs wait for it to move.
            return Optional.of(new Trial(trial.seed(), trial.faults(), true))
                    .filter(paused ->
                            !paused.faults().isEmpty() && !best.baseline().is(Lifetime.ENDLESS))
                    .flatMap(this::inPausedMarket)
                    .map(run -> result(run, faultsAtFirst, false, true))
                    .orElseGet(() -> repeat(trial, best, faultsAtFirst));
        }

        /** A program that waits for a price would fail there for that reason alone. */
        private Optional<TrialResult> inPausedMarket(Trial paused) {
            return shown(Stream.of(paused))
                    .findFirst()
                    .filter(_ -> runner.apply(control(paused)).noneMatch(TrialResult::failed));
        }

        private ShrunkFailure repeat(Trial trial, TrialResult best, int faultsAtFirst) {
            int needed = finding.kind().isRelative() ? 2 : 1;
            List<TrialResult> again =
                    new ArrayList<>(shown(Stream.concat(control(trial), Collections.nCopies(needed, trial).stream()))
                            .toList());
            if (!again.isEmpty() && again.getFirst().trial().faults().isEmpty()) {
                return result(again.getFirst(), faultsAtFirst, false, false);
            }
            if (again.size() < needed) {
                shown(Collections.nCopies(ATTEMPTS_TO_RECUR - needed, trial).stream())
                        .findFirst()
                        .ifPresent(again::add);
            }
            boolean recurs = again.size() >= needed;
            return result(
                    recurs ? again.getLast() : best,
                    faultsAtFirst,
                    !recurs,
                    recurs && !trial.faults().isEmpty());
        }

        /** The same market without the faults, unless that cannot break the rule. */
        private Stream<Trial> control(Trial trial) {
            return trial.faults().isEmpty() || finding.kind().needsFault()
                    ? Stream.empty()
                    : Stream.of(trial.with(List.of()));
        }

        private ShrunkFailure result(TrialResult run, int faultsAtFirst, boolean elusive, boolean ofFaults) {
            CrashFinding seen = run.finding(finding.rule()).orElseThrow();
            return new ShrunkFailure(
                    run, seen.certainIf(ofFaults || !seen.kind().isRelative()), faultsAtFirst, elusive);
        }
    }

    /** Equal for findings that are very likely one mistake, because the same kinds of fault break the same rule. */
    public String signature() {
        return finding.rule()
                + finding.side()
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
