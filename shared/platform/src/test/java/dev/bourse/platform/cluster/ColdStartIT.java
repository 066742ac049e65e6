package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.ownership.GroupOwnership;
import dev.bourse.platform.cluster.ownership.Lease;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColdStartIT {
    @TempDir
    private Path folder = Path.of("");

    @Test
    @DisplayName("after all members were killed, a new cluster waits for each folder and continues from the newest"
            + " files")
    void continuesFromTheNewestFiles() {
        TestNode.TestCluster before = TestNode.cluster().with("log.folders", "1");
        TestNode formerOwner = start(before, "a");
        TestNode lastOwner = start(before, "b");
        Instrument acme = formerOwner
                .node()
                .instruments()
                .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 100))
                .await();
        await().until(() -> lastOwner.node().instruments().universe().size(), equalTo(1));
        write(formerOwner.node().logs(), 1, 1);
        write(lastOwner.node().logs(), 2, 2);
        formerOwner.kill();
        lastOwner.kill();

        TestNode.TestCluster after = TestNode.cluster().with("log.folders", "2");
        // Without a quorum, a test node does not wait for the cluster.
        TestNode early = start(after.with("cluster.minimum", "2"), "a");
        Future<Void> working = early.membership().agree();
        TestNode late = start(after, "b");
        try {
            working.await();

            Logs logs = early.node().logs();
            assertThat(early.node().instruments().universe().instruments()).containsExactly(acme);
            assertThat(logs.ticks().read(0, 0).await().entries()).containsExactly(entry(1), entry(2));
            assertThat(logs.ticks().head(0).await().mark()).isEqualTo(mark(2));
            assertThat(logs.checkpoints("state").find(0).await().newestFirst())
                    .containsExactly(checkpoint(2), checkpoint(1));

            write(logs, 3, 3);
            assertThat(folder.resolve("a/bourse.log.ticks").toFile().list()).containsExactly("0-3");
        } finally {
            late.kill();
            early.kill();
        }
    }

    @Test
    void epochsGoOnAfterThoseOfAClusterWhoseClockWasAhead() {
        long ahead = Clock.SYSTEM.millis() + Duration.ofDays(3).toMillis();
        TestNode before = start(TestNode.cluster(), "a");
        write(before.node().logs(), ahead, 1);
        before.kill();

        TestNode after = start(TestNode.cluster(), "a");
        try {
            assertThat(after.node().hazelcast().getMap(ClusterNames.LEASES).get(GroupOwnership.key("state", 0)))
                    .isEqualTo(Lease.released(ahead));
        } finally {
            after.kill();
        }
    }

    @Test
    void aMemberWithASeparateFolderIsRejectedUnlessAllMembersSetTheNumberOfFolders() {
        TestNode.TestCluster cluster = TestNode.cluster();
        TestNode first = start(cluster, "a");
        try {
            assertThatThrownBy(() -> start(cluster, "b"))
                    .hasMessageContainingAll("not the same directory", "log.folders");
            cluster.with("log.folder", folder.resolve("b/../a").toString())
                    .start("test")
                    .close();
            assertThatThrownBy(() -> start(cluster.with("log.folders", "2"), "c"))
                    .hasMessageContaining("on all of them");
        } finally {
            first.kill();
        }
    }

    private TestNode start(TestNode.TestCluster cluster, String name) {
        return cluster.with("node.name", name)
                .with("log.folder", folder.resolve(name).toString())
                .start("test");
    }

    /** Takes partition 0 over, and writes a batch and a checkpoint. */
    private static void write(Logs logs, long epoch, int sequence) {
        logs.ticks().open(0, epoch).await();
        logs.ticks()
                .append(0, epoch, List.of(entry(sequence)), Optional.of(mark(sequence)))
                .await();
        CheckpointStore checkpoints = logs.checkpoints("state");
        checkpoints.open(0, epoch).await();
        checkpoints.store(0, epoch, checkpoint(sequence), sequence - 1L).await();
    }

    private static LogEntry entry(int sequence) {
        return new LogEntry(sequence, new byte[] {(byte) sequence}, new byte[] {7});
    }

    private static LogMark mark(int sequence) {
        return new LogMark(sequence, new byte[] {(byte) sequence});
    }

    private static Checkpoint checkpoint(int sequence) {
        return new Checkpoint(sequence, new byte[] {(byte) sequence});
    }
}
