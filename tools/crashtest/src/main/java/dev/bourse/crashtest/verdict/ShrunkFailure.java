package dev.bourse.crashtest.verdict;

import dev.bourse.sandbox.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A failure under the simplest conditions that still show it.
 *
 * @param run the run under these conditions
 * @param faultsAtFirst the number of faults that the seed had
 * @param elusive whether all attempts to reproduce it have failed
 */
public record ShrunkFailure(TrialResult run, CrashFinding finding, int faultsAtFirst, boolean elusive) {
    private static final int ATTEMPTS_TO_RECUR = 3;
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(2);

    /**
     * Takes faults away until each one that is left is needed, and then makes the rest depend less on timing.
     *
     * @param runner runs the program once more
     */
    public static ShrunkFailure of(TrialResult failed, Function<Trial, TrialResult> runner) {
        CrashFinding finding = failed.findings().getFirst();
        int faults = failed.trial().faults().size();
        Function<Trial, Optional<TrialResult>> shows = trial -> Optional.of(runner.apply(trial))
                .filter(run -> run.finding(finding.rule()).isPresent());
        Set<Trial> tried = new HashSet<>();
        Optional<TrialResult> best = Optional.empty();
        Optional<TrialResult> next = first(simpler(failed).filter(tried::add), shows)
                .or(() -> first(
                        Collections.nCopies(
                                ATTEMPTS_TO_RECUR,
                                failed.trial().with(failed.evidence().faultsMet()))
                                .stream(),
                        shows));
        while (next.isPresent()) {
            best = next;
            next = first(simpler(next.get()).filter(tried::add), shows);
        }
        TrialResult run = best.map(fewest ->
                        prolonged(fewest.trial(), finding).flatMap(shows).orElse(fewest))
                .map(fewest -> paused(fewest.trial(), finding, runner).orElse(fewest))
                .orElse(failed);
        return new ShrunkFailure(run, run.finding(finding.rule()).orElseThrow(), faults, best.isEmpty());
    }

    private static Optional<TrialResult> first(Stream<Trial> trials, Function<Trial, Optional<TrialResult>> shows) {
        return trials.map(shows).flatMap(Optional::stream).findFirst();
    }

    /**
     * Trials with no fault, then with each fault alone, then with all but one. Most failures need a single fault, so
     * this order saves runs.
     */
    private static Stream<Trial> simpler(TrialResult run) {
        List<Fault> met = run.evidence().faultsMet();
        List<List<Fault>> parts = new ArrayList<>();
        parts.add(List.of());
        met.forEach(fault -> parts.add(List.of(fault)));
        for (Fault fault : met) {
            List<Fault> others = new ArrayList<>(met);
            others.remove(fault);
            parts.add(others);
        }
        parts.add(met);
        return parts.stream()
                .filter(part -> part.size() < run.trial().faults().size())
                .map(run.trial()::with);
    }

    /**
     * Repeats the trial in a paused market. The result counts only if the program passes there without faults, because
     * one that waits for a price would fail for that reason alone.
     */
    private static Optional<TrialResult> paused(
            Trial trial, CrashFinding finding, Function<Trial, TrialResult> runner) {
        if (trial.paused() || trial.faults().isEmpty()) {
            return Optional.empty();
        }
        Trial paused = new Trial(trial.seed(), trial.faults(), true);
        return Optional.of(runner.apply(paused))
                .filter(run -> run.finding(finding.rule()).isPresent())
                .filter(_ -> !runner.apply(paused.with(List.of())).failed());
    }

    /**
     * Makes the faults last longer, because a program can miss an outage of 300 ms on a busy machine. It does not do so
     * for a hang, because a long outage could be mistaken for one.
     */
    private static Optional<Trial> prolonged(Trial trial, CrashFinding finding) {
        return Optional.of(trial.with(
                        trial.faults().stream().map(ShrunkFailure::prolonged).toList()))
                .filter(longer -> !longer.equals(trial) && finding.kind() != CrashFinding.Kind.HUNG);
    }

    private static Fault prolonged(Fault fault) {
        return fault.duration().isZero() || fault.duration().compareTo(LONG_ENOUGH) >= 0
                ? fault
                : new Fault(
                        fault.kind(),
                        fault.on(),
                        fault.nth(),
                        LONG_ENOUGH,
                        fault.percent(),
                        fault.pieces(),
                        fault.ending());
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
