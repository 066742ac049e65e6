package dev.bourse.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a client may get its next frame. */
class FrameThrottleTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final long HOUR = 3_600_000;

    private final FrameThrottle throttle = new FrameThrottle();

    @Test
    void aHeartbeatIsDueAnIntervalAfterTheLastAndAtOnceWhenTheClockWasSetBack() {
        throttle.send(NOW);

        assertThat(throttle.isIdleFor(NOW + 99, 100)).isFalse();
        assertThat(throttle.isIdleFor(NOW + 100, 100)).isTrue();
        assertThat(throttle.isIdleFor(NOW - HOUR, 100)).isTrue();
    }

    @Test
    void theTimeoutAlsoAppliesAfterTheClockWasSetBack() {
        throttle.delay(NOW);

        throttle.delay(NOW - HOUR);

        assertThat(throttle.delay(NOW - HOUR + 30_000)).isEqualTo(30_000);
    }
}
