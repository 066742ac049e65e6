package dev.bourse.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogMark;
import dev.bourse.state.checkpoint.StateCheckpoint;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The checkpoint from which a partition restarts. */
class StateHistoryIT {
    private static final int PARTITION = 3;
    private static final long EPOCH = 1;
    private static final long EARLIER = 2;
    private static final long NEWEST = 4;
    private static final int LAST = 6;

    /** Classification may confirm the newest checkpoint while its request for older states is in flight. */
    @Test
    void aRewindUsesTheNewestCheckpointIfTheLogNoLongerContinuesTheEarlierOne() {
        try (TestNode alone = TestNode.cluster().start("state")) {
            Node node = alone.node();
            ReplayLog ticks = node.logs().ticks();
            for (long sequence = 1; sequence <= LAST; sequence++) {
                append(ticks, sequence);
            }
            CheckpointStore checkpoints = node.logs().checkpoints("state");
            checkpoints.open(PARTITION, EPOCH).await();
            checkpoints
                    .store(PARTITION, EPOCH, new Checkpoint(EARLIER, written(node)), 0)
                    .await();
            checkpoints
                    .store(PARTITION, EPOCH, new Checkpoint(NEWEST, written(node)), EARLIER)
                    .await();
            StateHistory history =
                    new StateHistory(node, PARTITION, StateRules.DEFAULT, new StateMetrics(node.telemetry()));
            ticks.trim(PARTITION, EARLIER).await();

            assertThat(history.canRewindTo(NEWEST - 1).await()).isTrue();
            assertThat(history.open(EPOCH, NEWEST - 1).await().sequence()).isEqualTo(EARLIER);

            ticks.trim(PARTITION, NEWEST).await();

            assertThat(history.canRewindTo(NEWEST - 1).await()).isFalse();
            assertThat(history.open(EPOCH, NEWEST - 1).await().sequence()).isEqualTo(NEWEST);

            checkpoints
                    .store(PARTITION, EPOCH, new Checkpoint(LAST, new byte[64]), 0)
                    .await();
            assertThat(history.open(EPOCH, LAST).await().sequence())
                    .as("without a usable checkpoint, states begin with the log and miss no tick")
                    .isEqualTo(NEWEST);
        }
    }

    private static void append(ReplayLog ticks, long sequence) {
        ticks.open(PARTITION, EPOCH).await();
        BatchHeader header = new BatchHeader(PARTITION, EPOCH, sequence, 0, 0, 0);
        LogEntry entry = new LogEntry(sequence, BatchCodec.encode(new TickBatchBuilder(1).build(header)), new byte[0]);
        ticks.append(PARTITION, EPOCH, List.of(entry), Optional.of(new LogMark(sequence, new byte[0])))
                .await();
    }

    private static byte[] written(Node node) {
        StateCheckpoint checkpoint =
                new StateCheckpoint(new StatePartition(PARTITION, node.partitions(), StateRules.DEFAULT), 0);
        assertThat(checkpoint.step(1 << 16)).isTrue();
        return checkpoint.bytes();
    }
}
