package dev.bourse.platform.bus;

import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A request to the owner of a partition that is repeated until it is answered. One request is open at a time. If the
 * owner has died, the request ends soon after its successor has announced itself. All calls and handlers run on one
 * context.
 *
 * @param <T> the body of the answer
 */
public final class OwnerRequest<T> {
    /** After a failover, the successor often answers within milliseconds, but it may also start much later. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** The timeout doubles after each failure, so that a slow owner can answer. */
    private static final long FIRST_TIMEOUT_MILLIS = 500;

    private static final long LONGEST_TIMEOUT_MILLIS = 4_000;

    /** Remaining time of an open request after a successor has announced itself. */
    private static final long SUCCESSOR_MILLIS = 100;

    private static final long NONE = -1;

    private final Vertx vertx;
    private final String address;
    private final Supplier<JsonObject> body;
    private final Predicate<T> answered;
    private final Runnable absent;
    private final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE, Jitter.random());
    private final long firstTimeoutMillis;
    private long timeoutMillis;
    /** Number of the newest request. Answers to earlier ones are ignored. */
    private long newest;

    private long pause = NONE;
    private boolean open;
    private boolean repeat;
    private boolean successor;
    private boolean closed;

    /**
     * @param body creates the body of each request
     * @param answered takes an answer. It returns false if the answer came from a former owner, so that the request is
     *     repeated
     * @param absent called each time a request failed and is repeated after a pause
     */
    public OwnerRequest(
            Vertx vertx, String address, Supplier<JsonObject> body, Predicate<T> answered, Runnable absent) {
        this(vertx, address, body, answered, absent, FIRST_TIMEOUT_MILLIS);
    }

    OwnerRequest(
            Vertx vertx,
            String address,
            Supplier<JsonObject> body,
            Predicate<T> answered,
            Runnable absent,
            long firstTimeoutMillis) {
        this.vertx = vertx;
        this.address = address;
        this.body = body;
        this.answered = answered;
        this.absent = absent;
        this.firstTimeoutMillis = firstTimeoutMillis;
        this.timeoutMillis = firstTimeoutMillis;
    }

    /** Sends the request now. If one is open, another follows its answer. */
    public void ask() {
        if (open) {
            repeat = true;
        } else {
            send();
        }
    }

    /** The partition has another owner: sends the request to it, even if one to the former owner is open. */
    public void ownerChanged() {
        if (!open) {
            send();
            return;
        }
        successor = true;
        long before = newest;
        vertx.setTimer(SUCCESSOR_MILLIS, late -> {
            if (open && newest == before) {
                send();
            }
        });
    }

    /** Whether a request has been sent and may still be answered. */
    public boolean isOpen() {
        return open;
    }

    /** Sends no further request and ignores answers. */
    public void close() {
        closed = true;
        endPause();
    }

    private void send() {
        endPause();
        if (closed) {
            return;
        }
        open = true;
        repeat = false;
        successor = false;
        long number = ++newest;
        vertx.eventBus()
                .<T>request(address, body.get(), new DeliveryOptions().setSendTimeout(timeoutMillis))
                .onComplete(
                        answer -> {
                            if (isAwaited(number)) {
                                take(answer.body());
                            }
                        },
                        failure -> {
                            if (isAwaited(number)) {
                                failed(failure);
                            }
                        });
    }

    private boolean isAwaited(long number) {
        return !closed && open && number == newest;
    }

    private void take(T answer) {
        boolean further = repeat;
        open = false;
        if (!answered.test(answer)) {
            sendLater();
            return;
        }
        pauses.reset();
        timeoutMillis = firstTimeoutMillis;
        if (further && !open) {
            send();
        }
    }

    private void failed(Throwable failure) {
        open = false;
        if (failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.TIMEOUT) {
            timeoutMillis = Math.max(timeoutMillis, Math.min(LONGEST_TIMEOUT_MILLIS, 2 * timeoutMillis));
        }
        sendLater();
    }

    private void sendLater() {
        if (open || closed) {
            return;
        }
        if (successor) {
            send();
            return;
        }
        absent.run();
        pause = vertx.setTimer(pauses.nextMillis(), over -> {
            pause = NONE;
            send();
        });
    }

    private void endPause() {
        if (pause != NONE) {
            vertx.cancelTimer(pause);
            pause = NONE;
        }
    }
}
