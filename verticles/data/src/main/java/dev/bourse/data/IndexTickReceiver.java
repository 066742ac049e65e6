package dev.bourse.data;

import dev.bourse.data.batch.OverflowPolicy;
import dev.bourse.data.batch.PartitionBatcher;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.shared.cluster.Node;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.instrument.Universe;
import dev.bourse.shared.message.TickFlags;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the ticks of the index from the state group, and adds each minute once to the partition of the index. Replies
 * when the tick is in the log. Runs on the context of the data verticle.
 */
final class IndexTickReceiver {
    /** Name of its position among those of the feeds. */
    static final String NAME = "index";

    /** Event bus address of the owner of the partition of the index, see {@code docs/protocol/batches.md}. */
    static final String ADDRESS = "index.tick";

    private static final String MINUTE = "minute";
    private static final int UNAVAILABLE = 503;

    private record Request(long minute, Message<JsonObject> message) {}

    private final Node node;
    private final int partition;
    private final PartitionBatcher batcher;
    private final Queue<Request> pending = new ArrayDeque<>();
    private @Nullable MessageConsumer<JsonObject> consumer;
    private long accepted;
    private long logged;
    private boolean closed;

    /** @param after position of the last minute in the log */
    IndexTickReceiver(Node node, int partition, PartitionBatcher batcher, FeedPosition after) {
        this.node = node;
        this.partition = partition;
        this.batcher = batcher;
        this.accepted = after.mark(MINUTE);
        this.logged = accepted;
    }

    /**
     * Starts to accept ticks if the index is an instrument of this partition. Call again when instruments are added.
     */
    void open(Universe universe) {
        Optional<Instrument> index = universe.bySymbol(Instrument.INDEX);
        if (consumer == null
                && !closed
                && index.isPresent()
                && node.partitions().of(index.get().id()) == partition) {
            int instrument = index.get().id();
            consumer = node.vertx().eventBus().consumer(ADDRESS, message -> received(instrument, message));
        }
    }

    /** The last minute that was passed to the batcher. */
    FeedPosition position() {
        return accepted == 0 ? FeedPosition.START : new FeedPosition(Map.of(MINUTE, accepted));
    }

    /** Replies to the requests up to this position, because their ticks are in the log. */
    void logged(FeedPosition upTo) {
        logged = Math.max(logged, upTo.mark(MINUTE));
        while (!pending.isEmpty() && pending.element().minute() <= logged) {
            answer(pending.remove().message(), "ok");
        }
    }

    /** Accepts no more ticks. Pending requests fail, so that the state group repeats them to the next owner. */
    Future<Void> close() {
        closed = true;
        pending.forEach(request ->
                request.message().fail(UNAVAILABLE, "partition " + partition + " is moving to another process"));
        pending.clear();
        MessageConsumer<JsonObject> open = consumer;
        return open == null ? Future.succeededFuture() : open.unregister();
    }

    private void received(int instrument, Message<JsonObject> message) {
        JsonObject tick = message.body();
        long minute = tick.getLong(MINUTE);
        if (minute <= logged) {
            answer(message, "known");
        } else if (closed || (minute > accepted && !offer(tick, instrument))) {
            message.fail(UNAVAILABLE, "partition " + partition + " has no room for the tick of the index");
        } else {
            accepted = Math.max(accepted, minute);
            pending.add(new Request(minute, message));
            if (!node.logs().ticks().keeps()) {
                logged(position());
            }
        }
    }

    private boolean offer(JsonObject tick, int instrument) {
        boolean offered = batcher.offer(
                OverflowPolicy.BLOCK,
                instrument,
                1,
                tick.getLong("time"),
                tick.getLong("price"),
                0,
                TickFlags.TRADE,
                node.clock().nanos());
        if (offered) {
            node.vertx().runOnContext(next -> batcher.flush(node.clock().nanos()));
        }
        return offered;
    }

    private static void answer(Message<JsonObject> message, String outcome) {
        message.reply(new JsonObject().put("outcome", outcome));
    }
}
