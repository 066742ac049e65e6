package dev.bourse.platform.flow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Detects when acknowledgements have stopped. */
class StallDetectorTest {
    private final StallDetector stallDetector = new StallDetector();

    @Test
    void aStallIsTheSameMissingAcknowledgementInTwoChecks() {
        assertThat(stallDetector.look(3, 7)).isFalse();
        assertThat(stallDetector.look(3, 7)).isTrue();
        assertThat(stallDetector.look(4, 7)).isTrue();
        assertThat(stallDetector.look(3, 8)).isFalse();
        assertThat(stallDetector.look(0, 11)).isFalse();
        assertThat(stallDetector.look(1, 11)).isFalse();
        assertThat(stallDetector.look(1, 11)).isTrue();
    }

    @Test
    void thereIsNoStallBeforeTheFirstBatch() {
        assertThat(stallDetector.look(0, 0)).isFalse();
        assertThat(stallDetector.look(0, 0)).isFalse();
        assertThat(stallDetector.look(1, 0)).isFalse();
        assertThat(stallDetector.look(1, 0)).isTrue();
    }
}
