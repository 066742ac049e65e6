package dev.bourse.web.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.bus.Observers;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Queries while their partition changes its owner. */
class OwnerQueryTest {
    private static final String ADDRESS = "states.0.query";
    private static final Duration LONG = Duration.ofSeconds(30);

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger retries = new AtomicInteger();
    private Runnable onRetry = () -> {};

    private final Counter retryCounter = new Counter() {
        @Override
        public void add(long amount) {
            retries.addAndGet((int) amount);
            onRetry.run();
        }

        @Override
        public long count() {
            return retries.get();
        }
    };

    @AfterEach
    void close() throws Exception {
        vertx.close().await(20, TimeUnit.SECONDS);
    }

    @Test
    @DisplayName("a query is repeated until a new owner answers")
    void newOwner() throws Exception {
        onRetry = () -> {
            if (retries.get() == 3) {
                vertx.eventBus().<JsonObject>consumer(ADDRESS, query -> query.reply(query.body()));
            }
        };
        assertThat(send(LONG).await(20, TimeUnit.SECONDS)).isEqualTo(body());
        assertThat(retries).hasValue(3);
    }

    @Test
    @DisplayName("a query is repeated until the new owner is up to date")
    void ownerNotReady() throws Exception {
        vertx.eventBus().<JsonObject>consumer(ADDRESS, query -> {
            if (retries.get() < 3) {
                query.fail(Observers.NOT_READY, "partition 0 is not up to date yet");
            } else {
                query.reply(query.body());
            }
        });
        assertThat(send(LONG).await(20, TimeUnit.SECONDS)).isEqualTo(body());
        assertThat(retries).hasValue(3);
    }

    @Test
    @DisplayName("without an owner, a query fails after its timeout")
    void timeout() {
        Future<JsonObject> answer = send(Duration.ofMillis(200));
        assertThatThrownBy(() -> answer.await(20, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        failure -> assertThat(failure.failureType()).isEqualTo(ReplyFailure.NO_HANDLERS));
        assertThat(retries.get()).isLessThanOrEqualTo(4);
    }

    @Test
    @DisplayName("a query that the owner rejects is not repeated")
    void rejected() {
        AtomicInteger queries = new AtomicInteger();
        vertx.eventBus().<JsonObject>consumer(ADDRESS, query -> {
            queries.incrementAndGet();
            query.fail(404, "no such instrument");
        });
        Future<JsonObject> answer = send(LONG);
        assertThatThrownBy(() -> answer.await(20, TimeUnit.SECONDS)).hasMessageContaining("no such instrument");
        assertThat(queries).hasValue(1);
        assertThat(retries).hasValue(0);
    }

    private Future<JsonObject> send(Duration timeout) {
        return OwnerQuery.send(vertx, ADDRESS, body(), timeout, retryCounter);
    }

    private static JsonObject body() {
        return new JsonObject().put("op", "bars");
    }
}
