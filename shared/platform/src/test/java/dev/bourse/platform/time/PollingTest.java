package dev.bourse.platform.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PollingTest {
    @Test
    void theDefaultsAreLoadedSoThatAFailedAssertionMeansNotYet() {
        AtomicInteger polls = new AtomicInteger();

        await().until(() -> {
            assertThat(polls.incrementAndGet()).isGreaterThan(1);
            return true;
        });

        assertThat(polls).hasValue(2);
    }
}
