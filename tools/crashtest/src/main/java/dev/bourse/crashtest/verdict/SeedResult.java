package dev.bourse.crashtest.verdict;

import dev.bourse.sandbox.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The summary of a seed's run.
 *
 * @param traded whether the core has accepted an order of the program
 * @param planned the faults of the seed
 * @param met those that the program has run into
 */
public record SeedResult(
        long seed,
        Duration took,
        boolean traded,
        List<Fault> planned,
        List<Fault> met,
        Optional<ShrunkFailure> failure) {
    public static SeedResult of(TrialResult run, Optional<ShrunkFailure> failure) {
        return new SeedResult(
                run.trial().seed(),
                run.took(),
                run.evidence().traded(),
                run.trial().faults(),
                run.evidence().faultsMet(),
                failure);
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
