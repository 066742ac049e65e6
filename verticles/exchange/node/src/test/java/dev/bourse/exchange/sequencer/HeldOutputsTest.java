package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class HeldOutputsTest {
    private final HeldOutputs outputs = new HeldOutputs(OutputSink.none(), 0);

    @Test
    void aFollowerOfAnotherBuildPublishesOnlyWhatTheJournalHasVerified() {
        add(1, 3);
        add(4, 2);
        assertThat(outputs.recorded()).isZero();

        outputs.verified(4, false);
        assertThat(outputs.recorded()).isEqualTo(3);
        add(6, 0);
        assertThat(outputs.recorded()).as("a heartbeat does not overtake").isEqualTo(3);
    }

    @Test
    void aLeaderOrTheSameBuildPublishesAtOnce() {
        add(1, 3);
        outputs.verified(0, true);
        add(4, 2);

        assertThat(outputs.recorded()).isEqualTo(5);
    }

    @Test
    void aSnapshotLeavesNoGapInTheRecording() {
        add(1, 3);
        outputs.settle();

        assertThat(outputs.recorded()).isEqualTo(3);
    }

    private void add(long first, int count) {
        outputs.onOutputs(first, count, new UnsafeBuffer(new byte[8]), 8);
    }
}
