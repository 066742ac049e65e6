package dev.bourse.crashtest;

import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.search.SearchPlan;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.ClockEvidence;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.Dialects;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The crash test of one program. Its methods block.
 *
 * @param command the program and its arguments
 * @param jobs how many runs go side by side
 * @param brokerage that of the broker whose client the program is known to be
 */
public record CrashTest(
        SandboxPool sandboxes, List<String> command, RunRules rules, int jobs, Optional<Dialect.Brokerage> brokerage) {
    /** The number of runs without faults. */
    private static final int BASELINES = 3;

    /** A comparison with the baselines that has raised this many false alarms is no longer worth a re-run. */
    private static final int MAX_FALSE_ALARMS = 2;

    /** How many seeds each job may finish while an earlier seed is still running. */
    private static final int LOOKAHEAD = 8;

    /** The test of a program of which nothing is known yet. */
    public CrashTest(SandboxPool sandboxes, List<String> command, RunRules rules, int jobs) {
        this(sandboxes, command, rules, jobs, Optional.empty());
    }

    /** The same test with the broker that a run has used, so that faults find its market and its account. */
    public CrashTest after(TrialResult rehearsal) {
        return new CrashTest(
                sandboxes, command, rules, jobs, rehearsal.evidence().broker().flatMap(Dialects::brokerage));
    }
    /** Runs the program without faults, to learn how it normally behaves. */
    public TrialResult runWithoutFaults(Trial trial, Optional<Lifetime> lifetime) {
        return run(trial.with(List.of()), Baseline.unknown(lifetime));
    }

    /**
     * Runs the program in further markets, and with its resting orders filled. All seeds reuse these baselines.
     *
     * @param first its first run without faults
     * @return a run without faults whose baseline covers all of them, or else one that has failed
     */
    public TrialResult completeBaseline(TrialResult first, Optional<Lifetime> lifetime) {
        if (first.failed() || !first.evidence().traded()) {
            return first;
        }
        Trial trial = first.trial();
        Stream<Trial> markets = LongStream.range(1, BASELINES)
                .mapToObj(offset -> new Trial(trial.seed() + offset, List.of(), trial.paused()));
        Stream<Trial> fills = SearchPlan.of(first, rules).singles().stream()
                .map(SearchPlan.Single::fault)
                .filter(fault -> fault.kind().is(FaultTrait.BASELINE))
                .map(fault -> trial.with(List.of(fault)));
        List<TrialResult> runs = Stream.concat(
                        Stream.of(first), runAll(Stream.concat(markets, fills), Baseline.unknown(lifetime)))
                .toList();
        return runs.stream()
                .filter(run -> run.failed() && run.trial().faults().isEmpty())
                .findFirst()
                .orElseGet(() -> merge(runs));
    }

    /** The run that shows the most kinds of action leads, because the search is planned from it. */
    private TrialResult merge(List<TrialResult> runs) {
        TrialResult richest = Collections.max(
                runs.stream().filter(run -> run.trial().faults().isEmpty()).toList(),
                Comparator.comparingInt(run -> SearchPlan.of(run, rules).size()));
        TrialResult all = richest;
        for (TrialResult run : runs) {
            all = run.trial().equals(richest.trial()) ? all : all.alsoCovering(run);
        }
        return all;
    }

    /**
     * Runs trials and shrinks their failures, until {@code maxFailures} have failed or the pool is cancelled.
     *
     * @param progress gets a line for each seed, in the order of the trials
     */
    public List<SeedResult> search(
            Stream<Trial> trials, SearchPlan plan, Baseline baseline, int maxFailures, Consumer<String> progress) {
        return search(trials, plan, baseline, maxFailures, progress, () -> {});
    }

    /** The same search, which also calls {@code onSeed} after each seed. */
    public List<SeedResult> search(
            Stream<Trial> trials,
            SearchPlan plan,
            Baseline baseline,
            int maxFailures,
            Consumer<String> progress,
            Runnable onSeed) {
        AtomicInteger failures = new AtomicInteger();
        Search search = new Search(plan, baseline, progress);
        List<SeedResult> results = new ArrayList<>();
        // Complete runs that wait for a slower one before them, or for their confirmation.
        Queue<TrialResult> finished = new ConcurrentLinkedQueue<>();
        Consumer<SeedResult> keep = result -> {
            results.add(result);
            onSeed.run();
            progress.accept(CrashReport.line(result));
        };

        Gatherer<TrialResult, ?, SeedResult> untilEnough = Gatherer.ofSequential((_, run, next) -> {
            SeedResult result = search.conclude(run);
            finished.remove(run);
            return next.push(result) && (result.failure().isEmpty() || failures.incrementAndGet() < maxFailures);
        });
        try {
            runAhead(trials, baseline, finished::add).gather(untilEnough).forEachOrdered(keep);
        } catch (CancellationException stopped) {
            finished.stream()
                    .map(SeedResult::withoutConfirmation)
                    .sorted(Comparator.comparingLong(SeedResult::seed))
                    .forEach(keep);
        }
        return results;
    }

    /** Like {@link #runAll}, but a slow run does not leave the other jobs idle. One job never overlaps a re-run. */
    private Stream<TrialResult> runAhead(Stream<Trial> trials, Baseline baseline, Consumer<TrialResult> onFinish) {
        Semaphore idleJobs = new Semaphore(jobs);
        return trials.peek(_ -> idleJobs.acquireUninterruptibly())
                .gather(Gatherers.mapConcurrent(jobs == 1 ? 1 : LOOKAHEAD * jobs, trial -> {
                    try {
                        TrialResult run = run(trial, baseline);
                        onFinish.accept(run);
                        return run;
                    } finally {
                        idleJobs.release();
                    }
                }));
    }

    /** Remembers what the seeds so far have shown, so that no run is spent on showing it again. */
    private final class Search {
        private final SearchPlan plan;
        private final Baseline baseline;
        private final Consumer<String> progress;
        private final Set<List<Fault>> passed = new HashSet<>();
        private final Set<String> confirmed = new HashSet<>();
        private final Set<String> suspected = new HashSet<>();
        private final List<CrashFinding.Kind> falseAlarms = new ArrayList<>();

        Search(SearchPlan plan, Baseline baseline, Consumer<String> progress) {
            this.plan = plan;
            this.baseline = baseline;
            this.progress = progress;
        }

        SeedResult conclude(TrialResult judged) {
            TrialResult run = judged.doubting(kind -> Collections.frequency(falseAlarms, kind) >= MAX_FALSE_ALARMS);
            SeedResult seen = SeedResult.of(run);
            if (seen.failure()
                    .filter(failure -> confirmed.contains(failure.signature()))
                    .isPresent()) {
                return SeedResult.of(run, seen.failure().stream().toList());
            }
            if (run.failed()) {
                progress.accept(
                        "Seed " + seen.seed() + " found a possible bug. Reproducing it with the fewest faults.");
            } else {
                passed.add(run.trial().faults());
            }
            boolean simplest = plan.hasSingle(run.trial().faults());
            // A suspicion is kept once, since it holds all the evidence of its run.
            List<ShrunkFailure> found = confirm(run, baseline, faults -> !simplest && !passed.contains(faults)).stream()
                    .filter(each -> each.finding().certain()
                            || suspected.add(each.finding().rule()))
                    .toList();
            SeedResult result = SeedResult.of(run, found);
            result.failure().ifPresent(failure -> confirmed.add(failure.signature()));
            if (result.failure().isEmpty()) {
                run.findings().forEach(finding -> falseAlarms.add(finding.kind()));
            }
            return result;
        }
    }

    /** The first finding of a run that further runs confirm, with those before it and the suspicions. */
    public List<ShrunkFailure> confirm(TrialResult run, Baseline baseline, Predicate<List<Fault>> worthTrying) {
        // Attempts side by side may turn out to be needless, which pays only if each one takes long.
        Function<Stream<Trial>, Stream<TrialResult>> runner = trials ->
                baseline.is(Lifetime.ENDLESS) ? runAll(trials, baseline) : trials.map(trial -> run(trial, baseline));
        List<ShrunkFailure> found = new ArrayList<>();
        for (CrashFinding finding : run.findings()) {
            if (found.stream().noneMatch(each -> each.finding().certain())) {
                found.add(ShrunkFailure.of(run, finding, worthTrying, runner));
            }
        }
        run.suspicions().forEach(suspicion -> found.add(ShrunkFailure.unshrunk(run, suspicion)));
        return found;
    }

    /** Runs trials side by side. Those that the stream's reader no longer needs are interrupted. */
    public Stream<TrialResult> runAll(Stream<Trial> trials, Baseline baseline) {
        return trials.gather(Gatherers.mapConcurrent(jobs, trial -> run(trial, baseline)));
    }

    /** Runs the program once, or again after a false start. */
    public TrialResult run(Trial trial, Baseline baseline) {
        return sandboxes.lend(trial, member -> {
            TrialResult run = run(member, trial, baseline);
            return run.isFalseStart() ? run(member, trial, baseline) : run;
        });
    }

    /** Runs the program once in a sandbox of the caller, which is reset first. */
    public TrialResult run(SandboxPool.Member member, Trial trial, Baseline baseline) {
        reset(member.sandbox(), trial);
        return run(member, trial, baseline, Optional.of(Duration.ZERO).filter(_ -> sharesClock(trial)));
    }

    /** Runs the program with a clock that is not the machine's, and passes on the timestamps that it signs. */
    TrialResult probe(Trial trial, Baseline baseline, LongConsumer signed) {
        return sandboxes.lend(trial, member -> {
            reset(member.sandbox(), trial);
            member.sandbox().clock().onSigned(signed);
            return run(member, trial, baseline, Optional.of(rules.isFast() ? Duration.ZERO : ClockEvidence.LEAD));
        });
    }

    /** A run that can do without libfaketime does so. */
    private boolean sharesClock(Trial trial) {
        return rules.isFast() || trial.movesClock();
    }

    private void reset(Sandbox sandbox, Trial trial) {
        SandboxPool.await(
                sharesClock(trial)
                        ? sandbox.resetWithSharedClock(
                                trial.seed(), rules.clockSpeed().orElse(1), trial.faults(), brokerage.isPresent())
                        : sandbox.reset(trial.seed()));
        // Whether a program's next request beats the default delay would depend on the machine's speed.
        sandbox.market().routeImmediately();
        OptionalInt account = OptionalInt.of(sandbox.traders().getFirst().account());
        brokerage.ifPresent(known -> SandboxPool.await(sandbox.market().welcome(known, account)));
    }

    /** @param lead how far the program's clock is ahead of the sandbox's, empty if it has the machine's */
    private TrialResult run(SandboxPool.Member member, Trial trial, Baseline baseline, Optional<Duration> lead) {
        try (ProgramClock clock =
                lead.isEmpty() ? null : new ProgramClock(member.sandbox().clock(), lead.get())) {
            List<String> launcher = clock == null ? List.of() : clock.launcher(trial.movesClock());
            TrialResult result = new TrialRun(member.sandbox(), rules, baseline, trial)
                    .run(
                            member.network(),
                            Stream.concat(launcher.stream(), command.stream()).toList());
            if (result.failed()) {
                sandboxes.awaitPendingSignal();
            }
            return result;
        } catch (IOException unstartable) {
            throw new UncheckedIOException(unstartable);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("seed " + trial.seed() + " was interrupted");
        }
    }
}
