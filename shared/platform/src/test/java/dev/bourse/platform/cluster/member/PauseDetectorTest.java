package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** After a pause, a process does nothing before it knows whether others have removed it. */
class PauseDetectorTest {
    private static final long HEARTBEAT_TIMEOUT = 5_000;

    private final PauseDetector pauseDetector = new PauseDetector();

    PauseDetectorTest() {
        pauseDetector.heartbeatTimeout(HEARTBEAT_TIMEOUT);
    }

    @Test
    void aProcessIsActiveBeforeTheFirstUpdate() {
        assertThat(pauseDetector.isActive(100_000)).isTrue();
        pauseDetector.update(100_000);
        assertThat(pauseDetector.isActive(100_000)).isTrue();
    }

    @Test
    void afterALongPauseTheProcessIsInactiveForAWhile() {
        pauseDetector.update(1_000);
        pauseDetector.update(1_250);
        assertThat(pauseDetector.isActive(1_250 + 3_749)).isTrue();
        assertThat(pauseDetector.isActive(10_250)).isFalse();

        assertThat(pauseDetector.update(10_250)).isEqualTo(9_000);
        assertThat(pauseDetector.isActive(10_250)).isFalse();
        assertThat(pauseDetector.update(12_750)).isZero();
        pauseDetector.update(10_250 + PauseDetector.RECOVERY_MILLIS - 1);
        assertThat(pauseDetector.isActive(10_250 + PauseDetector.RECOVERY_MILLIS - 1))
                .isFalse();
        pauseDetector.update(10_250 + PauseDetector.RECOVERY_MILLIS);
        assertThat(pauseDetector.isActive(10_250 + PauseDetector.RECOVERY_MILLIS))
                .isTrue();
    }

    @Test
    void aShortPauseChangesNothing() {
        pauseDetector.update(1_000);
        pauseDetector.update(4_749);
        assertThat(pauseDetector.isActive(4_749)).isTrue();
    }

    @Test
    void withoutAHeartbeatTimeoutAPauseChangesNothing() {
        PauseDetector alone = new PauseDetector();
        alone.update(0);
        assertThat(alone.isActive(1_000_000)).isTrue();
        alone.update(1_000_000);
        assertThat(alone.isActive(1_000_000)).isTrue();
    }
}
