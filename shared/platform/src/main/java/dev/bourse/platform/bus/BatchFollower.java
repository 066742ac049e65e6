package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.flow.InboundSequence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/**
 * Follows the batches of one partition as an observer and delivers each once and in order. It reads the stage's log
 * first, then receives live batches. After a gap it reads the log again, where its slot keeps the batches. Batches that
 * the log dropped before they were read count as lost, except those from before the start. All calls and handlers run
 * on the context that created it.
 */
public final class BatchFollower<B extends Batch> {
    private static final long HOLD_MILLIS = 2_000;

    /**
     * After this many rows the position is reported early, so that a burst does not fill the log with batches already
     * read.
     */
    private static final int HOLD_ROWS = 1_024;

    private static final long RELEASE_MILLIS = 1_000;

    private final Vertx vertx;
    private final BatchSource<B> log;
    private final long timer;
    private final Stage stage;
    private final FlowCounters counters;
    private final Consumer<B> handler;
    private final InboundSequence sequence = new InboundSequence();
    private final CatchUp<B> catchUp;
    private final Observation<B> observation;
    private Future<Void> holding = Future.succeededFuture();
    private long held;
    private int rows;

    /** Starts with the oldest batch in the log. */
    public BatchFollower(
            Vertx vertx, Stage stage, int partition, BatchSource<B> log, FlowCounters counters, Consumer<B> handler) {
        this.vertx = vertx;
        this.log = log;
        this.stage = stage;
        this.counters = counters;
        this.handler = handler;
        this.catchUp = new CatchUp<>(vertx, stage, partition, log, sequence, counters, this::take);
        // A live batch can arrive, and cause the first reading, before the registration is confirmed.
        catchUp.startFromOldest();
        this.observation = new Observation<>(vertx, stage, partition, counters, new Observation.Listener<>() {
            @Override
            public void batch(B batch, long since) {
                onBatch(batch);
            }

            @Override
            public void answered(long ownersEpoch, long sent, long last) {
                if (last > sequence.applied()) {
                    catchUp.readUpTo(last);
                }
            }

            @Override
            public void announced() {
                catchUp.readToEnd();
            }
        });
        this.timer = vertx.setPeriodic(HOLD_MILLIS, due -> hold());
        catchUp.handler(this::hold);
        registered().onSuccess(done -> catchUp.readToEnd());
    }

    /** Completes when this follower can receive batches from all members. */
    public Future<Void> registered() {
        return observation.registered();
    }

    /** True after the log was read to its end. A gap resets it to false. Safe for all threads. */
    public boolean caughtUp() {
        return catchUp.done();
    }

    /** Stops following. */
    public Future<Void> close() {
        catchUp.close();
        vertx.cancelTimer(timer);
        held = Long.MAX_VALUE;
        Future<Void> unobserved = observation.close();
        Future<Void> released = holding.transform(last -> log.hold(Long.MAX_VALUE));
        // If the log does not answer, the slot expires as it does for a dead reader.
        return Future.any(released.otherwiseEmpty(), vertx.timer(RELEASE_MILLIS))
                .transform(either -> unobserved);
    }

    /** Reports this follower's position to the log, unless it is still behind. */
    private void hold() {
        long applied = sequence.applied();
        if (applied > held && catchUp.done() && holding.isComplete()) {
            rows = 0;
            holding = log.hold(applied).onSuccess(kept -> held = Math.max(held, applied));
        }
    }

    private void take(B batch) {
        handler.accept(batch);
        catchUp.processed(batch.header().sequence());
        rows += batch.size();
        if (rows >= HOLD_ROWS) {
            hold();
        }
    }

    private void onBatch(B batch) {
        long number = batch.header().sequence();
        switch (sequence.receive(batch.header().epoch(), number)) {
            case APPLY -> {
                take(batch);
                catchUp.receivedLive();
            }
            case DUPLICATE -> counters.duplicate(stage);
            case STALE_EPOCH -> counters.staleEpoch(stage);
            case GAP -> {
                if (catchUp.done()) {
                    counters.gap(stage);
                }
                catchUp.readUpTo(number);
            }
        }
    }
}
