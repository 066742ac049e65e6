package dev.bourse.classification;

import dev.bourse.platform.bus.Stage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * Requests of the state group for checkpoints. A request names a batch of states. It is answered when a checkpoint of
 * that batch or a later one is stored. Only the newest request waits, because it includes the earlier ones. Used on the
 * partition's context.
 */
final class CheckpointRequests {
    private final MessageConsumer<JsonObject> consumer;
    private final Runnable requested;
    private @Nullable Message<JsonObject> waiting;
    private long confirmed;

    /**
     * @param confirmed the last batch of states that the stored checkpoint includes
     * @param requested called when a new checkpoint is needed
     */
    CheckpointRequests(Vertx vertx, int partition, long confirmed, Runnable requested) {
        this.confirmed = confirmed;
        this.requested = requested;
        this.consumer = vertx.eventBus().consumer(Stage.STATES.safe(partition), this::onRequest);
    }

    Future<Void> registered() {
        return consumer.completion();
    }

    /** Whether a checkpoint of the states up to {@code sequence} would answer the waiting request. */
    boolean isDue(long sequence) {
        return waiting != null && sequenceOf(waiting) <= sequence;
    }

    /** A checkpoint was stored. Answers the waiting request if the checkpoint includes its batch. */
    void stored(long sequence) {
        confirmed = Math.max(confirmed, sequence);
        Message<JsonObject> request = waiting;
        if (request != null && sequenceOf(request) <= confirmed) {
            waiting = null;
            request.reply(new JsonObject().put("sequence", confirmed));
        }
    }

    /** The checkpoint was not stored. Fails the waiting request, which the state group then repeats. */
    void failed(Throwable failure) {
        Message<JsonObject> request = waiting;
        if (request != null) {
            waiting = null;
            request.fail(503, String.valueOf(failure.getMessage()));
        }
    }

    Future<Void> stop() {
        return consumer.unregister();
    }

    private void onRequest(Message<JsonObject> request) {
        Message<JsonObject> before = waiting;
        if (before != null) {
            before.fail(409, "replaced by a newer request");
        }
        waiting = request;
        stored(confirmed);
        if (waiting != null) {
            requested.run();
        }
    }

    private static long sequenceOf(Message<JsonObject> request) {
        return request.body().getLong("sequence");
    }
}
