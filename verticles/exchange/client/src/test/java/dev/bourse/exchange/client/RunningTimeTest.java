package dev.bourse.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RunningTimeTest {
    private long now;
    private final RunningTime time = new RunningTime(() -> now);

    @Test
    void onlyTheBeginningOfAPauseCounts() {
        for (int second = 1; second <= 30; second++) {
            now += TimeUnit.SECONDS.toNanos(1);
            assertThat(time.time()).isEqualTo(second * 1_000L);
        }
        now += TimeUnit.HOURS.toNanos(8);
        assertThat(time.time()).isEqualTo(32_000);
        now += TimeUnit.MILLISECONDS.toNanos(1);
        assertThat(time.time()).isEqualTo(32_001);
    }
}
