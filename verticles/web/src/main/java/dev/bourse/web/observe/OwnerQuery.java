package dev.bourse.web.observe;

import dev.bourse.platform.bus.Observers;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A query to an owner, sent over the event bus. While a partition changes its owner, it has none for a moment, or one
 * that is not up to date yet. The query is then repeated until its timeout, after random pauses of growing length.
 * Other failures are not repeated. Runs on the caller's context.
 */
final class OwnerQuery<T> {
    private final Vertx vertx;
    private final String address;
    private final JsonObject body;
    private final long deadlineNanos;
    private final Counter retries;
    private final Promise<T> promise = Promise.promise();
    private final Backoff pauses =
            new Backoff(Duration.ofMillis(50), Duration.ofMillis(800), ThreadLocalRandom.current());

    private OwnerQuery(Vertx vertx, String address, JsonObject body, Duration timeout, Counter retries) {
        this.vertx = vertx;
        this.address = address;
        this.body = body;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
        this.retries = retries;
    }

    /**
     * Sends a query on a context of the given Vert.x. The future contains the body of the answer or fails with a
     * {@link ReplyException}.
     */
    static <T> Future<T> send(Vertx vertx, String address, JsonObject body, Duration timeout, Counter retries) {
        OwnerQuery<T> query = new OwnerQuery<>(vertx, address, body, timeout, retries);
        query.send();
        return query.promise.future();
    }

    private void send() {
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(Math.max(1, millisLeft()));
        vertx.eventBus()
                .<T>request(address, body, options)
                .onComplete(answer -> promise.complete(answer.body()), this::failed);
    }

    private void failed(Throwable failure) {
        long pause = pauses.nextMillis();
        if (!isTemporary(failure) || pause >= millisLeft()) {
            promise.fail(failure);
            return;
        }
        retries.increment();
        vertx.setTimer(pause, timer -> send());
    }

    private long millisLeft() {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    }

    private static boolean isTemporary(Throwable failure) {
        return failure instanceof ReplyException reply
                && (reply.failureType() == ReplyFailure.NO_HANDLERS || reply.failureCode() == Observers.NOT_READY);
    }
}
