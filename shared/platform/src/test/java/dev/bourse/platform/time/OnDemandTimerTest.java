package dev.bourse.platform.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OnDemandTimerTest {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final AtomicInteger rounds = new AtomicInteger();
    private final OnDemandTimer timer =
            new OnDemandTimer(vertx.getOrCreateContext(), 1, () -> rounds.incrementAndGet() < 5);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void itRunsUntilItsWorkIsDoneAndAgainWhenItIsWoken() {
        assertItStaysAt(0);

        timer.wake();
        assertItStaysAt(5);

        timer.wake();
        assertItStaysAt(7);
    }

    @Test
    void wakingItAfterTheEndOfVertxDoesNothing() {
        close();

        timer.wake();

        assertThat(rounds).hasValue(0);
    }

    /** The event loop runs its timers in order, so another round would come before the later timer. */
    private void assertItStaysAt(int expected) {
        await().until(rounds::get, equalTo(expected));
        vertx.timer(5).await();
        assertThat(rounds).hasValue(expected);
    }
}
