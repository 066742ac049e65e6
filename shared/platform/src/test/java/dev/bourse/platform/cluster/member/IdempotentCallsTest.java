package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A call that waits for a dead member is repeated at once. */
@ExtendWith(VertxExtension.class)
class IdempotentCallsTest {
    private Context context;
    private IdempotentCalls calls;
    private final List<CompletableFuture<String>> attempts = new ArrayList<>();

    @BeforeEach
    void start(Vertx vertx) {
        context = vertx.getOrCreateContext();
        calls = new IdempotentCalls(vertx);
    }

    /** A future is complete before its handlers have run, one of which notes that the call is answered. */
    private void awaitHandlers() {
        Promise<Void> done = Promise.promise();
        context.runOnContext(next -> done.complete());
        done.future().await();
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
        assertThat(answer.await()).isEqualTo("second");

        attempts.getFirst().complete("first");
        awaitHandlers();
        calls.repeatUnanswered();

        assertThat(answer.await()).isEqualTo("second");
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

        assertThatThrownBy(() -> answer.await()).isInstanceOf(IllegalStateException.class);
        awaitHandlers();
        calls.repeatUnanswered();
        assertThat(attempts).hasSize(3);
    }

    @Test
    void aCallThatIsPendingAtTwoChecksIsRetriedWhileAllMembersAreAlive() {
        Future<String> response = call();
        calls.repeatOverdue();
        assertThat(attempts).hasSize(1);

        calls.repeatOverdue();
        attempts.get(1).complete("retry");

        assertThat(response.await()).isEqualTo("retry");
        awaitHandlers();
        calls.repeatOverdue();
        assertThat(attempts).hasSize(2);
    }
}
