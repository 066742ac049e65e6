package dev.bourse.crashtest;

import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.ClockEvidence;
import dev.bourse.crashtest.verdict.ClockEvidence.Trouble;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.fault.FaultKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The run without faults, which also shows whether the program can have the market's clock.
 *
 * @param test the test with the clock that the program can have
 * @param rehearsal a run without faults with that clock
 * @param objection why the program keeps the wall clock
 */
public record ClockCheck(CrashTest test, TrialResult rehearsal, Optional<String> objection) {
    /** Runs the program once, and again on the wall clock if that run is of no use or in doubt. Blocks. */
    public static ClockCheck run(CrashTest test, double speed, Trial trial, Optional<Lifetime> lifetime) {
        if (speed < 1 || ProgramClock.library().isEmpty()) {
            String reason = speed < 1 ? "the market is slower than the bot's clock" : ProgramClock.MISSING;
            return refused(test, test.runWithoutFaults(trial, lifetime), reason);
        }
        CrashTest probing = following(test, trial, speed);
        Probe probe = Probe.of(probing, trial, lifetime);
        if (probe.evidence().isInconclusive() && !probe.run().failed()) {
            // The sandbox is slow to handle its very first request.
            probe = Probe.of(probing, trial, lifetime);
        }
        TrialResult run = probe.run();
        CrashTest following = following(test.after(run), trial, speed);
        // A broker's clients sign nothing. But no request of theirs is refused for its time, and they ask for the
        // clock.
        Optional<String> objection = probe.evidence()
                .objection(speed)
                .filter(_ -> following.brokerage().isEmpty());
        Trouble trouble = Trouble.of(run, following.rules());
        if (trouble == Trouble.NONE && objection.isEmpty()) {
            return new ClockCheck(following, run, objection);
        }
        if (trouble == Trouble.NONE && speed == 1) {
            return refused(test, run, objection.orElseThrow());
        }
        TrialResult plain = test.runWithoutFaults(trial, lifetime);
        if (objection.isEmpty() && Trouble.of(plain, following.rules()) == trouble) {
            return new ClockCheck(following, run, objection);
        }
        String ofTrouble = trouble == Trouble.SILENT
                ? "the bot stopped sending requests on the market clock, so its timers do not follow that clock"
                : "on the market clock, "
                        + run.findings().stream()
                                .map(CrashFinding::phrase)
                                .findFirst()
                                .orElse("the bot did not connect");
        return refused(test, plain, objection.orElse(ofTrouble));
    }

    /** A run on a shifted clock, and what its signatures have shown. */
    private record Probe(TrialResult run, ClockEvidence evidence) {
        static Probe of(CrashTest test, Trial trial, Optional<Lifetime> lifetime) {
            AtomicReference<ClockEvidence> seen = new AtomicReference<>(ClockEvidence.NONE);
            TrialResult run = test.probe(
                    trial,
                    Baseline.unknown(lifetime),
                    millis -> seen.updateAndGet(
                            before -> before.with(new ClockEvidence.Signed(millis, Clock.SYSTEM.millis()))));
            return new Probe(run, Objects.requireNonNull(seen.get()));
        }
    }

    private static CrashTest following(CrashTest test, Trial trial, double speed) {
        boolean ofBroker = test.brokerage().isPresent();
        return withClock(
                test,
                OptionalDouble.of(speed),
                kind -> test.sandboxes().lend(trial, member -> member.sandbox().timeObstacle(kind, ofBroker)));
    }

    private static ClockCheck refused(CrashTest test, TrialResult rehearsal, String reason) {
        return new ClockCheck(
                withClock(test.after(rehearsal), OptionalDouble.empty(), _ -> Optional.of(reason)),
                rehearsal,
                Optional.of(reason));
    }

    private static CrashTest withClock(
            CrashTest test, OptionalDouble speed, Function<FaultKind, Optional<String>> obstacle) {
        Map<FaultKind, String> obstacles = new HashMap<>();
        FaultKind.all().stream()
                .filter(FaultKind::movesClock)
                .forEach(kind -> obstacle.apply(kind).ifPresent(reason -> obstacles.put(kind, reason)));
        return new CrashTest(
                test.sandboxes(),
                test.command(),
                test.rules().withClock(speed, obstacles),
                test.jobs(),
                test.brokerage());
    }
}
