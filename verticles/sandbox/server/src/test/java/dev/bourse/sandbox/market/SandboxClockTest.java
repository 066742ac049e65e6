package dev.bourse.sandbox.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SandboxClockTest {
    private static final long START = 1_700_000_000_000L;
    private static final long HOUR = 3_600_000;

    private final AtomicLong wallMillis = new AtomicLong(1_000);
    private final SandboxClock clock = new SandboxClock(() -> wallMillis.get() * 1_000_000);

    @Test
    void timesAndRateLimitsAreFastButTimeoutsAreNot() {
        clock.share(START * 1_000, 60);
        wallMillis.addAndGet(1_000);

        assertThat(clock.millis()).isEqualTo(START + 60_000);
        assertThat(clock.pacedNanos()).isEqualTo(61_000_000_000L);
        assertThat(clock.monotonicMillis()).isEqualTo(2_000);
    }

    @Test
    void aRequestIsAsOldAsItsWayTookOnTheWallClockEvenAcrossAJump() {
        clock.share(START * 1_000, 60);
        long before = clock.millis();
        wallMillis.addAndGet(300);
        clock.jumpTo((START + HOUR) * 1_000);
        long after = clock.millis();
        wallMillis.addAndGet(200);

        assertThat(after).isEqualTo(START + HOUR);
        assertThat(clock.ageMillis(before, clock.millis())).isEqualTo(500);
        assertThat(clock.ageMillis(after, clock.millis())).isEqualTo(200);
        assertThat(clock.ageMillis(after - 6_000, clock.millis())).isEqualTo(300);
    }

    @Test
    void itNeverJumpsBackAndAResetReturnsToTheWallClock() {
        clock.share(START * 1_000, 1);
        clock.jumpTo((START - HOUR) * 1_000);
        assertThat(clock.millis()).isEqualTo(START);

        clock.reset();
        assertThat(clock.millis()).isEqualTo(wallMillis.get());
    }
}
