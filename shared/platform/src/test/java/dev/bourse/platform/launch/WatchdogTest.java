package dev.bourse.platform.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.telemetry.Health;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchdogTest {
    private final Health health = new Health();
    private final List<String> ends = new ArrayList<>();
    private final Watchdog watchdog = new Watchdog(health, ends::add);

    @Test
    void aProcessThatStaysNotLiveEndsOnceWithTheReason() {
        health.live("member", () -> Health.Status.down("it has ended"));
        check(Watchdog.FAILED_CHECKS - 1);
        assertThat(ends).isEmpty();
        check(100);
        assertThat(ends).containsExactly("member: it has ended");
    }

    @Test
    void aProcessThatIsOnlyNotReadyGoesOn() {
        health.ready("database", () -> Health.Status.down("unreachable"));
        check(100);
        assertThat(ends).isEmpty();
    }

    @Test
    void anErrorThatEndsAThreadEndsTheProcess() {
        Watchdog.onDeath(health, "reporting", new StackOverflowError());
        check(Watchdog.FAILED_CHECKS);
        assertThat(ends).containsExactly("threads: reporting terminated with java.lang.StackOverflowError");
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            watchdog.check();
        }
    }
}
