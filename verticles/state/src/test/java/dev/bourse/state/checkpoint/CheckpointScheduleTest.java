package dev.bourse.state.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CheckpointScheduleTest {
    private static final long INTERVAL = 5_000;
    private static final long LOG = 4 << 20;

    private final CheckpointSchedule pace = new CheckpointSchedule(INTERVAL, LOG, 0);

    @Test
    void aCheckpointIsDueAfterTheIntervalIfThereWereTicks() {
        pace.applied(0);
        assertThat(pace.due(INTERVAL)).isFalse();
        pace.applied(10);
        assertThat(pace.due(INTERVAL - 1)).isFalse();
        assertThat(pace.due(INTERVAL)).isTrue();
    }

    @Test
    void aCheckpointIsDueBeforeTheLogIsFull() {
        IntStream.range(0, 28).forEach(batch -> pace.applied(1_024));
        assertThat(pace.due(1)).isFalse();
        pace.applied(1_024);
        assertThat(pace.due(1)).isTrue();
    }

    @Test
    void batchesWithoutTicksMakeACheckpointDueOnlyWhenTheyFillTheLog() {
        IntStream.range(0, 8_191).forEach(batch -> pace.applied(0));
        assertThat(pace.due(1_000 * INTERVAL)).isFalse();
        pace.applied(0);
        assertThat(pace.due(1)).isTrue();
    }

    @Test
    void aLargeCheckpointIsDelayedWhileThereAreFewTicks() {
        pace.taken(1 << 20, 0);
        pace.applied(1_024);
        assertThat(pace.due(INTERVAL)).isFalse();
        assertThat(pace.due(12 * INTERVAL)).isTrue();
        IntStream.range(0, 7).forEach(batch -> pace.applied(1_024));
        assertThat(pace.due(INTERVAL)).isTrue();
        pace.taken(1 << 20, INTERVAL);
        assertThat(pace.due(2 * INTERVAL)).isFalse();
    }

    @Test
    void warmUpsCountWithTheirSizeSoThatTheyCannotFillTheLog() {
        CheckpointSchedule small = new CheckpointSchedule(5_000, 4_000, 0);
        TickBatchBuilder batch = new TickBatchBuilder(1);
        batch.add(0, 0, 0, 0, 0, TickFlags.SEED, 0);
        batch.attach(new WarmUp(0, 0, 0, new byte[1_000], Map.of()));

        small.applied(batch.build(new BatchHeader(0, 1, 1, 0, 0, 0)));

        assertThat(small.due(0)).isTrue();
    }
}
