package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.Outcome;
import dev.bourse.chaos.seed.SeededSimulation;
import dev.bourse.chaos.seed.World;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.replica.LossReport;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Sends a tape through a cluster under faults. Once they end, the cluster must become ready and arrive at the states
 * and signals of an undisturbed run.
 */
public final class AnalysisSimulation implements SeededSimulation {
    private static final int TAPES = 4;
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Time after the last fault has begun. It may last for 25 s. */
    private static final int RECOVERY_SECONDS = 120;

    /** By now, all members are back, and an operator gives up the disks that were lost. */
    private static final int OPERATOR_SECONDS = 50;

    private final Map<Integer, Undisturbed> undisturbed = new ConcurrentHashMap<>();

    @Override
    public String name() {
        return "analysis";
    }

    @Override
    public void run(World world) {
        Undisturbed expected = undisturbed.computeIfAbsent(world.random().nextInt(TAPES), Undisturbed::of);
        SimulatedCluster cluster = new SimulatedCluster(world, Deployment.of(world), expected.tape);
        AnalysisFaults faults = new AnalysisFaults(world, cluster);
        world.runFor(TickScript.LENGTH);
        faults.end();
        EventBus bus = world.start("checker").vertx().eventBus();
        List<String> problems = List.of();
        for (int second = 0; second < RECOVERY_SECONDS; second++) {
            world.runFor(SECOND);
            if (second == OPERATOR_SECONDS && faults.lostDisks() > 0) {
                acceptLoss(world, cluster, faults.lostDisks());
            }
            problems = cluster.problems();
            if (problems.isEmpty() && !cluster.oracle().isLossAccepted()) {
                problems = expected.differences(states(world, bus, expected.tape), cluster.oracle());
            }
            if (problems.isEmpty()) {
                return;
            }
        }
        throw new AssertionError(RECOVERY_SECONDS + " s after the faults: " + problems);
    }

    private static void acceptLoss(World world, SimulatedCluster cluster, int lostDisks) {
        LossReport report = cluster.acceptLoss("").orElseThrow();
        world.note("the operator accepts " + report);
        if (report.losesData()) {
            world.check(lostDisks > 1, () -> "one lost disk has lost data: " + report);
            cluster.oracle().acceptLoss();
        }
        if (cluster.acceptLoss(report.id()).orElseThrow().accepted()) {
            world.count(report.losesData() ? "loss accepted" : "confirmed without a loss");
        }
    }

    /** The newest state of each instrument, as far as the owners answer. */
    private static Map<Integer, List<Long>> states(World world, EventBus bus, TickScript tape) {
        Map<Integer, List<Long>> states = new TreeMap<>();
        Future<?> answers = Future.join(IntStream.range(0, tape.partitions().size())
                .mapToObj(partition -> bus.<StateBatch>request(
                                Stage.STATES.query(partition),
                                JsonObject.of("op", "latest"),
                                new DeliveryOptions().setSendTimeout(SECOND.toMillis()))
                        .onSuccess(answer -> add(answer.body(), states)))
                .toList());
        world.runUntil(answers::isComplete, SECOND.multipliedBy(2));
        return states;
    }

    private static void add(StateBatch batch, Map<Integer, List<Long>> states) {
        long[] record = new long[batch.layout().stride()];
        for (int row = 0; row < batch.size(); row++) {
            batch.copyRecord(row, record, 0);
            states.put(batch.instrument(row), Arrays.stream(record).boxed().toList());
        }
    }

    /** The run of a tape in one process without faults. It is made once, since all seeds share a few tapes. */
    private static final class Undisturbed implements SeededSimulation {
        private final TickScript tape;
        private Map<Integer, List<Long>> states = Map.of();
        private Map<String, List<Signal>> signals = Map.of();

        private Undisturbed(TickScript tape) {
            this.tape = tape;
        }

        static Undisturbed of(int tape) {
            Undisturbed run = new Undisturbed(TickScript.of(tape));
            Outcome.of(run, 0).failure().ifPresent(failure -> {
                throw new AssertionError("the undisturbed run fails: " + failure, failure);
            });
            return run;
        }

        @Override
        public String name() {
            return "undisturbed";
        }

        @Override
        public void run(World world) {
            SimulatedCluster cluster = new SimulatedCluster(world, Deployment.singleProcess(), tape);
            world.runFor(TickScript.LENGTH.plusSeconds(10));
            states = states(world, world.start("checker").vertx().eventBus(), tape);
            signals = cluster.oracle().signals();
            world.check(
                    states.size() == TickScript.INSTRUMENTS + 1 && signals.size() >= 3 * TickScript.INSTRUMENTS,
                    () -> "not all instruments, the index and all engines have results: " + states.keySet()
                            + signals.keySet());
        }

        List<String> differences(Map<Integer, List<Long>> otherStates, Oracle oracle) {
            List<String> differences = new ArrayList<>();
            states.forEach((instrument, state) -> {
                if (!state.equals(otherStates.get(instrument))) {
                    differences.add("the state of instrument " + instrument + " differs");
                }
            });
            Map<String, List<Signal>> others = oracle.signals();
            others.keySet().stream()
                    .filter(stream -> !signals.containsKey(stream))
                    .forEach(stream -> differences.add(stream + " should have no signals"));
            signals.forEach((stream, expected) -> {
                List<Signal> found = others.getOrDefault(stream, List.of());
                int first = Arrays.mismatch(expected.toArray(), found.toArray());
                if (first >= 0) {
                    differences.add(stream + " has " + found.size() + " of " + expected.size() + " signals, the first "
                            + first + " are right");
                }
            });
            return differences;
        }
    }
}
