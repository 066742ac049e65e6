package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.IndeterminateOperationStateException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Retries calls of the cluster that may run twice. */
@ExtendWith(VertxExtension.class)
class ClusterRetryTest {
    private final AtomicInteger calls = new AtomicInteger();

    @Test
    void aCallWithAnUnknownResultIsRepeated(Vertx vertx, VertxTestContext test) {
        Future<String> answer = ClusterRetry.call(
                vertx,
                vertx.getOrCreateContext(),
                () -> calls.incrementAndGet() < 3
                        ? CompletableFuture.failedFuture(new IndeterminateOperationStateException("no backup"))
                        : CompletableFuture.completedFuture("done"));

        answer.onComplete(test.succeeding(result -> test.verify(() -> {
            assertThat(result).isEqualTo("done");
            assertThat(calls).hasValue(3);
            test.completeNow();
        })));
    }

    @Test
    void aCallThatThrowsFailsItsFuture(Vertx vertx, VertxTestContext test) {
        Future<String> answer = ClusterRetry.call(vertx, vertx.getOrCreateContext(), () -> {
            calls.incrementAndGet();
            throw new HazelcastInstanceNotActiveException("ended");
        });

        answer.onComplete(test.failing(failure -> test.verify(() -> {
            assertThat(failure).isInstanceOf(HazelcastInstanceNotActiveException.class);
            assertThat(calls).hasValue(1);
            test.completeNow();
        })));
    }

    @Test
    void aBlockingChangeIsRepeatedAndGetsThatInformation() {
        List<Boolean> made = new ArrayList<>();
        String answer = ClusterRetry.blocking(again -> {
            made.add(again);
            if (!again) {
                throw new IndeterminateOperationStateException("no backup");
            }
            return "done";
        });

        assertThat(answer).isEqualTo("done");
        assertThat(made).containsExactly(false, true);
    }
}
