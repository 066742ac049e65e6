package dev.bourse.data;

import dev.bourse.data.batch.OverflowPolicy;
import dev.bourse.data.batch.PartitionBatcher;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the ticks of derived topics from the state group, and adds each one once to its partition. Replies when they
 * are in the log. The state group repeats a request until then. Runs on the context of the data verticle.
 */
final class DerivedTickReceiver {
    /**
     * The name under which this receiver's position is stored with those of the feeds. The position has the time of
     * each topic's last tick.
     */
    static final String NAME = "derived";

    private static final int UNAVAILABLE = 503;

    private final Node node;
    private final int partition;
    private final PartitionBatcher batcher;
    private final Map<String, Long> accepted;
    private final MessageConsumer<JsonObject> consumer;
    private FeedPosition logged;
    private @Nullable Message<JsonObject> pending;
    private boolean closed;

    /** @param after position of the last ticks in the log */
    DerivedTickReceiver(Node node, int partition, PartitionBatcher batcher, FeedPosition after) {
        this.node = node;
        this.partition = partition;
        this.batcher = batcher;
        this.accepted = new HashMap<>(after.marks());
        this.logged = after;
        this.consumer = node.vertx().eventBus().consumer(NAME + "." + partition, this::received);
    }

    /** The last ticks that were passed to the batcher. */
    FeedPosition position() {
        return new FeedPosition(accepted);
    }

    /** The ticks up to this position are in the log. */
    void logged(FeedPosition upTo) {
        logged = upTo;
        if (pending != null && logged.marks().equals(accepted)) {
            pending.reply(new JsonObject());
            pending = null;
        }
    }

    /** Accepts no more ticks. A pending request fails, so that the state group repeats it to the next owner. */
    Future<Void> close() {
        closed = true;
        failPending("is moving to another process");
        return consumer.unregister();
    }

    private void received(Message<JsonObject> request) {
        failPending("has a newer request");
        pending = request;
        if (closed || !request.body().getJsonArray("ticks").stream().allMatch(tick -> offer((JsonArray) tick))) {
            failPending("has no capacity for more derived ticks");
            return;
        }
        batcher.flush(node.clock().nanos());
        logged(node.logs().ticks().keeps() ? logged : position());
    }

    /** @param tick instrument, time, price and flags */
    private boolean offer(JsonArray tick) {
        int instrument = tick.getInteger(0);
        long time = tick.getLong(1);
        String mark = Integer.toString(instrument);
        if (time <= accepted.getOrDefault(mark, Long.MIN_VALUE)) {
            return true;
        }
        // A derived topic has no warm-up to wait for.
        batcher.warmUps().release(instrument);
        boolean offered = batcher.offer(
                OverflowPolicy.BLOCK,
                instrument,
                1,
                time,
                tick.getLong(2),
                0,
                tick.getInteger(3),
                node.clock().nanos());
        if (offered) {
            accepted.put(mark, time);
        }
        return offered;
    }

    private void failPending(String reason) {
        if (pending != null) {
            pending.fail(UNAVAILABLE, "partition " + partition + " " + reason);
            pending = null;
        }
    }
}
