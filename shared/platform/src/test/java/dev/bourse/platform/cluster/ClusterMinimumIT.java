package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.telemetry.Health;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With fewer visible members than {@code cluster.minimum}, a process does not work. */
class ClusterMinimumIT {
    private static final Set<Integer> ALL = IntStream.range(0, 64).boxed().collect(Collectors.toSet());

    private final TestNode.TestCluster cluster = TestNode.cluster().with("cluster.minimum", "2");
    private final RecordingOwner.Journal journal = new RecordingOwner.Journal();

    @Test
    void aMemberWithoutAQuorumStopsItsPartitionsAndAcquiresAllWithHigherEpochsAfterAnotherJoins() {
        try (TestNode first = cluster.start("state")) {
            TestNode second = cluster.start("state");
            register(first, "first");
            register(second, "second");
            TestNode.awaitShares("state", first, second);
            Map<Integer, Long> before = first.node().ownership().held("state");

            journal.killed("second");
            second.kill();

            await().until(() -> held(first), equalTo(Set.of()));
            first.awaitReadiness("cluster", Health.Status.down("suspended: only 1 members visible, 2 required"));

            try (TestNode third = cluster.start("web")) {
                assertThat(third.node().hazelcast().getCluster().getMembers()).hasSize(2);
                await().until(() -> held(first), equalTo(ALL));
                Map<Integer, Long> now = first.node().ownership().held("state");
                assertThat(before)
                        .allSatisfy((partition, epoch) ->
                                assertThat(now.get(partition)).isGreaterThan(epoch));
            }
            assertThat(journal.violations()).isEmpty();
        }
    }

    @Test
    void aMemberWithoutAQuorumCannotChangeLogs() {
        try (TestNode first = cluster.start("data")) {
            TestNode second = cluster.start("data");
            ReplayLog log = first.node().logs().ticks();
            log.open(7, 1).await();
            log.append(7, 1, List.of(entry(1)), Optional.empty()).await();

            second.kill();
            // The protection detects the loss slightly later than the membership does.
            await().until(() -> !first.node()
                    .hazelcast()
                    .getSplitBrainProtectionService()
                    .getSplitBrainProtection(ClusterNames.QUORUM)
                    .hasMinimumSize());

            Future<?> refused = log.append(7, 1, List.of(entry(2)), Optional.empty());
            assertThat(Assertions.catchThrowable(() -> refused.await()))
                    .isInstanceOf(SplitBrainProtectionException.class);
        }
    }

    @Test
    void aProcessWaitsForAQuorum() {
        try (TestNode first = cluster.start("data")) {
            Future<Void> agreed = first.membership().agree();
            assertThat(agreed.isComplete()).isFalse();

            try (TestNode second = cluster.start("data")) {
                agreed.await();
                assertThat(second.node().partitions().count()).isEqualTo(64);
            }
        }
    }

    /** As a process that was paused during its start and removed by the others. */
    @Test
    void aProcessThatRegistersWithoutAQuorumGetsPartitionsAfterOthersJoin() {
        try (TestNode first = cluster.start("state")) {
            register(first, "first");
            assertThat(held(first)).isEmpty();

            try (TestNode second = cluster.start("web")) {
                assertThat(second.node().hazelcast().getCluster().getMembers()).hasSize(2);
                await().until(() -> held(first), equalTo(ALL));
            }
        }
    }

    /** As in Kubernetes, where the number of web processes changes with the load. */
    @Test
    void aLiteMemberDoesNotCount(@TempDir Path folder) throws IOException {
        String config = Files.readString(Path.of(System.getProperty("bourse.root", ".."), "cluster.xml"));
        Path lite = Files.writeString(
                folder.resolve("lite.xml"),
                config.replace("<network>", "<lite-member enabled=\"true\"/>\n  <network>"));
        try (TestNode first = cluster.start("data");
                TestNode web = cluster.with("cluster.config", lite.toString()).start("web")) {
            await().until(
                            () -> first.node()
                                    .hazelcast()
                                    .getCluster()
                                    .getMembers()
                                    .size(),
                            equalTo(2));
            first.awaitReadiness("cluster", Health.Status.down("suspended: only 1 members visible, 2 required"));
            assertThat(web.node().hazelcast().getCluster().getLocalMember().isLiteMember())
                    .isTrue();
        }
    }

    private static LogEntry entry(long sequence) {
        return new LogEntry(sequence, new byte[] {1}, new byte[0]);
    }

    private void register(TestNode node, String name) {
        node.node()
                .ownership()
                .register("state", new RecordingOwner(name, journal))
                .await();
    }

    private static Set<Integer> held(TestNode node) {
        return node.node().ownership().held("state").keySet();
    }
}
