package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchHeader;
import io.vertx.core.eventbus.EventBus;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Numbers and publishes the batches of one partition, for a stage that only has observers. It never waits for them.
 * {@link #observers} have bounded windows and read missed batches from the stage's log. Consumers at the stage's
 * address itself get every batch without back-pressure, which only the failure suite uses. Used on one context.
 */
public final class BatchPublisher<B extends Batch> {
    private final EventBus bus;
    private final Stage stage;
    private final int partition;
    private final long epoch;
    private final LongSupplier clockNanos;
    private long sequence;
    private final Observers<B> observers;
    private @Nullable B newest;
    private long published;

    /**
     * Creates the publisher of a partition's owner.
     *
     * @param epoch the owner's epoch, higher than that of every earlier owner
     * @param after sequence of the last batch that an earlier owner published, or 0
     * @param clockNanos nanoseconds since 1970
     */
    public BatchPublisher(
            EventBus bus,
            Stage stage,
            int partition,
            long epoch,
            long after,
            LongSupplier clockNanos,
            FlowCounters counters) {
        this.bus = bus;
        this.stage = stage;
        this.partition = partition;
        this.epoch = epoch;
        this.sequence = after;
        this.published = after;
        this.clockNanos = clockNanos;
        this.observers = new Observers<>(
                bus, stage, partition, epoch, after, clockNanos, counters, since -> Objects.requireNonNull(newest));
    }

    /** The observers of the partition. */
    public Observers<B> observers() {
        return observers;
    }

    /** Announces this owner, so that observers check for missed batches. */
    public void announce() {
        observers.announce();
    }

    /**
     * Creates the batch with the next sequence, for {@link #publish}. The parameters are those of {@link BatchHeader}.
     */
    public B number(long watermark, long ingestedNanos, Function<BatchHeader, B> build) {
        sequence++;
        return build.apply(
                new BatchHeader(partition, epoch, sequence, watermark, ingestedNanos, clockNanos.getAsLong()));
    }

    /** Publishes a batch from {@link #number}, in the order of the sequences. */
    public void publish(B batch) {
        assert batch.header().sequence() == published + 1 : "batches are published in their order";
        published = batch.header().sequence();
        newest = batch;
        bus.publish(stage.address(partition), batch);
        observers.sent(batch);
    }

    /** A header with the last published sequence, for answers to queries. */
    public BatchHeader last(long watermark) {
        return new BatchHeader(partition, epoch, published, watermark, 0, clockNanos.getAsLong());
    }
}
