package dev.bourse.web.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.bus.Observers;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Queries while their partition changes its owner. */
@ExtendWith(VertxExtension.class)
class OwnerQueryTest {
    private static final String ADDRESS = "states.0.query";
    private static final Duration LONG = Duration.ofSeconds(30);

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

    @Test
    @DisplayName("a query is repeated until a new owner answers")
    void newOwner(Vertx vertx, VertxTestContext test) {
        onRetry = () -> {
            if (retries.get() == 3) {
                vertx.eventBus().<JsonObject>consumer(ADDRESS, query -> query.reply(query.body()));
            }
        };
        send(vertx, LONG).onComplete(answeredAfterThreeRetries(test));
    }

    @Test
    @DisplayName("a query is repeated until the new owner is up to date")
    void ownerNotReady(Vertx vertx, VertxTestContext test) {
        vertx.eventBus().<JsonObject>consumer(ADDRESS, query -> {
            if (retries.get() < 3) {
                query.fail(Observers.NOT_READY, "partition 0 is not up to date yet");
            } else {
                query.reply(query.body());
            }
        });
        send(vertx, LONG).onComplete(answeredAfterThreeRetries(test));
    }

    @Test
    @DisplayName("without an owner, a query fails after its timeout")
    void timeout(Vertx vertx, VertxTestContext test) {
        send(vertx, Duration.ofMillis(200))
                .onComplete(test.failing(thrown -> test.verify(() -> {
                    assertThat(thrown)
                            .isInstanceOfSatisfying(
                                    ReplyException.class,
                                    failure -> assertThat(failure.failureType()).isEqualTo(ReplyFailure.NO_HANDLERS));
                    assertThat(retries.get()).isLessThanOrEqualTo(4);
                    test.completeNow();
                })));
    }

    @Test
    @DisplayName("a query that the owner rejects is not repeated")
    void rejected(Vertx vertx, VertxTestContext test) {
        AtomicInteger queries = new AtomicInteger();
        vertx.eventBus().<JsonObject>consumer(ADDRESS, query -> {
            queries.incrementAndGet();
            query.fail(404, "no such instrument");
        });
        send(vertx, LONG)
                .onComplete(test.failing(thrown -> test.verify(() -> {
                    assertThat(thrown).hasMessageContaining("no such instrument");
                    assertThat(queries).hasValue(1);
                    assertThat(retries).hasValue(0);
                    test.completeNow();
                })));
    }

    private Handler<AsyncResult<JsonObject>> answeredAfterThreeRetries(VertxTestContext test) {
        return test.succeeding(answer -> test.verify(() -> {
            assertThat(answer).isEqualTo(body());
            assertThat(retries).hasValue(3);
            test.completeNow();
        }));
    }

    private Future<JsonObject> send(Vertx vertx, Duration timeout) {
        return OwnerQuery.send(vertx, ADDRESS, body(), timeout, retryCounter);
    }

    private static JsonObject body() {
        return new JsonObject().put("op", "bars");
    }
}
