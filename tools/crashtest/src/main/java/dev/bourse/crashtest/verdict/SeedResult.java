package dev.bourse.crashtest.verdict;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The summary of a seed's run.
 *
 * @param traded whether the core has accepted an order of the program, or a fault has given it a reason to place none
 * @param planned the faults of the seed
 * @param met those that the program has run into
 * @param suspicions findings that do not fail it
 * @param unconfirmed whether the search has stopped before it could tell if one of the suspicions is a failure
 */
public record SeedResult(
        long seed,
        Duration took,
        boolean traded,
        List<Fault> planned,
        List<Fault> met,
        Optional<ShrunkFailure> failure,
        List<ShrunkFailure> suspicions,
        boolean unconfirmed) {

    /** The summary with these findings, of which one at most is certain. */
    public static SeedResult of(TrialResult run, List<ShrunkFailure> found) {
        return new SeedResult(
                run.trial().seed(),
                run.took(),
                run.evidence().traded()
                        || run.evidence().met(FaultTrait.ON_HOLDINGS)
                        || run.evidence().met(FaultTrait.REJECTS_LATE),
                run.trial().faults(),
                run.evidence().faultsMet(),
                found.stream().filter(each -> each.finding().certain()).findFirst(),
                found.stream().filter(each -> !each.finding().certain()).toList(),
                false);
    }

    /** The summary of a run that is not repeated. */
    public static SeedResult of(TrialResult run) {
        return of(
                run,
                Stream.concat(run.findings().stream(), run.suspicions().stream())
                        .map(finding -> ShrunkFailure.unshrunk(run, finding))
                        .toList());
    }

    /** The summary of a run that there is no time to repeat. Only a finding that needs no comparison fails it. */
    public static SeedResult withoutConfirmation(TrialResult run) {
        SeedResult seen = of(
                run,
                Stream.concat(
                                run.findings().stream()
                                        .map(finding -> finding.certainIf(
                                                !finding.kind().isRelative())),
                                run.suspicions().stream())
                        .map(finding -> ShrunkFailure.unshrunk(run, finding))
                        .toList());
        return new SeedResult(
                seen.seed,
                seen.took,
                seen.traded,
                seen.planned,
                seen.met,
                seen.failure,
                seen.suspicions,
                run.failed() && seen.failure.isEmpty());
    }

    /** Why the seed proves nothing, if that is so. */
    public Optional<String> untested() {
        if (unconfirmed) {
            return Optional.of("its finding has not been confirmed");
        }
        if (failure.isPresent()
                || (traded
                        && (met.containsAll(planned)
                                || met.stream().anyMatch(fault -> !fault.kind().is(FaultTrait.BASELINE))))) {
            return Optional.empty();
        }
        return Optional.of(traded ? "no fault was triggered" : "the bot had no order accepted");
    }

    public boolean passed() {
        return failure.isEmpty() && untested().isEmpty();
    }
}
