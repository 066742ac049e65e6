package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.cluster.ownership.Lease;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.telemetry.Health;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After a split, two halves of a cluster are joined again, and no acknowledged data is lost. */
class SplitBrainIT {
    private static final int PARTITIONS = 8;

    private static final int NEVER_SECONDS = 86_400;

    private final TestCluster cluster = TestNode.cluster()
            .with("cluster.partitions", String.valueOf(PARTITIONS))
            .with("cluster.config", withoutSearch());
    private final List<TestNode> nodes = new ArrayList<>();
    private final AtomicInteger merges = new AtomicInteger();
    private long term;
    private long last;

    @AfterEach
    void stop() {
        nodes.reversed().forEach(TestNode::close);
    }

    @Test
    void ofTwoEqualHalvesOnlyTheOneWithTheOldestMemberWritesAndItsDataRemains() {
        start(cluster.with("cluster.size", "2"), 2);
        await().until(() -> held(nodes), equalTo(PARTITIONS));
        write(nodes.get(0), 4);
        List<TestNode> oldest = nodes.subList(0, 1);
        List<TestNode> others = nodes.subList(1, 2);

        joined();
        split();
        await().until(() -> held(others), equalTo(0));
        await().until(() -> held(oldest), equalTo(PARTITIONS));
        others.getFirst()
                .awaitReadiness(
                        "cluster",
                        Health.Status.down("suspended: the 1 visible members are exactly half of 2, without the"
                                + " oldest member"));
        write(nodes.get(0), 3);
        Future<?> refused =
                others.getFirst().node().logs().ticks().append(0, term + 1, entries(1, 99), Optional.empty());
        assertThatThrownBy(() -> refused.await()).isInstanceOf(StoreUnavailableException.class);

        heal();
        for (TestNode node : nodes) {
            await().ignoreException(StoreUnavailableException.class)
                    .until(() -> data(node), equalTo(written(term, last)));
        }
        assertThat(leases()).hasSize(PARTITIONS);
    }

    /** It is also the oldest member, without which the other one would normally stop. */
    @Test
    void aMemberThatLeavesProperlyIsNotExpected() {
        start(cluster.with("cluster.size", "2"), 2);
        await().until(() -> held(nodes), equalTo(PARTITIONS));
        joined();

        nodes.removeFirst().close();

        await().until(() -> held(nodes), equalTo(PARTITIONS));
        write(nodes.getFirst(), 3);
        // The member that leaves does not wait until the other one has removed it.
        nodes.getFirst().awaitReadiness("cluster", Health.Status.up("1 members visible, 1 required"));
    }

    @Test
    void ifBothHalvesWorkInOneDirectoryEachContinuesTheOthersData() {
        start(cluster, 2);
        await().until(() -> held(nodes), equalTo(PARTITIONS));
        write(nodes.get(0), 4);

        joined();
        split();
        await().until(
                        () -> nodes.stream().map(node -> held(List.of(node))).toList(),
                        equalTo(List.of(PARTITIONS, PARTITIONS)));

        write(nodes.get(0), 3);

        write(nodes.get(1), 14);

        heal();
        for (TestNode node : nodes) {
            await().ignoreException(StoreUnavailableException.class)
                    .until(() -> data(node), equalTo(written(term, last)));
        }
        // Each partition has one epoch, and all earlier owners have stopped.
        await().until(() -> {
            Map<String, Long> all = new TreeMap<>();
            nodes.forEach(node -> node.node()
                    .ownership()
                    .held("state")
                    .forEach((partition, epoch) -> all.put("state/" + partition, epoch)));
            return all.size() == PARTITIONS && all.equals(leases());
        });
    }

    private void joined() {
        await().until(() -> nodes.stream().allMatch(node -> members(node) == nodes.size()));
        await().until(() ->
                nodes.getFirst().node().hazelcast().getPartitionService().isClusterSafe());
        await().until(() -> held(nodes), equalTo(PARTITIONS));
    }

    /** Hazelcast searches for other clusters only when the test requests it. */
    private static String withoutSearch() {
        try {
            String config = Files.readString(Path.of(System.getProperty("bourse.root", ".."), "cluster.xml"));
            String changed = config.replace("run.delay.seconds\">5<", "run.delay.seconds\">" + NEVER_SECONDS + "<");
            assertThat(changed).isNotEqualTo(config);
            Path file = Files.createTempFile("cluster", ".xml");
            file.toFile().deleteOnExit();
            return Files.writeString(file, changed).toString();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private void start(TestCluster of, int count) {
        RecordingOwner.Journal journal = new RecordingOwner.Journal();
        for (int number = 0; number < count; number++) {
            TestNode node = of.start("state");
            nodes.add(node);
            node.node().hazelcast().getLifecycleService().addLifecycleListener(event -> {
                if (event.getState() == LifecycleState.MERGING) {
                    merges.incrementAndGet();
                }
            });
        }
        for (int number = 0; number < count; number++) {
            nodes.get(number)
                    .node()
                    .ownership()
                    .register("state", new RecordingOwner("n" + number, journal))
                    .await();
        }
    }

    /** Each member removes the other, as after missing heartbeats. */
    private void split() {
        suspect(nodes.get(0), nodes.get(1));
        suspect(nodes.get(1), nodes.get(0));
        await().until(() -> nodes.stream().allMatch(node -> members(node) == 1));
    }

    /** Each member searches for the other, until one of them has started to join. */
    private void heal() {
        await().until(() -> {
            for (TestNode node : nodes) {
                if (merges.get() == 0) {
                    internals(node).getJoiner().searchForOtherClusters();
                }
            }
            return merges.get() > 0;
        });
        joined();
    }

    private static Node internals(TestNode of) {
        return ((HazelcastInstanceProxy) of.node().hazelcast()).getOriginal().node;
    }

    private static void suspect(TestNode by, TestNode dead) {
        ClusterServiceImpl service = internals(by).getClusterService();
        MemberImpl member = service.getMember(
                dead.node().hazelcast().getCluster().getLocalMember().getUuid());
        if (member != null) {
            service.suspectMember(member, "the network is cut", true);
        }
    }

    /** Writes entries and a checkpoint to every partition, as an owner with a new epoch. */
    private void write(TestNode node, int batches) {
        term++;
        Future.all(IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> write(node.node().logs(), partition, last + batches))
                        .toList())
                .await();
        last += batches;
    }

    private Future<?> write(Logs logs, int partition, long upTo) {
        return logs.ticks()
                .open(partition, term)
                .compose(head -> logs.ticks().append(partition, term, entries(last + 1, upTo), Optional.empty()))
                .compose(result -> result.outcome() == AppendResult.Outcome.APPENDED
                        ? logs.checkpoints("state").open(partition, term)
                        : Future.failedFuture(new IllegalStateException(partition + ": " + result)))
                .compose(kept ->
                        logs.checkpoints("state").store(partition, term, new Checkpoint(upTo, new byte[0]), last));
    }

    private static List<LogEntry> entries(long from, long to) {
        return LongStream.rangeClosed(from, to)
                .mapToObj(sequence -> new LogEntry(sequence, new byte[100], new byte[0]))
                .toList();
    }

    /** The epoch and last batch of each partition's log and of its newest checkpoint. */
    private static List<List<Long>> data(TestNode node) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> {
                    LogHead head = node.node().logs().ticks().head(partition).await();
                    Checkpoints kept = node.node()
                            .logs()
                            .checkpoints("state")
                            .find(partition)
                            .await();
                    return List.of(
                            head.epoch(),
                            head.last(),
                            kept.epoch(),
                            kept.newestFirst().getFirst().sequence());
                })
                .toList();
    }

    private static List<List<Long>> written(long term, long last) {
        return Collections.nCopies(PARTITIONS, List.of(term, last, term, last));
    }

    private static int members(TestNode node) {
        return node.node().hazelcast().getCluster().getMembers().size();
    }

    private static int held(List<TestNode> by) {
        return by.stream()
                .mapToInt(node -> node.node().ownership().held("state").size())
                .sum();
    }

    /** The epoch of each lease in the map. */
    private Map<String, Long> leases() {
        Map<String, Long> epochs = new TreeMap<>();
        nodes.getFirst()
                .node()
                .hazelcast()
                .<String, Lease>getMap("bourse.leases")
                .forEach((key, lease) -> epochs.put(key, lease.epoch()));
        return epochs;
    }
}
