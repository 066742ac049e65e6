package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The pauses between the heartbeats of a partition. */
class PauseTrackerTest {
    private final PauseTracker tracker = new PauseTracker();

    @Test
    void theLongestPauseAfterAMomentCountsFromThatMoment() {
        for (long millis : new long[] {1_000, 5_000, 5_010, 6_000, 6_010}) {
            tracker.heartbeat(millis);
        }

        assertThat(tracker.longestSince(500, 6_020)).isEqualTo(4_000);
        assertThat(tracker.longestSince(3_000, 6_020)).isEqualTo(2_000);
        assertThat(tracker.longestSince(5_005, 6_020)).isEqualTo(990);
        assertThat(tracker.longestSince(6_005, 6_020)).isEqualTo(10);
    }

    @Test
    void aPauseThatHasNotEndedCountsUntilNow() {
        tracker.heartbeat(1_000);

        assertThat(tracker.longestSince(1_500, 9_000)).isEqualTo(7_500);
    }

    @Test
    void withoutAHeartbeatThereIsNoPause() {
        assertThat(tracker.longestSince(0, 9_000)).isZero();
    }
}
