package dev.bourse.platform.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff =
            new Backoff(Duration.ofMillis(100), Duration.ofMillis(1_600), new SplittableRandom(7));

    @Test
    @DisplayName("Each delay is in the upper half of twice the previous one, up to the maximum, and restarts after a"
            + " success")
    void doublesUpToItsBound() {
        long[] max = {100, 200, 400, 800, 1_600, 1_600, 1_600};
        for (long each : max) {
            assertThat(backoff.nextNanos()).isBetween(each * 500_000, each * 1_000_000);
        }
        backoff.reset();
        assertThat(backoff.nextNanos()).isBetween(50_000_000L, 100_000_000L);
    }

    @Test
    @DisplayName("Two clients that failed together do not retry together")
    void jitters() {
        Backoff other = new Backoff(Duration.ofMillis(100), Duration.ofMillis(1_600), new SplittableRandom(8));
        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            delays.add(backoff.nextNanos());
            delays.add(other.nextNanos());
        }
        assertThat(delays).doesNotHaveDuplicates();
    }
}
