package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.IndeterminateOperationStateException;
import dev.bourse.platform.cluster.TestNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Retries calls of the cluster that may run twice. */
class ClusterRetryTest {
    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger calls = new AtomicInteger();

    @AfterEach
    void close() {
        TestNode.await(vertx.close());
    }

    @Test
    void aCallWithAnUnknownResultIsRepeated() {
        Future<String> answer = ClusterRetry.call(
                vertx,
                vertx.getOrCreateContext(),
                () -> calls.incrementAndGet() < 3
                        ? CompletableFuture.failedFuture(new IndeterminateOperationStateException("no backup"))
                        : CompletableFuture.completedFuture("done"));

        assertThat(TestNode.await(answer)).isEqualTo("done");
        assertThat(calls).hasValue(3);
    }

    @Test
    void aCallThatThrowsFailsItsFuture() {
        Future<String> answer = ClusterRetry.call(vertx, vertx.getOrCreateContext(), () -> {
            calls.incrementAndGet();
            throw new HazelcastInstanceNotActiveException("ended");
        });

        assertThat(Assertions.catchThrowable(() -> TestNode.await(answer)))
                .isInstanceOf(HazelcastInstanceNotActiveException.class);
        assertThat(calls).hasValue(1);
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
