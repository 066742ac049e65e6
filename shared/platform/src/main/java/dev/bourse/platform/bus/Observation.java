package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.UUID;

/**
 * The observer's side of {@link Observers}. It requests the batches of a partition from its owner and acknowledges
 * them. It repeats the request after a change of the owner, after a silence, and until an owner answers. All calls and
 * handlers run on the context that created it.
 */
public final class Observation<B extends Batch> {
    private static final long CHECK_MILLIS = 2_000;
    /** Number of batches after which an acknowledgement is sent: a quarter of the window. The same applies to rows. */
    private static final int ACKNOWLEDGE_BATCHES = 8;

    private static final int ACKNOWLEDGE_ROWS = 256;

    private final Vertx vertx;
    private final Stage stage;
    private final int partition;
    private final FlowCounters counters;
    private final Listener<B> listener;
    private final String address;
    private final MessageConsumer<B> consumer;
    private final MessageConsumer<JsonObject> owners;
    private final long timer;
    private final OwnerRequest<JsonObject> request;
    private boolean closed;
    private boolean active;
    private long epoch;
    private long received;
    private int batches;
    private int rows;

    /** Receives the batches of an observation. */
    public interface Listener<B extends Batch> {
        /**
         * Called for each batch.
         *
         * @param since the batch that was sent before. If batches between them are missing, this batch replaces them,
         *     or they are in the stage's log
         */
        void batch(B batch, long since);

        /**
         * Called when an owner has answered. Its batches follow.
         *
         * @param ownersEpoch the owner's epoch
         * @param sent the last batch that the owner sent to this observer. It has arrived or is lost
         * @param last the newest batch of the partition
         */
        void answered(long ownersEpoch, long sent, long last);

        /** Called when a new owner announces itself. Batches of its predecessor may be in the stage's log. */
        default void announced() {}
    }

    /** Starts the observation. */
    public Observation(Vertx vertx, Stage stage, int partition, FlowCounters counters, Listener<B> listener) {
        this.vertx = vertx;
        this.stage = stage;
        this.partition = partition;
        this.counters = counters;
        this.listener = listener;
        this.address = stage.address(partition) + ".to." + UUID.randomUUID();
        this.request = new OwnerRequest<>(
                vertx, stage.query(partition), this::observe, this::answered, () -> counters.senderAbsent(stage));
        this.consumer = vertx.eventBus().consumer(address, this::received);
        this.owners = vertx.eventBus().consumer(stage.sender(partition), this::announced);
        this.timer =
                vertx.setPeriodic(CHECK_MILLIS + Jitter.random().nextLong(CHECK_MILLIS / 4), late -> checkActivity());
        registered().onSuccess(registered -> request.ask());
    }

    /** Completes when batches from all members can arrive. */
    public Future<Void> registered() {
        return Future.all(consumer.completion(), owners.completion()).mapEmpty();
    }

    /** Ends the observation. */
    public Future<Void> close() {
        closed = true;
        vertx.cancelTimer(timer);
        request.close();
        vertx.eventBus().send(stage.query(partition), operation(Observers.LEAVE));
        return Future.join(consumer.unregister(), owners.unregister()).mapEmpty();
    }

    private void received(Message<B> message) {
        B batch = message.body();
        long sequence = batch.header().sequence();
        if (closed) {
            return;
        }
        if (batch.header().epoch() < epoch) {
            counters.staleEpoch(stage);
            return;
        }
        active = true;
        String since = message.headers().get(Observers.SINCE);
        listener.batch(batch, since == null ? sequence - 1 : Long.parseLong(since));
        received = sequence;
        batches++;
        rows += batch.size();
        if (batches >= ACKNOWLEDGE_BATCHES || rows >= ACKNOWLEDGE_ROWS) {
            vertx.eventBus().send(stage.query(partition), operation(Observers.OBSERVED));
            resetCounts();
        }
    }

    /** An owner that returned to a checkpoint announces itself again with the same epoch. */
    private void announced(Message<JsonObject> owner) {
        if (owner.body().getLong("epoch") < epoch) {
            return;
        }
        listener.announced();
        request.ownerChanged();
    }

    /**
     * Repeats the request after a silence. The owner may have removed this observer or may wait for an acknowledgement.
     */
    private void checkActivity() {
        if (!active || batches > 0) {
            request.ask();
        }
        active = false;
    }

    private JsonObject observe() {
        resetCounts();
        return operation(Observers.OBSERVE);
    }

    private boolean answered(JsonObject owner) {
        long ownersEpoch = owner.getLong("epoch");
        if (ownersEpoch < epoch) {
            counters.staleEpoch(stage);
            return false;
        }
        active = true;
        epoch = ownersEpoch;
        long sent = owner.getLong("sent");
        boolean missed = sent != received;
        received = sent;
        listener.answered(epoch, sent, owner.getLong("last"));
        if (missed) {
            // Lost batches must not stay in the owner's window.
            vertx.eventBus().send(stage.query(partition), operation(Observers.OBSERVED));
        }
        return true;
    }

    private void resetCounts() {
        batches = 0;
        rows = 0;
    }

    private JsonObject operation(String op) {
        return new JsonObject().put("op", op).put("observer", address).put("sequence", received);
    }
}
