package dev.bourse.crashtest;

import static dev.bourse.crashtest.SandboxPool.await;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.truth.AccountRecorder;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.Evidence;
import dev.bourse.crashtest.verdict.ProgramLife;
import dev.bourse.crashtest.verdict.ProgramOutput;
import dev.bourse.crashtest.verdict.Referee;
import dev.bourse.crashtest.verdict.Referee.Stage;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.dialect.Dialects;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.market.HouseFaults;
import dev.bourse.sandbox.scenario.SandboxTrader;
import dev.bourse.sandbox.seal.ProgramNetwork;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** One run of a program as the first trader of a sandbox. It does what the referee says, on the caller's thread. */
final class TrialRun {
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    private static final int LOOKS_FOR_A_SCAN = 5;

    private final Sandbox sandbox;
    private final SandboxTrader trader;
    private final RunRules rules;
    private final Trial trial;
    private final Referee referee;
    private final Clock clock = Clock.SYSTEM;
    private final long beganNanos = clock.monotonicNanos();
    private final AccountRecorder recorder;
    private final OutputCollector output;
    private final List<Long> restarts = new ArrayList<>();
    private long looks;

    TrialRun(Sandbox sandbox, RunRules rules, Baseline baseline, Trial trial) {
        this.trial = trial;
        this.sandbox = sandbox;
        this.rules = rules;
        trader = sandbox.traders().getFirst();
        if (!trader.faults().equals(FaultScript.NONE)) {
            throw new IllegalArgumentException("the scenario must not have faults for " + trader.name()
                    + ", because they come from the seeds or from --faults");
        }
        referee = new Referee(rules, baseline, trial);
        recorder = new AccountRecorder(trader.account(), clock::micros, Dialects::orderIds);
        output = new OutputCollector(
                clock, Objects.requireNonNull(sandbox.environment().get("BOURSE_SECRET")));
    }

    TrialResult run(ProgramNetwork network, List<String> command) throws IOException, InterruptedException {
        await(sandbox.market().observe((_, buffer, offset, length) -> recorder.onOutput(buffer, offset, length)));
        await(sandbox.front().inject(trader.name(), new FaultScript(trial.faults())));
        try (RunFolder folder = RunFolder.open(network, command)) {
            ProcessBuilder builder = folder.program(command);
            builder.environment().putAll(sandbox.environment());
            // Otherwise Python would buffer the BELIEF lines, and lose them at SIGTERM.
            builder.environment().put("PYTHONUNBUFFERED", "1");
            ProgramFiles files = new ProgramFiles(folder, output);
            Life life = new Life(network, files);
            while (life.live(builder)) {
                fillOneSide(life.cause.join().percent());
                output.forgetBeliefs();
                restarts.add(clock.micros());
                life = new Life(network, files);
            }
            // Requests that were pending at a broker must take effect before the time of the evidence.
            Transcript last = await(sandbox.front().finalTranscript(trader.name()));
            Evidence evidence = evidence(Future.succeededFuture(last), files.keepsState());
            TrialResult result =
                    referee.verdict(elapsed(), evidence.masked(sandbox.front().keys()::mask), life.exitCode);
            return life.flood.map(result::flooded).orElse(result);
        }
    }

    /** The time from one start of the program to its end. */
    private final class Life {
        private final ProgramNetwork network;
        private final ProgramFiles files;
        private final Semaphore news = new Semaphore(0);
        private final CompletableFuture<Fault> cause = new CompletableFuture<>();
        private final CompletableFuture<Void> gone = new CompletableFuture<>();
        private OptionalInt exitCode = OptionalInt.empty();
        private Optional<String> flood = Optional.empty();

        Life(ProgramNetwork network, ProgramFiles files) {
            this.network = network;
            this.files = files;
        }

        /** Returns when all processes are gone, and whether a fault has ended them so that a new start is due. */
        boolean live(ProcessBuilder builder) throws IOException, InterruptedException {
            await(sandbox.front().control(trader.name(), Optional.of(this::endBy)));
            boolean again;
            try (TestedProcess program = new TestedProcess(builder, output)) {
                var _ = program.exit().thenRun(news::release);
                again = follow(program) != Stage.OVER && cause.isDone();
                if (again && cause.join().kind().is(FaultTrait.GRACEFUL_STOP)) {
                    program.noteChildren();
                    program.terminate();
                    awaitChildren(program);
                }
                exitCode = program.exit().getNow(OptionalInt.empty());
                if (!again) {
                    await(sandbox.market().pause());
                }
                program.kill();
                network.killAll();
                program.awaitChildren(rules.grace());
            } finally {
                network.killAll();
                gone.complete(null);
                // After this, the front has closed the program's connections, so no report counts as delivered.
                spare();
            }
            files.scan();
            return !floods() && again;
        }

        private CompletionStage<Void> endBy(Fault fault) {
            cause.complete(fault);
            news.release();
            return gone;
        }

        /** No fault ends the program after this, but one may just have done so. */
        private void spare() {
            await(sandbox.front().control(trader.name(), Optional.empty()));
        }

        /** Returns the stage in which the program has ended, has met a fault that ends it, or has run out of time. */
        private Stage follow(TestedProcess program) throws IOException, InterruptedException {
            Stage stage = Stage.STARTING;
            do {
                Stage next = referee.advance(elapsed(), evidence(sandbox.front().transcript(trader.name()), false));
                if (next != stage) {
                    program.noteChildren();
                    if (next == Stage.STOPPING) {
                        spare();
                    }
                    if (next == Stage.STOPPING && !cause.isDone()) {
                        program.terminate();
                    }
                    stage = next;
                }
            } while (stage != Stage.OVER && !news.tryAcquire(LOOK_EVERY.toMillis(), MILLISECONDS) && !floods());
            spare();
            if (stage == Stage.STOPPING && !cause.isDone()) {
                awaitChildren(program);
            }
            return stage;
        }

        private void awaitChildren(TestedProcess program) throws IOException, InterruptedException {
            Duration limit = elapsed().plus(rules.grace());
            boolean over = false;
            while (!over) {
                over = floods()
                        || program.awaitChildren(LOOK_EVERY)
                        || elapsed().compareTo(limit) >= 0;
            }
        }

        /** Looks at the program's files and logs. */
        private boolean floods() throws IOException {
            if (flood.isEmpty()) {
                if (looks++ % LOOKS_FOR_A_SCAN == 0) {
                    files.scan();
                }
                files.readLogs();
                flood = output.flood().or(files::flood);
            }
            return flood.isPresent();
        }
    }

    /** A price moves one way while the program is down, so only the side of its newest resting order trades. */
    private void fillOneSide(int percent) {
        List<TrueOrder> resting = await(sandbox.market().call(_ -> recorder.history())).orders().stream()
                .filter(order -> percent > 0 && order.own() && order.open() && order.type() == TrueType.LIMIT)
                .toList();
        HouseFaults market = new HouseFaults(sandbox.market());
        for (TrueOrder order : resting) {
            if (order.side().equals(resting.getLast().side())) {
                await(market.fill(new HouseFaults.Target(trader.account(), order.symbol(), order.id()), percent, 1));
            }
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(clock.monotonicNanos() - beganNanos);
    }

    private Evidence evidence(Future<Transcript> asked, boolean keepsFiles) {
        long now = clock.micros();
        ProgramOutput printed = output.output();
        Transcript transcript = await(asked);
        AccountHistory history = await(sandbox.market().call(_ -> recorder.history()));
        return new Evidence(now, history, transcript, printed, new ProgramLife(List.copyOf(restarts), keepsFiles));
    }
}
