package dev.bourse.crashtest;

import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The crash test of one program. Its methods block.
 *
 * @param command the program and its arguments
 * @param jobs how many runs go side by side
 */
public record CrashTest(SandboxPool sandboxes, List<String> command, RunRules rules, int jobs) {
    /** Runs the program without faults, to learn how it normally behaves. */
    public TrialResult runWithoutFaults(Trial trial, Optional<Lifetime> lifetime) {
        return run(trial.with(List.of()), Baseline.unknown(lifetime));
    }

    /**
     * Runs trials and shrinks their failures, until {@code maxFailures} have failed.
     *
     * @param progress gets a line for each seed, in the order of the trials
     */
    public List<SeedResult> search(
            Stream<Trial> trials, Baseline baseline, int maxFailures, Consumer<String> progress) {
        AtomicInteger failures = new AtomicInteger();
        Gatherer<TrialResult, ?, SeedResult> untilEnough = Gatherer.ofSequential((_, run, results) -> {
            progress.accept(
                    run.failed()
                            ? "Seed " + run.trial().seed() + " failed. Looking for the fewest faults that show it."
                            : CrashReport.line(SeedResult.of(run, Optional.empty())));
            return results.push(conclude(run, baseline)) && (!run.failed() || failures.incrementAndGet() < maxFailures);
        });
        return runAll(trials, baseline).gather(untilEnough).toList();
    }

    /** The result of a run's seed. If the run has failed, shrinking the failure takes further runs. */
    public SeedResult conclude(TrialResult run, Baseline baseline) {
        return SeedResult.of(
                run,
                Optional.of(run)
                        .filter(TrialResult::failed)
                        .map(failed -> ShrunkFailure.of(failed, trial -> run(trial, baseline))));
    }

    /** Runs trials side by side. Those that the stream's reader no longer needs are interrupted. */
    public Stream<TrialResult> runAll(Stream<Trial> trials, Baseline baseline) {
        return trials.gather(Gatherers.mapConcurrent(jobs, trial -> run(trial, baseline)));
    }

    /** Runs the program once. */
    public TrialResult run(Trial trial, Baseline baseline) {
        return sandboxes.lend(trial, member -> run(member, trial, baseline));
    }

    /** Runs the program once in a fresh sandbox of the caller. */
    public TrialResult run(SandboxPool.Member member, Trial trial, Baseline baseline) {
        try {
            return new TrialRun(member.sandbox(), rules, baseline).run(member.network(), command, trial);
        } catch (IOException unstartable) {
            throw new UncheckedIOException(unstartable);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("seed " + trial.seed() + " was interrupted");
        }
    }
}
