package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Logs and checkpoints survive the death of their owner's process, and only the newest owner can write them. */
class LogsIT {
    private static final int PARTITIONS = 16;

    @Test
    void logsAndCheckpointsSurviveTheProcessThatHoldsThem() {
        TestCluster cluster = TestNode.cluster();
        List<LogEntry> entries = LongStream.rangeClosed(1, 20)
                .mapToObj(sequence -> new LogEntry(sequence, new byte[100], new byte[] {(byte) sequence}))
                .toList();
        LogMark mark = new LogMark(9, new byte[] {1, 2, 3});
        Checkpoint checkpoint = new Checkpoint(4, new byte[1_000]);
        try (TestNode first = cluster.start("data");
                TestNode second = cluster.start("data")) {
            // The cluster must have all backups before it loses a member.
            await().until(() -> first.node().hazelcast().getPartitionService().isClusterSafe());
            Logs logs = first.node().logs();
            IntStream.range(0, PARTITIONS).forEach(partition -> {
                logs.ticks().open(partition, 7).await();
                assertThat(logs.ticks()
                                .append(partition, 7, entries, Optional.of(mark))
                                .await())
                        .isEqualTo(new AppendResult(AppendResult.Outcome.APPENDED, 20, 20 * 165));
                logs.ticks().trim(partition, 4).await();
                logs.ticks().hold(partition, "history", 6).await();
                logs.checkpoints("state").open(partition, 7).await();
                logs.checkpoints("state").store(partition, 7, checkpoint, 0).await();
            });
            first.kill();

            Logs survivors = second.node().logs();
            IntStream.range(0, PARTITIONS).forEach(partition -> {
                assertThat(survivors.ticks().open(partition, 8).await())
                        .isEqualTo(new LogHead(8, 5, 20, 16 * 165, mark, new byte[] {20}));
                assertThat(survivors.ticks().read(partition, 10).await())
                        .isEqualTo(new LogSlice(5, 20, entries.subList(10, 20)));
                assertThat(survivors.ticks().trim(partition, 9).await().first())
                        .as("the slot of the reader has survived")
                        .isEqualTo(7);
                assertThat(survivors.checkpoints("state").open(partition, 8).await())
                        .isEqualTo(new Checkpoints(8, List.of(checkpoint)));
            });
        }
    }

    @Test
    void anEarlierOwnerCannotWrite() {
        try (TestNode node = TestNode.cluster().start("data")) {
            ReplayLog ticks = node.node().logs().ticks();
            CheckpointStore checkpoints = node.node().logs().checkpoints("state");
            ticks.open(3, 8).await();
            checkpoints.open(3, 8).await();

            assertThatThrownBy(() -> ticks.open(3, 7).await()).isInstanceOf(ReplayLog.Fenced.class);
            LogEntry entry = new LogEntry(1, new byte[1], new byte[0]);
            assertThat(ticks.append(3, 7, List.of(entry), Optional.empty()).await())
                    .isEqualTo(new AppendResult(AppendResult.Outcome.FENCED, 0, 0));
            assertThatThrownBy(() -> checkpoints
                            .store(3, 7, new Checkpoint(1, new byte[0]), 0)
                            .await())
                    .isInstanceOf(ReplayLog.Fenced.class)
                    .hasMessage("partition 3: epoch 7 is fenced by epoch 8");
            assertThat(checkpoints.find(3).await()).isEqualTo(new Checkpoints(8, List.of()));
        }
    }

    @Test
    void withoutAClusterTicksAreNotStored() {
        try (TestNode alone = TestNode.alone()) {
            Logs logs = alone.node().logs();
            assertThat(List.of(logs.ticks().keeps(), logs.signals().keeps())).containsExactly(false, true);
        }
    }
}
