package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.SimulatedDisk;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.classification.builtin.CrossoverEngine;
import dev.bourse.classification.builtin.RangeEngine;
import dev.bourse.classification.builtin.ReversionEngine;
import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.payload.EngineLoader;
import dev.bourse.data.DataGroup;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.cluster.Membership;
import dev.bourse.platform.cluster.member.PauseDetector;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.cluster.member.QuorumCheck;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.cluster.store.LocalDisk;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.replica.LossReport;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.time.Clock;
import dev.bourse.state.StateGroup;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Starts the processes of a layout as {@code bourse start} does, and starts each one again after its death. */
final class SimulatedCluster {
    private final World world;
    private final Deployment layout;
    private final TickScript tape;
    private final Oracle oracle;
    private final HazelcastModel hazelcast;
    private final Map<String, Instance> instances = new TreeMap<>();
    private final Map<String, SimulatedDisk> disks = new TreeMap<>();

    private final Map<String, String> settings = new HashMap<>();

    /** One run of a process. */
    final class Instance {
        final SimulatedProcess process;
        private final List<Group> groups;
        private final ModelMember member;
        private final CountingTelemetry telemetry = new CountingTelemetry(world, oracle::isLossAccepted);
        private @Nullable Membership membership;
        private boolean up;

        private Instance(String name, List<String> groupNames) {
            process = world.start(name);
            member = new ModelMember(
                    world,
                    hazelcast,
                    process,
                    layout.hasData(name) ? Optional.of(diskId(name)) : Optional.empty(),
                    layout.domain(name));
            groups = groupNames.stream().map(SimulatedCluster.this::group).toList();
        }

        /** Hands the partitions over and ends, as after SIGTERM. */
        void stop() {
            world.note(process + " stops");
            up = false;
            process.after(
                    Duration.ZERO,
                    () -> Future.join(groups.stream().map(Group::stop).toList())
                            .transform(stopped ->
                                    Objects.requireNonNull(membership).handOver())
                            .onComplete(left -> process.kill()));
        }

        boolean isUp() {
            return up && process.isRunning();
        }

        private void start() {
            Settings own = Settings.of(settings);
            ClusterOptions options = ClusterOptions.from(own, true);
            hazelcast.join(member);
            process.vertx().setPeriodic(1_000, watchdog -> {
                if (!telemetry.health().liveness().values().stream().allMatch(Health.Status::up)) {
                    world.check(
                            oracle.isLossAccepted(),
                            () -> process + " exits: " + telemetry.health().liveness());
                    process.kill();
                }
            });
            Clock clock = process.clock();
            PauseDetector pauses = new PauseDetector();
            pauses.heartbeatTimeout(HazelcastModel.HEARTBEAT_TIMEOUT_MILLIS);
            QuorumCheck check =
                    new QuorumCheck(options.quorum().minimum(), options.quorum().size());
            Quorum quorum = new Quorum(member.instance(), check, pauses, process.toString(), clock);
            member.protect(quorum::isMet);
            ProcessIdentity identity = new ProcessIdentity(process.name(), process.toString(), List.of(), "");
            Membership.assemble(
                            options,
                            logs(process.name()),
                            identity,
                            telemetry,
                            quorum,
                            member.instance(),
                            process.vertx(),
                            clock)
                    .onSuccess(joined -> membership = joined)
                    .compose(joined -> joined.agree()
                            .compose(agreed -> Future.all(groups.stream()
                                    .map(group -> group.deploy(joined.node(), own))
                                    .toList())))
                    .onComplete(deployed -> up = true, this::failed);
        }

        private void failed(Throwable failure) {
            world.count("failed start: " + failure.getClass().getSimpleName());
            world.print(() -> "cannot start: " + failure);
            if (failure instanceof AssertionError) {
                world.fail(failure);
            }
            process.kill();
        }
    }

    SimulatedCluster(World world, Deployment layout, TickScript tape) {
        this.world = world;
        this.layout = layout;
        this.tape = tape;
        oracle = new Oracle(world, tape.partitions().size());
        hazelcast = new HazelcastModel(world, oracle::changed);
        settings.putAll(layout.settings());
        settings.put("cluster.partitions", String.valueOf(tape.partitions().size()));
        settings.put("data.instruments", String.valueOf(TickScript.INSTRUMENTS));
        world.print(layout::toString);
        layout.processes().keySet().forEach(name -> world.after(world.millis(0, 500), () -> start(name)));
    }

    Oracle oracle() {
        return oracle;
    }

    HazelcastModel hazelcast() {
        return hazelcast;
    }

    Deployment layout() {
        return layout;
    }

    /** The processes that are alive. */
    List<Instance> instances() {
        return List.copyOf(instances.values());
    }

    /** The disk with a process's log folder. */
    SimulatedDisk disk(String process) {
        String name = layout.folders() == Deployment.Folders.SHARED ? "shared" : process;
        return disks.computeIfAbsent(name, first -> new SimulatedDisk(world, name));
    }

    /** Gives a dead process an empty disk. */
    void replaceDisk(String process) {
        world.note("the disk of " + process + " is lost");
        disks.remove(process);
    }

    /** Does what {@code bourse accept-loss} does, on any process. */
    Optional<LossReport> acceptLoss(String confirm) {
        Optional<Future<LossReport>> report = instances.values().stream()
                .map(instance -> instance.membership)
                .filter(Objects::nonNull)
                .findFirst()
                .flatMap(Membership::store)
                .map(store -> store.acceptLoss(confirm));
        return report.map(
                pending -> world.runUntil(pending::isComplete, Duration.ofSeconds(10)) ? pending.result() : null);
    }

    private String diskId(String process) {
        try {
            return LocalDisk.identify(disk(process).path("/cluster"));
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /** Whether all processes have started and are members of one cluster. */
    boolean isWhole() {
        return instances.size() == layout.processes().size()
                && hazelcast.isWhole()
                && instances.values().stream().allMatch(Instance::isUp);
    }

    /** Why the cluster does not work or a reader is behind. Empty if all is well. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(isWhole() ? List.of() : List.of("not all processes are up"));
        for (Instance instance : instances.values()) {
            instance.telemetry.health().readiness().forEach((check, status) -> {
                // With so few partitions, a process may have none.
                if (!status.up() && !status.reason().startsWith("no partition")) {
                    problems.add(instance.process + ": " + status.reason());
                }
            });
            if (instance.groups.getFirst() instanceof SignalReader reader
                    && !oracle.isLossAccepted()
                    && !reader.isUpToDate()) {
                problems.add(instance.process + " lacks the newest signals");
            }
        }
        return problems;
    }

    private void start(String name) {
        Instance instance =
                new Instance(name, Objects.requireNonNull(layout.processes().get(name)));
        instances.put(name, instance);
        instance.process.onDeath(() -> {
            instances.remove(name);
            world.after(world.chance(0.8) ? world.millis(0, 1_500) : world.millis(0, 8_000), () -> start(name));
        });
        instance.process.after(Duration.ZERO, instance::start);
    }

    private Group group(String name) {
        return switch (name) {
            case "data" ->
                new DataGroup(
                        own -> Optional.of(new TapeFeed(world, tape, oracle)),
                        Future.succeededFuture(),
                        layout.batches());
            case "state" -> new StateGroup(layout.pacing());
            case "classification" ->
                new ClassificationGroup(() -> EngineLoader.of(
                        List.of(new RangeEngine.Factory(), new CrossoverEngine.Factory(), reversion())));
            default -> new SignalReader(world, oracle, tape.partitions().size());
        };
    }

    private EngineFactory reversion() {
        return tape.number() < 2 ? new ReversionEngine.Factory() : new HeavyFactory(new ReversionEngine.Factory());
    }

    private LogOptions logs(String process) {
        return new LogOptions(
                true,
                Optional.of(disk(process).path("/cluster")),
                layout.folders() == Deployment.Folders.SHARED
                        ? 1
                        : layout.processes().size() - 1,
                layout.ticksBytes(),
                layout.signalsBytes());
    }

    /** Lets an engine run on a worker, so that its results come later than those of the others. */
    private record HeavyFactory(EngineFactory cheap) implements EngineFactory {
        @Override
        public String id() {
            return cheap.id();
        }

        @Override
        public Engine create(InputStream payload) throws IOException {
            Engine engine = cheap.create(payload);
            return new HeavyEngine(engine.id(), engine.version(), Engine.Cost.HEAVY, engine.classes(), engine);
        }
    }

    private record HeavyEngine(String id, String version, Cost cost, List<String> classes, Engine cheap)
            implements Engine {
        @Override
        public int restingClass() {
            return cheap.restingClass();
        }

        @Override
        public void require(StateLayout columns) {
            cheap.require(columns);
        }

        @Override
        public Rule rule(Instrument instrument, StateLayout columns) {
            return cheap.rule(instrument, columns);
        }
    }
}
