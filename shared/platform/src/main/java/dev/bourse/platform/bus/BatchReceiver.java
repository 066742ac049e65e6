package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.flow.InboundSequence;
import dev.bourse.platform.log.LostLog;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the batches of one partition, each once and in order, with back-pressure on the sender. It sends attach
 * requests until a sender answers, and again after a gap. It drops stale and repeated batches. Call
 * {@link #acknowledge} after a batch was processed, because unacknowledged batches fill the sender's window. All calls
 * and handlers run on the context that created it.
 */
public final class BatchReceiver<B extends Batch> {
    private static final long REPEAT_MILLIS = 1_000;

    private final Vertx vertx;
    private final Stage stage;
    private final int partition;
    private final Consumer<B> handler;
    private final FlowCounters counters;
    private final ReceiverProgress progress;
    private final InboundSequence sequence;
    private final MessageConsumer<B> consumer;
    private final MessageConsumer<JsonObject> senders;
    private final Promise<Void> found = Promise.promise();
    private final OwnerRequest<JsonObject> attachment;
    private boolean senderAnswered;
    private long announcedEpoch;
    private long attachedEpoch;
    private long repeatTimer = -1;
    private volatile long acknowledgedSequence;
    private volatile long newest;
    private volatile long lostBatches;
    private final @Nullable CatchUp<B> catchUp;

    /** Starts after the last applied batch in {@code resume}. Batches that the sender no longer has are lost. */
    public BatchReceiver(
            Vertx vertx,
            Stage stage,
            int partition,
            InboundSequence resume,
            FlowCounters counters,
            Consumer<B> handler) {
        this(vertx, stage, partition, resume, null, counters, handler);
    }

    /**
     * As the other constructor, but with a log of all batches. The receiver reads the log at the start and after each
     * gap, then receives live batches. At most one slice of the log waits for acknowledgements.
     *
     * @param log null if there is none
     */
    public BatchReceiver(
            Vertx vertx,
            Stage stage,
            int partition,
            InboundSequence resume,
            @Nullable BatchSource<B> log,
            FlowCounters counters,
            Consumer<B> handler) {
        this.vertx = vertx;
        this.stage = stage;
        this.partition = partition;
        this.handler = handler;
        this.counters = counters;
        this.progress = ReceiverProgress.of(vertx);
        this.sequence = resume;
        this.acknowledgedSequence = resume.applied();
        this.catchUp = log == null ? null : new CatchUp<>(vertx, stage, partition, log, resume, counters, handler);
        this.attachment = new OwnerRequest<>(
                vertx, stage.control(partition), this::request, this::attached, () -> counters.senderAbsent(stage));
        this.consumer = vertx.eventBus().consumer(stage.address(partition), this::onBatch);
        this.senders = vertx.eventBus().consumer(stage.sender(partition), this::onSender);
        consumer.completion().onSuccess(registered -> {
            attach();
            if (catchUp != null) {
                catchUp.readToEnd();
            }
        });
    }

    /** Completes when this receiver can receive batches from all members. */
    public Future<Void> registered() {
        return consumer.completion();
    }

    /** Completes when a sender has answered for the first time. */
    public Future<Void> senderFound() {
        return found.future();
    }

    /** Confirms that a batch and all before it were processed. The sender may drop them. */
    public void acknowledge(B batch) {
        assert batch.header().sequence() <= sequence.applied() : "only a received batch is acknowledged";
        assert batch.header().sequence() >= acknowledgedSequence : "batches are acknowledged in their order";
        acknowledgedSequence = batch.header().sequence();
        progress.acknowledged(stage, partition, acknowledgedSequence);
        sendAcknowledgement();
        if (catchUp != null) {
            catchUp.processed(acknowledgedSequence);
        }
    }

    /**
     * True after the log was read to its end, and always without a log. A gap resets it to false. Safe for all threads.
     */
    public boolean caughtUp() {
        return catchUp == null || catchUp.done();
    }

    /** Sets the handler that runs each time all batches of the log were processed. Without a log it never runs. */
    public void caughtUpHandler(Runnable handler) {
        if (catchUp != null) {
            catchUp.handler(handler);
        }
    }

    /** Number of known batches that were not processed yet. Safe for all threads. */
    public long lag() {
        long known = catchUp == null ? newest : Math.max(newest, catchUp.newest());
        return Math.max(0, known - acknowledgedSequence);
    }

    /** Number of skipped batches that neither the sender nor a log has any more. Safe for all threads. */
    public long lost() {
        return catchUp == null ? lostBatches : lostBatches + catchUp.lost();
    }

    /** Stops receiving. */
    public Future<Void> close() {
        attachment.close();
        vertx.cancelTimer(repeatTimer);
        progress.forget(stage, partition);
        if (catchUp != null) {
            catchUp.close();
        }
        return Future.join(consumer.unregister(), senders.unregister()).mapEmpty();
    }

    /**
     * A sender announces itself until a receiver attaches. This includes a sender that restarted with the same epoch. A
     * late batch of its predecessor may look like an answer from it.
     */
    private void onSender(Message<JsonObject> announcement) {
        long epoch = announcement.body().getLong("epoch");
        if (epoch < announcedEpoch || epoch < attachedEpoch) {
            return;
        }
        boolean isNewOwner = epoch > announcedEpoch;
        announcedEpoch = epoch;
        senderAnswered = false;
        if (isNewOwner) {
            attachment.ownerChanged();
        } else {
            attach();
        }
    }

    private void onBatch(Message<B> message) {
        B batch = message.body();
        newest = Math.max(newest, batch.header().sequence());
        switch (sequence.receive(batch.header().epoch(), batch.header().sequence())) {
            case APPLY -> {
                // Late batches of an earlier owner do not prove that its successor has answered.
                senderAnswered = batch.header().epoch() >= announcedEpoch;
                if (catchUp != null) {
                    catchUp.receivedLive();
                }
                handler.accept(batch);
            }
            case DUPLICATE -> {
                counters.duplicate(stage);
                sendAcknowledgement();
            }
            case STALE_EPOCH -> counters.staleEpoch(stage);
            case GAP -> onGap(batch.header().sequence());
        }
    }

    private void onGap(long number) {
        if (catchUp != null) {
            if (catchUp.done()) {
                counters.gap(stage);
            }
            catchUp.readUpTo(number);
            return;
        }
        counters.gap(stage);
        if (senderAnswered) {
            senderAnswered = false;
            attach();
        }
    }

    private void attach() {
        // Each request makes the sender send all batches in its window again.
        if (!senderAnswered && !attachment.isOpen()) {
            attachment.ask();
        }
    }

    private JsonObject request() {
        return new JsonObject()
                .put("type", "attach")
                .put("epoch", sequence.epoch())
                .put("sequence", sequence.applied());
    }

    /**
     * Handles the sender's answer, which arrives before the batches that are sent again. Returns false if a newer owner
     * has announced itself in the meantime.
     */
    private boolean attached(JsonObject sender) {
        found.tryComplete();
        attachedEpoch = sender.getLong("epoch");
        senderAnswered = attachedEpoch >= announcedEpoch;
        if (catchUp != null) {
            catchUp.readToEnd();
        } else {
            long lost = sequence.resumeAt(attachedEpoch, sender.getLong("first"));
            if (lost > 0 && !LostLog.isAcceptedGap(sequence.applied() - lost, sequence.applied() + 1)) {
                long all = lostBatches + lost;
                lostBatches = all;
                counters.lost(stage, lost);
            }
            expect(sender.getLong("last", 0L));
        }
        if (acknowledgedSequence > 0) {
            // The acknowledgement may have gone to an earlier owner, or was lost.
            sendAcknowledgement();
        }
        return senderAnswered;
    }

    /**
     * Attaches again if the batches that the sender repeats do not arrive. The sender does not watch them if an earlier
     * receiver has acknowledged them, and it may have no further batch that would show the gap.
     */
    private void expect(long last) {
        vertx.cancelTimer(repeatTimer);
        long before = sequence.applied();
        if (before < last) {
            repeatTimer = vertx.setTimer(REPEAT_MILLIS, due -> {
                if (sequence.applied() > before) {
                    expect(last);
                } else {
                    senderAnswered = false;
                    attach();
                }
            });
        }
    }

    /** Uses the newest owner's epoch. That owner sends its predecessor's batches again with the same sequences. */
    private void sendAcknowledgement() {
        vertx.eventBus()
                .send(
                        stage.control(partition),
                        new JsonObject()
                                .put("type", "acknowledge")
                                .put("epoch", Math.max(sequence.epoch(), attachedEpoch))
                                .put("sequence", acknowledgedSequence));
    }
}
