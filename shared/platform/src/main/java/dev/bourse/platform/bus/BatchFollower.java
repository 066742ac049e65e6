package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.flow.InboundSequence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/**
 * Follows the batches of one partition as an observer and delivers each once and in order. It reads the stage's log
 * first, then receives live batches. After a gap it reads the log again. Batches that the log dropped before they were
 * read count as lost, except those from before the start. All calls and handlers run on the context that created it.
 */
public final class BatchFollower<B extends Batch> {
    private final Stage stage;
    private final FlowCounters counters;
    private final Consumer<B> handler;
    private final InboundSequence sequence = new InboundSequence();
    private final CatchUp<B> catchUp;
    private final Observation<B> observation;

    /** Starts with the oldest batch in the log. */
    public BatchFollower(
            Vertx vertx, Stage stage, int partition, BatchSource<B> log, FlowCounters counters, Consumer<B> handler) {
        this.stage = stage;
        this.counters = counters;
        this.handler = handler;
        this.catchUp = new CatchUp<>(vertx, stage, partition, log, sequence, counters, this::take);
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
        registered().onSuccess(done -> catchUp.startFromOldest());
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
        return observation.close();
    }

    private void take(B batch) {
        handler.accept(batch);
        catchUp.processed(batch.header().sequence());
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
