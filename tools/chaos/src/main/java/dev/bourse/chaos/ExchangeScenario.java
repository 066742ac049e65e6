package dev.bourse.chaos;

import dev.bourse.exchange.archive.IncompleteSnapshots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A fault scenario for three nodes of the exchange under load.
 *
 * @param name name on the command line
 * @param obstacle why the scenario cannot run on this machine, empty if it can
 * @param environments creates the machines of a run
 * @param settings settings of the nodes. If there are any, the nodes also share an archive
 * @param script injects the faults
 */
record ExchangeScenario(
        String name,
        Supplier<Optional<String>> obstacle,
        Supplier<TestEnvironment> environments,
        Map<String, String> settings,
        Consumer<ExchangeRun> script) {

    private static final String SNAPSHOTS = "bourse_exchange_snapshots ";
    private static final long PAUSE_MILLIS = 2_000;
    private static final long DEAD_MILLIS = 1_000;
    private static final long FROZEN_MILLIS = 3_000;
    /** Longer than the timeouts that Aeron has by default between the parts of a node. */
    private static final long LONG_FROZEN_MILLIS = 15_000;

    private static final long DISCONNECTED_MILLIS = 5_000;

    ExchangeScenario(String name, boolean disconnects, Consumer<ExchangeRun> script) {
        this(name, disconnects, Map.of(), script);
    }

    /** @param disconnects whether the scenario disconnects nodes from the network */
    ExchangeScenario(String name, boolean disconnects, Map<String, String> settings, Consumer<ExchangeRun> script) {
        this(
                name,
                () -> !disconnects || ThreeMachines.possible()
                        ? Optional.empty()
                        : Optional.of("only root can create network namespaces"),
                () -> disconnects ? new ThreeMachines() : TestEnvironment.PLAIN,
                settings,
                script);
    }

    /** All scenarios. */
    static List<ExchangeScenario> all() {
        return Stream.concat(ofProcesses().stream(), RepairScenarios.all().stream())
                .toList();
    }

    private static List<ExchangeScenario> ofProcesses() {
        return List.of(
                new ExchangeScenario(
                        "exchange-kill-leader",
                        false,
                        run -> killLeader(run, run.size().choose(6, 2))),
                new ExchangeScenario("exchange-freeze-leader", false, ExchangeScenario::freezeLeader),
                new ExchangeScenario("exchange-cut-leader", true, ExchangeScenario::disconnectLeader),
                LostAnswers.scenario(),
                ClockSteps.scenario(),
                new ExchangeScenario("exchange-followers", false, ExchangeScenario::followers),
                new ExchangeScenario("exchange-kill-snapshot", false, ExchangeScenario::killDuringSnapshots),
                new ExchangeScenario("exchange-kill-all", false, ExchangeScenario::killAll));
    }

    /** Kills the leader during a snapshot and freezes its successor. Short enough for a test. */
    static ExchangeScenario brief() {
        return new ExchangeScenario("exchange-brief", false, run -> {
            killLeader(run, 1);
            freeze(run, FROZEN_MILLIS);
        });
    }

    /** Runs the scenario with three new nodes. */
    ExchangeResult run(RunContext context) {
        try (TestEnvironment environment = environments.get();
                ExchangeRun run = new ExchangeRun(context, environment, settings)) {
            script.accept(run);
            return run.result(CoreBuild.THIS.core());
        }
    }

    private static void killLeader(ExchangeRun run, int times) {
        for (int i = 0; i < times; i++) {
            run.sleep(PAUSE_MILLIS);
            if (i % 2 == 0) {
                run.snapshot();
            }
            int leader = run.leader();
            run.injectFault("SIGKILL of the leader", () -> run.kill(leader));
            run.sleep(DEAD_MILLIS);
            run.restart(leader);
        }
    }

    private static void freezeLeader(ExchangeRun run) {
        if (!run.size().isShort()) {
            freeze(run, FROZEN_MILLIS);
        }
        run.snapshot();
        freeze(run, FROZEN_MILLIS);
        freeze(run, LONG_FROZEN_MILLIS);
    }

    private static void freeze(ExchangeRun run, long millis) {
        run.sleep(PAUSE_MILLIS);
        int leader = run.leader();
        run.injectFault("SIGSTOP of the leader", () -> {
            run.signal(leader, "STOP");
            run.sleep(millis);
            run.awaitAnswers("SIGSTOP of the leader");
            run.signal(leader, "CONT");
        });
        run.awaitReady(leader);
    }

    private static void disconnectLeader(ExchangeRun run) {
        if (run.environment() instanceof ThreeMachines machines) {
            for (int i = 0; i < run.size().choose(3, 1); i++) {
                run.sleep(PAUSE_MILLIS);
                run.snapshot();
                int leader = run.leader();
                run.injectFault("leader disconnected", () -> {
                    machines.disconnect(leader);
                    run.sleep(DISCONNECTED_MILLIS);
                });
                run.injectFault("leader reconnected", () -> machines.reconnect(leader));
                run.restartIfEnded(leader);
            }
        }
    }

    private static void followers(ExchangeRun run) {
        for (int node : run.followers().subList(0, run.size().choose(2, 1))) {
            run.sleep(PAUSE_MILLIS);
            run.injectFault("SIGKILL of a follower", () -> run.kill(node));
            run.snapshot();
            run.restart(node);
        }
        for (int node = 0; node < ExchangeRun.NODES; node++) {
            int each = node;
            run.sleep(PAUSE_MILLIS);
            String role = run.leader() == each ? "the leader" : "a follower";
            run.injectFault("SIGTERM of " + role, () -> run.terminate(each));
            run.restart(each);
        }
    }

    /** Each kill finds an incomplete snapshot on the leader. */
    private static void killDuringSnapshots(ExchangeRun run) {
        for (int i = 0; i < run.size().choose(3, 1); i++) {
            int leader = run.leader();
            run.injectFault("SIGKILL of the leader during a snapshot", () -> killDuringSnapshot(run, leader));
            run.restart(leader);
            awaitSnapshot(run, leader);
            int successor = run.leader();
            run.injectOutage("SIGKILL of all nodes during a snapshot", () -> {
                killDuringSnapshot(run, successor);
                IntStream.range(0, ExchangeRun.NODES)
                        .filter(node -> node != successor)
                        .forEach(run::kill);
                run.startAll();
            });
            awaitSnapshot(run, successor);
        }
    }

    /** Freezes the node first, so that the snapshot cannot complete between the check and the kill. */
    private static void killDuringSnapshot(ExchangeRun run, int node) {
        AtomicLong requestedAt = new AtomicLong(-1);
        run.await("node " + node + " has an incomplete snapshot", () -> {
            if (!hasIncompleteSnapshot(run, node)) {
                long taken = run.metric(node, SNAPSHOTS);
                if (requestedAt.getAndSet(taken) != taken) {
                    run.snapshot();
                }
                return false;
            }
            run.signal(node, "STOP");
            boolean caught = hasIncompleteSnapshot(run, node);
            if (!caught) {
                run.signal(node, "CONT");
            }
            return caught;
        });
        run.kill(node);
    }

    private static boolean hasIncompleteSnapshot(ExchangeRun run, int node) {
        try {
            return !new IncompleteSnapshots(run.directory(node)).recordings().isEmpty();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void awaitSnapshot(ExchangeRun run, int node) {
        run.await("node " + node + " retakes the snapshot", () -> run.metric(node, SNAPSHOTS) > 0);
        run.require(
                run.metric(node, "bourse_exchange_snapshot_failures") == 0,
                "a background snapshot of node " + node + " has failed");
    }

    private static void killAll(ExchangeRun run) {
        for (int i = 0; i < run.size().choose(2, 1); i++) {
            run.sleep(PAUSE_MILLIS);
            run.snapshot();
            run.sleep(PAUSE_MILLIS);
            run.injectOutage("SIGKILL of all nodes and restart", () -> {
                for (int node = 0; node < ExchangeRun.NODES; node++) {
                    run.kill(node);
                }
                run.startAll();
            });
        }
    }
}
