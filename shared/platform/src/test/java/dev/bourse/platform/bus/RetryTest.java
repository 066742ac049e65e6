package dev.bourse.platform.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Calls are repeated after temporary failures. The pauses pass at once, on a virtual clock. */
class RetryTest {
    private static final Retry RETRY = new Retry(Duration.ofMillis(100), Duration.ofMillis(300), 5);

    private final List<Long> pauses = new ArrayList<>();
    private int calls;

    @Test
    @DisplayName("A call is repeated after growing pauses until it succeeds")
    void succeeds() {
        assertThat(call(4, true).result()).isEqualTo("done");
        assertThat(calls).isEqualTo(4);
        assertThat(pauses).hasSize(3);
        assertThat(pauses.get(0)).isBetween(50L, 100L);
        assertThat(pauses.get(1)).isBetween(100L, 200L);
        assertThat(pauses.get(2)).isBetween(150L, 300L);
    }

    @Test
    @DisplayName("A call fails with its last failure after the last attempt")
    void fails() {
        assertThat(call(9, true).cause()).hasMessage("failure 5");
        assertThat(calls).isEqualTo(5);
    }

    @Test
    @DisplayName("A call is not repeated after a permanent failure")
    void permanentFailure() {
        assertThat(call(9, false).cause()).hasMessage("failure 1");
        assertThat(pauses).isEmpty();
    }

    @Test
    @DisplayName("A call that succeeds after a day of failures still completes")
    void succeedsAfterALongWait() {
        Deque<Promise<Void>> timers = new ArrayDeque<>();
        Future<String> result = new Retry(Duration.ofSeconds(1), Duration.ofSeconds(1), Integer.MAX_VALUE)
                .call(
                        millis -> Future.future(timers::add),
                        failure -> true,
                        () -> ++calls == 86_400 ? Future.succeededFuture("done") : Future.failedFuture("away"));
        while (!timers.isEmpty()) {
            timers.remove().complete();
        }

        assertThat(result.result()).isEqualTo("done");
    }

    private Future<String> call(int successful, boolean temporary) {
        return RETRY.call(
                millis -> {
                    pauses.add(millis);
                    return Future.succeededFuture();
                },
                failure -> temporary,
                () -> ++calls == successful ? Future.succeededFuture("done") : Future.failedFuture("failure " + calls));
    }
}
