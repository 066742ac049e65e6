package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.LogEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Every process describes the whole cluster. */
class ClusterRegistryIT {
    /** So many that each of two members gets some. */
    private static final int PARTITIONS = 64;

    private final TestNode.TestCluster cluster = TestNode.cluster();

    @Test
    void everyMemberReportsTheSameOwnersAndTheSizeOfTheLogs() {
        try (TestNode first = cluster.with("node.name", "one").start("state");
                TestNode second = cluster.with("node.name", "two").start("state", "web")) {
            register(first);
            register(second);
            TestNode.awaitShares("state", first, second);
            ReplayLog log = first.node().logs().ticks();
            log.open(3, 5).await();
            log.append(3, 5, List.of(entry(1), entry(2)), Optional.empty()).await();

            await().until(() -> owners(view(first)), equalTo(holders(first, second)));
            await().until(() -> owners(view(second)), equalTo(holders(first, second)));

            JsonObject view = view(second);

            assertThat(view.getString("cluster")).isEqualTo(cluster.name());
            assertThat(view.getBoolean("suspended")).isFalse();
            assertThat(view.getJsonObject("self").getString("name")).isEqualTo("two");
            assertThat(groups(view)).isEqualTo(Map.of("one", "[state]", "two", "[state, web]"));
            assertThat(owners(view)).isEqualTo(owners(view(first))).hasSize(PARTITIONS);
            JsonObject third = view.getJsonArray("partitions").getJsonObject(3);
            assertThat(third.getJsonObject("log").getLong("last")).isEqualTo(2);
            assertThat(third.getJsonObject("log").getLong("entries")).isEqualTo(2);
            assertThat(third.getJsonObject("log").getLong("bytes")).isPositive();
            assertThat(view.getJsonObject("failovers")).isEmpty();
        }
    }

    @Test
    void aFailoverIsReportedWithItsProcessesItsPartitionsAndItsDuration() {
        try (TestNode first = cluster.with("node.name", "one").start("state")) {
            TestNode second = cluster.with("node.name", "two").start("state");
            register(first);
            register(second);
            TestNode.awaitShares("state", first, second);
            await().until(() -> owners(view(first)), equalTo(holders(first, second)));
            int lost = held(second);
            assertThat(lost).isBetween(1, PARTITIONS - 1);

            second.kill();
            await().until(() -> held(first), equalTo(PARTITIONS));
            await().until(() -> failover(first).getInteger("partitions", 0), equalTo(lost));

            JsonObject failover = failover(first);
            assertThat(failover.getString("by")).isEqualTo("one");
            assertThat(failover.getString("from")).isEqualTo("two");
            assertThat(failover.getLong("durationMicros")).isNotNegative();
        }
    }

    private static LogEntry entry(long sequence) {
        return new LogEntry(sequence, new byte[] {1, 2, 3}, new byte[0]);
    }

    private static void register(TestNode node) {
        node.node()
                .ownership()
                .register("state", new RecordingOwner("any", new RecordingOwner.Journal()))
                .await();
    }

    private static int held(TestNode node) {
        return node.node().ownership().held("state").size();
    }

    /** What {@link #owners} gives when the events of all leases have arrived. */
    private static Map<Integer, String> holders(TestNode one, TestNode two) {
        Map<Integer, String> holders = new TreeMap<>();
        one.node().ownership().held("state").forEach((partition, epoch) -> holders.put(partition, "one " + epoch));
        two.node().ownership().held("state").forEach((partition, epoch) -> holders.put(partition, "two " + epoch));
        return holders;
    }

    private static JsonObject failover(TestNode node) {
        return view(node).getJsonObject("failovers").getJsonObject("state", new JsonObject());
    }

    private static JsonObject view(TestNode node) {
        return node.membership().registry().view().await();
    }

    private static Map<String, String> groups(JsonObject view) {
        Map<String, String> groups = new TreeMap<>();
        view.getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .forEach(member -> groups.put(
                        member.getString("name"),
                        member.getJsonArray("groups", new JsonArray()).getList().toString()));
        return groups;
    }

    private static Map<Integer, String> owners(JsonObject view) {
        Map<Integer, String> owners = new TreeMap<>();
        view.getJsonArray("partitions").stream().map(JsonObject.class::cast).forEach(partition -> {
            JsonObject state = partition.getJsonObject("state");
            if (state != null) {
                owners.put(partition.getInteger("partition"), state.getString("owner") + " " + state.getLong("epoch"));
            }
        });
        return owners;
    }
}
