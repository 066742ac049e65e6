package dev.bourse.crashtest;

import static dev.bourse.crashtest.SandboxPool.await;

import dev.bourse.crashtest.truth.AccountRecorder;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.Evidence;
import dev.bourse.crashtest.verdict.ProgramLife;
import dev.bourse.crashtest.verdict.ProgramOutput;
import dev.bourse.crashtest.verdict.Referee.Stage;
import dev.bourse.crashtest.verdict.Referee;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.dialect.Dialects;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.scenario.SandboxTrader;
import dev.bourse.sandbox.seal.ProgramNetwork;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** One run of a program as the first trader of a sandbox. It does what the referee says, on the caller's thread. */
final class TrialRun {
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);

    private final Sandbox sandbox;
    private final SandboxTrader trader;
    private final RunRules rules;
    private final Trial trial;
    private final Referee referee;
    private final Clock clock = Clock.SYSTEM;
    private final long beganNanos = clock.monotonicNanos();
    private final AccountRecorder recorder;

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
    }

    TrialResult run(ProgramNetwork network, List<String> command) throws IOException, InterruptedException {
        await(sandbox.market().observe((_, buffer, offset, length) -> recorder.onOutput(buffer, offset, length)));
        await(sandbox.front().inject(trader.name(), new FaultScript(trial.faults())));
        ProcessBuilder builder = network.program(command);
        builder.environment().putAll(sandbox.environment());
        // Otherwise Python would buffer the BELIEF lines, and lose them at SIGTERM.
        builder.environment().put("PYTHONUNBUFFERED", "1");
        try (TestedProcess program = new TestedProcess(builder, clock)) {
            if (follow(program) == Stage.STOPPING) {
                program.awaitChildren(rules.grace());
            }
            OptionalInt exitCode = program.exitCode();
            await(sandbox.market().pause());
            program.kill();
            network.killAll();
            program.awaitChildren(rules.grace());
            Evidence evidence = evidence(program, sandbox.front().finalTranscript(trader.name()));
            return referee.verdict(elapsed(), evidence.masked(sandbox.front().keys()::mask), exitCode);
        } finally {
            network.killAll();
        }
    }

    /** Returns the stage in which the program has ended or has run out of time. */
    private Stage follow(TestedProcess program) throws IOException, InterruptedException {
        Stage stage = Stage.STARTING;
        while (stage != Stage.OVER && !program.awaitExit(LOOK_EVERY)) {
            Stage next =
                    referee.advance(elapsed(), evidence(program, sandbox.front().transcript(trader.name())));
            if (next != stage) {
                program.noteChildren();
                if (next == Stage.STOPPING) {
                    program.terminate();
                }
                stage = next;
            }
        }
        return stage;
    }

    private Duration elapsed() {
        return Duration.ofNanos(clock.monotonicNanos() - beganNanos);
    }

    private Evidence evidence(TestedProcess program, Future<Transcript> asked) {
        long now = clock.micros();
        ProgramOutput output = program.output();
        Transcript transcript = await(asked);
        return new Evidence(now, await(sandbox.market().call(_ -> recorder.history())), transcript, output, new ProgramLife(List.of(), false));
    }
}
