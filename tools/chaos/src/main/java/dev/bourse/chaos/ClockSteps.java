package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The scenario {@code clock-steps}: the clocks of three nodes jump while orders flow. No node may exit. The exchange's
 * time must keep advancing, and may jump only after an operator has confirmed it. One thread.
 */
final class ClockSteps {
    private static final List<Integer> ALL =
            IntStream.range(0, ExchangeRun.NODES).boxed().toList();
    private static final Duration SMALL = Duration.ofSeconds(30);
    private static final Duration LARGE = Duration.ofDays(3);
    private static final Duration NIGHT = Duration.ofHours(8);
    private static final long SLEEP_MILLIS = 12_000;

    /**
     * Tolerance of the time checks. The exchange's time may drift a few seconds towards a small clock step, and its
     * newest output may be a few seconds old.
     */
    private static final long MARGIN_SECONDS = 20;

    /** libfaketime has one lock for all readings of a clock, so on a busy machine whole nodes stall. */
    private static final Map<String, String> SETTINGS =
            Map.of("exchange.heartbeat-timeout", "2s", "exchange.election-timeout", "1s");

    private final ExchangeRun run;
    private final FakeClocks clocks;

    /** How far the exchange's time is expected to be ahead of the real time. */
    private Duration expected = Duration.ZERO;

    private ClockSteps(ExchangeRun run) {
        this.run = run;
        clocks = (FakeClocks) run.environment();
    }

    static ExchangeScenario scenario() {
        return new ExchangeScenario("clock-steps", FakeClocks::impossible, FakeClocks::new, SETTINGS, run -> {
            ClockSteps steps = new ClockSteps(run);
            steps.stepLeader();
            steps.failOverToWrongClocks();
            steps.sleep();
            steps.confirmWrongTime();
        });
    }

    private void stepLeader() {
        List<Integer> leader = List.of(run.leader());
        for (Duration offset : List.of(SMALL, SMALL.negated(), LARGE, LARGE.negated(), Duration.ZERO)) {
            step("a step of the leader's clock", leader, offset);
        }
    }

    private void failOverToWrongClocks() {
        int leader = run.leader();
        step("a step of the followers' clocks", run.followers(), LARGE);
        run.injectFault("SIGKILL of the only node with the right time", () -> run.kill(leader));
        checkTime("after the failover");
        set(List.of(leader), LARGE);
        run.start(leader);
        GroupProcess refused = run.process(leader);
        run.await(
                "a start with a clock that is three days ahead is refused",
                () -> refused.ended().isDone()
                        && refused.process().exitValue() == 1
                        && String.join(" ", refused.lastLines()).contains("--exchange.confirm-clock="));
        set(ALL, Duration.ZERO);
        run.restart(leader);
    }

    private void sleep() {
        expected = NIGHT;
        run.injectOutage("all nodes sleep for a night", () -> {
            ALL.forEach(node -> run.signal(node, "STOP"));
            set(ALL, NIGHT);
            run.sleep(SLEEP_MILLIS);
            ALL.forEach(node -> run.signal(node, "CONT"));
        });
        checkTime("after the sleep");
    }

    private void confirmWrongTime() {
        expected = LARGE;
        Instant wrong = Instant.ofEpochMilli(Clock.SYSTEM.millis()).plus(LARGE);
        restartAll("a restart with a confirmed clock", LARGE, Set.of("--exchange.confirm-clock=" + wrong));
        restartAll("a restart with a clock behind the log", Duration.ZERO, Set.of());
        run.await("the leader reports the clock", () -> run.metric(run.leader(), "bourse_exchange_clock_refused") == 1);
    }

    private void restartAll(String what, Duration offset, Set<String> arguments) {
        run.injectOutage(what, () -> {
            ALL.forEach(run::kill);
            set(ALL, offset);
            ALL.forEach(node -> run.start(node, arguments.toArray(String[]::new)));
            ALL.forEach(run::awaitReady);
        });
        // The time continues from the log, so it is behind by the duration of the restart.
        if (offset.compareTo(expected) < 0) {
            long lost = expected.toSeconds() - offsetSeconds();
            expected = expected.minusSeconds(
                    Math.clamp(lost, 0, Duration.ofMinutes(5).toSeconds()));
        }
        checkTime("after " + what);
    }

    private void step(String what, List<Integer> nodes, Duration offset) {
        run.injectFault(what, () -> {
            set(nodes, offset);
            for (int node : nodes) {
                run.await(
                        "node " + node + " reports a skew of " + offset.toSeconds() + " s",
                        () -> Math.abs(run.metric(node, "bourse_exchange_clock_skew_seconds") - offset.toSeconds())
                                < MARGIN_SECONDS);
            }
        });
        checkTime("after " + what + " to " + offset.toSeconds() + " s");
        ALL.forEach(run::awaitReady);
    }

    private void set(List<Integer> nodes, Duration offset) {
        nodes.forEach(node -> clocks.set(ExchangeRun.name(node), offset));
    }

    private void checkTime(String when) {
        long before = run.time();
        run.await("the exchange's time goes on " + when, () -> run.time() > before + 500_000);
        run.await(
                "the exchange's time is " + expected.toSeconds() + " s ahead " + when,
                () -> Math.abs(offsetSeconds() - expected.toSeconds()) < MARGIN_SECONDS);
    }

    private long offsetSeconds() {
        return (run.time() - Clock.SYSTEM.micros()) / 1_000_000;
    }
}
