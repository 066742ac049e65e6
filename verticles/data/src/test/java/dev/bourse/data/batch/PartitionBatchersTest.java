package dev.bourse.data.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PartitionBatchersTest {
    private static final int FIRST = 0;
    private static final int SECOND = 1;

    private final Partitions partitions = new Partitions(2);
    private final List<String> events = new ArrayList<>();
    private final PartitionBatchers batchers = new PartitionBatchers(partitions, () -> events.add("to be flushed"));
    private Runnable afterSending = () -> {};

    @BeforeEach
    void open() {
        batchers.open(FIRST, batcher(FIRST));
        batchers.open(SECOND, batcher(SECOND));
    }

    private PartitionBatcher batcher(int partition) {
        return new PartitionBatcher(partitions, new NamedOutput(partition), 8, 1, BatcherCounters.NONE);
    }

    private void tick(int partition) {
        // The first instruments have the ids of their partitions.
        PartitionBatcher batcher = Objects.requireNonNull(batchers.batcherOf(partition));
        assertThat(batcher.offer(OverflowPolicy.BLOCK, partition, 1, 1_000, 100, 1, TickFlags.TRADE, 5))
                .isTrue();
        batchers.markDirty(partition);
    }

    @Test
    void severalMarkedBatchersNeedOneFlush() {
        tick(FIRST);
        tick(SECOND);
        tick(FIRST);

        batchers.flush(6);

        assertThat(events).containsExactly("to be flushed", "0 sends 2", "1 sends 1");
    }

    @Test
    void aBatcherMarkedDuringAFlushIsSentWithTheNextOne() {
        tick(FIRST);
        tick(SECOND);
        afterSending = () -> {
            afterSending = () -> {};
            tick(FIRST);
        };

        batchers.flush(6);
        batchers.flush(7);
        tick(SECOND);

        assertThat(events)
                .containsExactly(
                        "to be flushed", "0 sends 1", "to be flushed", "0 sends 1", "1 sends 1", "to be flushed");
    }

    @Test
    void aPartitionReleasedDuringAFlushIsSkipped() {
        tick(FIRST);
        tick(SECOND);
        afterSending = () -> batchers.close(SECOND);

        batchers.flush(6);

        assertThat(events).containsExactly("to be flushed", "0 sends 1");
        assertThat(batchers.owned()).containsExactly(FIRST);
    }

    private final class NamedOutput implements BatchOutput {
        private final int partition;

        NamedOutput(int partition) {
            this.partition = partition;
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void send(
                long watermark,
                long ingestedNanos,
                Map<String, FeedPosition> positions,
                Function<BatchHeader, TickBatch> build) {
            TickBatch batch = build.apply(new BatchHeader(partition, 1, 1, watermark, ingestedNanos, 0));
            events.add(partition + " sends " + batch.size());
            afterSending.run();
        }
    }
}
