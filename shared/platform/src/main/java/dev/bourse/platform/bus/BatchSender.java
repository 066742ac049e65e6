package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.platform.flow.OutboundWindow;
import dev.bourse.platform.flow.StallDetector;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Sends the batches of one partition as its owner. It sends only after a receiver has attached, and only as many
 * batches as fit into its window. Check {@link #ready()} first, or wait for the drain handler. If acknowledgements
 * stop, it sends its newest batch again, which the receiver always answers. All calls and handlers run on the context
 * that created it.
 */
public final class BatchSender<B extends Batch> {
    /** Failure code of an attach request that the receiver must repeat. */
    private static final int RETRY = 409;

    private static final long CHECK_MILLIS = 1_000;

    private final Vertx vertx;
    private final EventBus bus;
    private final Stage stage;
    private final int partition;
    private final LongSupplier clockNanos;
    private final OutboundWindow<B> window;
    private final MessageConsumer<JsonObject> control;
    private final StallDetector stallDetector = new StallDetector();
    private final long timer;
    private Runnable drained = () -> {};
    private LongPredicate rewinds = applied -> false;
    private boolean attached;

    /**
     * @param epoch the owner's epoch, higher than that of every earlier owner
     * @param after sequence of the last batch that an earlier owner sent, or 0
     * @param windowBatches maximum number of batches in flight
     * @param clockNanos nanoseconds since 1970
     */
    public BatchSender(
            Vertx vertx,
            Stage stage,
            int partition,
            long epoch,
            long after,
            int windowBatches,
            LongSupplier clockNanos) {
        this.vertx = vertx;
        this.bus = vertx.eventBus();
        this.stage = stage;
        this.partition = partition;
        this.clockNanos = clockNanos;
        this.window = new OutboundWindow<>(epoch, after, windowBatches);
        this.control = bus.consumer(stage.control(partition), this::onControl);
        control.completion().onSuccess(registered -> announce());
        this.timer = vertx.setPeriodic(CHECK_MILLIS, late -> check());
    }

    /** Completes when receivers on all members can reach this sender. */
    public Future<Void> registered() {
        return control.completion();
    }

    /** Whether a batch may be sent now. */
    public boolean ready() {
        return attached && window.hasRoom();
    }

    /** Number of batches in flight. */
    public int inFlight() {
        return window.inFlight();
    }

    /** Sets the handler that runs after an acknowledgement or an attachment, if a batch may be sent. */
    public void drainHandler(Runnable handler) {
        drained = handler;
    }

    /**
     * Sets the handler for a receiver that needs batches which this sender no longer holds. The handler gets the last
     * sequence that the receiver has. If it returns true, a new sender will send these batches again, and the receiver
     * must attach again. If it returns false, or without a handler, the receiver continues with the held batches and
     * counts the others as lost.
     */
    public void rewindHandler(LongPredicate handler) {
        rewinds = handler;
    }

    /** Keeps up to {@code maxRows} rows of acknowledged batches, for a receiver that restarts from its checkpoint. */
    public void retain(int maxRows) {
        window.retain(maxRows);
    }

    /** Drops acknowledged batches up to {@code sequence}, because no receiver needs them. */
    public void forget(long sequence) {
        window.forget(sequence);
    }

    /** Skips unsent batches that are lost. The next batch gets {@code sequence}. */
    public void skipTo(long sequence) {
        window.skipTo(sequence);
    }

    /** Sequence of the next batch. */
    public long nextSequence() {
        return window.nextSequence();
    }

    /**
     * Creates and publishes the next batch.
     *
     * @param watermark see {@link BatchHeader}
     * @param ingestedNanos see {@link BatchHeader}
     * @param build creates the batch from its header
     * @return the batch
     * @throws IllegalStateException if {@link #ready()} is false
     */
    public B send(long watermark, long ingestedNanos, Function<BatchHeader, B> build) {
        if (!ready()) {
            throw new IllegalStateException(stage.address(partition) + " has no receiver or no room in its window");
        }
        B batch = build.apply(new BatchHeader(
                partition, window.epoch(), window.nextSequence(), watermark, ingestedNanos, clockNanos.getAsLong()));
        window.sent(batch);
        bus.publish(stage.address(partition), batch);
        return batch;
    }

    /** A header with the last sent sequence, for answers to queries. */
    public BatchHeader last(long watermark) {
        return new BatchHeader(
                partition, window.epoch(), window.nextSequence() - 1, watermark, 0, clockNanos.getAsLong());
    }

    /** Stops answering receivers. Batches in flight stay unacknowledged. */
    public Future<Void> close() {
        attached = false;
        vertx.cancelTimer(timer);
        return control.unregister();
    }

    private void announce() {
        bus.publish(stage.sender(partition), new JsonObject().put("epoch", window.epoch()));
    }

    /**
     * Sends the newest batch again if acknowledgements stop. A receiver that has it acknowledges it again. Any other
     * receiver attaches again, even if it has missed this sender's announcement.
     */
    private void check() {
        if (!attached) {
            announce();
        } else if (stallDetector.look(window.inFlight(), window.firstUnacknowledged() - 1)) {
            window.newest().ifPresent(batch -> bus.publish(stage.address(partition), batch));
        }
    }

    private void onControl(Message<JsonObject> message) {
        JsonObject body = message.body();
        long epoch = body.getLong("epoch");
        long sequence = body.getLong("sequence");
        if ("attach".equals(body.getString("type"))) {
            if (sequence + 1 < window.firstHeld() && rewinds.test(sequence)) {
                attached = false;
                message.fail(RETRY, stage.address(partition) + ": a new sender resends the batches after " + sequence);
                return;
            }
            attached = true;
            message.reply(JsonObject.of(
                    "epoch", window.epoch(), "first", window.firstHeld(), "last", window.nextSequence() - 1));
            for (B batch : window.from(sequence + 1)) {
                bus.publish(stage.address(partition), batch);
            }
        } else {
            window.acknowledged(epoch, sequence);
        }
        if (ready()) {
            drained.run();
        }
    }
}
