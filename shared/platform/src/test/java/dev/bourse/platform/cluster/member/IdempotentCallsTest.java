package dev.bourse.platform.cluster.member;

import static dev.bourse.platform.cluster.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A call that waits for a dead member is repeated at once. */
class IdempotentCallsTest {
    private final Vertx vertx = Vertx.vertx();
    private final IdempotentCalls calls = new IdempotentCalls(vertx);
    private final List<CompletableFuture<String>> attempts = new ArrayList<>();

    @AfterEach
    void close() {
        await(vertx.close());
    }

    private Future<String> call() {
        return calls.call(() -> {
            CompletableFuture<String> attempt = new CompletableFuture<>();
            attempts.add(attempt);
            return attempt;
        });
    }

    @Test
    void theFirstAnswerCountsAndAnsweredCallsAreNotRepeated() {
        Future<String> answer = call();
        calls.repeatUnanswered();
        attempts.get(1).complete("second");
        assertThat(await(answer)).isEqualTo("second");

        attempts.getFirst().complete("first");
        calls.repeatUnanswered();

        assertThat(await(answer)).isEqualTo("second");
        assertThat(attempts).hasSize(2);
    }

    @Test
    void aCallFailsAfterAllOfItsAttemptsHaveFailed() {
        Future<String> answer = call();
        calls.repeatUnanswered();
        attempts.getFirst().completeExceptionally(new IllegalStateException("first"));
        calls.repeatUnanswered();
        attempts.get(1).completeExceptionally(new IllegalStateException("second"));
        attempts.get(2).completeExceptionally(new IllegalStateException("third"));

        assertThatThrownBy(() -> await(answer)).isInstanceOf(IllegalStateException.class);
        calls.repeatUnanswered();
        assertThat(attempts).hasSize(3);
    }
}
