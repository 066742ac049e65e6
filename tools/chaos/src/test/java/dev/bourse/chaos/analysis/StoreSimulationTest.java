package dev.bourse.chaos.analysis;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleService;
import com.hazelcast.version.MemberVersion;
import dev.bourse.chaos.seed.Outcome;
import dev.bourse.chaos.seed.PartialStub;
import dev.bourse.chaos.seed.SeededSimulation;
import dev.bourse.chaos.seed.SimulatedDisk;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.PauseDetector;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.cluster.member.QuorumCheck;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.cluster.store.ClusterStore;
import dev.bourse.platform.cluster.store.LocalDisk;
import dev.bourse.platform.log.Checkpoint;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The store never returns less than it has acknowledged, even without leases or a quorum setting, and with member lists
 * that are arbitrary, so that several coordinators and owners compete. The reference is the set of acknowledged writes.
 */
class StoreSimulationTest implements SeededSimulation {
    private static final int MEMBERS = 5;

    @Test
    void everyAcknowledgedWriteIsSeenByEveryLaterOwner() {
        long first = Long.getLong("bourse.seed", 1);
        LongStream.range(0, Boolean.getBoolean("bourse.all") ? 300 : 20)
                .forEach(seed -> Outcome.of(this, first + seed).orThrow());
    }

    @Override
    public String name() {
        return "store";
    }

    @Override
    public void run(World world) {
        Run run = new Run(world);
        IntStream.range(0, MEMBERS).forEach(run::start);
        world.runFor(Duration.ofSeconds(2));
        for (int fault = 0; fault < 60; fault++) {
            run.strike();
            world.runFor(world.millis(0, world.chance(0.5) ? 20 : 2_000));
        }
        world.network().heal();
        run.disks.forEach(SimulatedDisk::repair);
        run.clients.values().forEach(client -> client.view = List.of());
        int before = run.acknowledged.cardinality();
        world.check(
                world.runUntil(() -> run.acknowledged.cardinality() > before + 20, Duration.ofMinutes(2)),
                () -> "the store has not recovered");
    }

    private static final class Run {
        private final World world;
        private final List<SimulatedDisk> disks;
        private final Map<Integer, Client> clients = new TreeMap<>();
        private final BitSet acknowledged = new BitSet();
        private final Set<Long> counted = new HashSet<>();
        private int next;

        Run(World world) {
            this.world = world;
            disks = IntStream.range(0, world.oneOf(List.of(1, 3, 4, 5, 5)))
                    .mapToObj(disk -> new SimulatedDisk(world, "disk" + disk))
                    .toList();
        }

        SimulatedDisk disk(int member) {
            return disks.get(member % disks.size());
        }

        void start(int number) {
            Client client = new Client(this, number);
            clients.put(number, client);
            client.process.onDeath(() -> world.after(world.millis(0, 3_000), () -> start(number)));
            client.process.after(Duration.ZERO, client::start);
        }

        void strike() {
            int number = world.random().nextInt(MEMBERS);
            Client victim = Objects.requireNonNull(clients.get(number));
            List<Integer> some = new ArrayList<>(IntStream.range(0, MEMBERS)
                    .filter(other -> other == number || world.chance(0.6))
                    .boxed()
                    .toList());
            Collections.shuffle(some, world.random());
            switch (world.random().nextInt(10)) {
                case 0 -> {
                    clients.forEach((other, client) -> {
                        if (disk(other).equals(disk(number))) {
                            client.process.kill();
                        }
                    });
                    disk(number).losePower();
                }
                case 1 -> victim.process.pause(world.millis(1, 7_000));
                case 2 -> disk(number).killAtChange(world.random().nextInt(1, 30));
                case 3 -> {
                    disk(number).fill(world.random().nextLong(2_000));
                    world.after(world.millis(0, 2_000), disk(number)::repair);
                }
                case 4 -> {
                    world.network().cut(victim.process, world.oneOf(List.copyOf(clients.values())).process);
                    world.after(world.millis(0, 500), world.network()::heal);
                }
                case 5, 6 -> some.forEach(member -> Objects.requireNonNull(clients.get(member)).view = some);
                default -> victim.view = some;
            }
        }
    }

    /**
     * A process, which also stands for its Hazelcast instance. Those methods are called through {@link PartialStub}.
     */
    static final class Client {
        private final Run run;
        private final SimulatedProcess process;
        private final Path folder;
        private final Member member;

        /** Empty if it sees all members. */
        private List<Integer> view = List.of();

        private Client(Run run, int number) {
            this.run = run;
            process = run.world.start("member" + number);
            folder = run.disk(number).path("/cluster");
            try {
                member = new MemberImpl.Builder(new Address(InetAddress.getLoopbackAddress(), process.number()))
                        .version(MemberVersion.UNKNOWN)
                        .uuid(new UUID(0, process.number()))
                        .attributes(Map.of(
                                ClusterNames.NAME,
                                process.name(),
                                ClusterNames.NODE,
                                process.toString(),
                                ClusterNames.DISK,
                                LocalDisk.identify(folder)))
                        .build();
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        }

        private void start() {
            Quorum any = new Quorum(
                    PartialStub.of(HazelcastInstance.class, this),
                    new QuorumCheck(1, 0),
                    new PauseDetector(),
                    process.toString(),
                    process.clock());
            LogOptions options = new LogOptions(true, Optional.of(folder), run.disks.size(), 0, 0);
            ClusterStore store = new ClusterStore(
                    process.vertx(),
                    getCluster(),
                    any,
                    options,
                    2,
                    new CountingTelemetry(run.world, () -> false),
                    process.clock());
            store.start().onSuccess(started -> {
                repeat(() -> takeOver(store.checkpoints("state")));
                repeat(() -> store.maps()
                        .update(MapType.COUNTERS, "id", id -> Optional.of(id.orElse(0L) + 1))
                        .onSuccess(id ->
                                run.world.check(run.counted.add(id.orElseThrow()), () -> id + " was issued twice")));
            });
        }

        private void repeat(Supplier<Future<?>> action) {
            process.vertx()
                    .timer(run.world.random().nextLong(1, 1_500))
                    .compose(due -> action.get())
                    .onComplete(done -> repeat(action));
        }

        private Future<Void> takeOver(CheckpointStore file) {
            long epoch = ++run.next;
            BitSet missing = (BitSet) run.acknowledged.clone();
            return file.open(0, epoch).compose(found -> {
                BitSet content =
                        BitSet.valueOf(found.upTo(1).map(Checkpoint::bytes).orElse(new byte[0]));
                missing.andNot(content);
                run.world.check(missing.isEmpty(), () -> "epoch " + epoch + " lacks the writes " + missing);
                return write(file, epoch, content);
            });
        }

        private Future<Void> write(CheckpointStore file, long epoch, BitSet content) {
            content.set(++run.next);
            return file.store(0, epoch, new Checkpoint(1, content.toByteArray()), 0)
                    .compose(stored -> {
                        run.acknowledged.or(content);
                        return process.vertx()
                                .timer(run.world.random().nextLong(1, 100))
                                .compose(due ->
                                        run.world.chance(0.9) ? write(file, epoch, content) : Future.succeededFuture());
                    });
        }

        Cluster getCluster() {
            return PartialStub.of(Cluster.class, this);
        }

        LifecycleService getLifecycleService() {
            return PartialStub.of(LifecycleService.class, this);
        }

        boolean isRunning() {
            return true;
        }

        Member getLocalMember() {
            return member;
        }

        Set<Member> getMembers() {
            return (view.isEmpty() ? run.clients.keySet() : view)
                    .stream()
                            .map(number -> Objects.requireNonNull(run.clients.get(number)))
                            .filter(client -> client.process.isAlive())
                            .map(client -> client.member)
                            .collect(Collectors.toCollection(LinkedHashSet::new));
        }

        UUID addMembershipListener(MembershipListener listener) {
            return new UUID(0, 0);
        }
    }
}
