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
 */
public record SeedResult(
        long seed,
        Duration took,
        boolean traded,
        List<Fault> planned,
        List<Fault> met,
        Optional<ShrunkFailure> failure,
        List<ShrunkFailure> suspicions) {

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
                found.stream().filter(each -> !each.finding().certain()).toList());
    }

    /** The summary of a run that is not repeated. */
    public static SeedResult of(TrialResult run) {
        return of(
                run,
                Stream.concat(run.findings().stream(), run.suspicions().stream())
                        .map(finding -> ShrunkFailure.unshrunk(run, finding))
                        .toList());
    }

    /** Why the seed proves nothing, if that is so. */
    public Optional<String> untested() {
        if (failure.isPresent() || (traded && (planned.isEmpty() || !met.isEmpty()))) {
            return Optional.empty();
        }
        return Optional.of(traded ? "the program met no fault" : "the program placed no order that was accepted");
    }

    public boolean passed() {
        return failure.isEmpty() && untested().isEmpty();
    }
}
