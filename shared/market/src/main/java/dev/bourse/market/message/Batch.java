package dev.bourse.market.message;

/**
 * An immutable batch of one partition. Within a process it is passed by reference, so its arrays must not be changed.
 * Between processes it is passed in the form of {@link BatchCodec}.
 */
public sealed interface Batch permits TickBatch, StateBatch, SignalBatch {
    /** The partition, epoch, sequence and times of this batch. */
    BatchHeader header();

    /** The number of ticks, states or signals. It is 0 for a batch that only moves the watermark. */
    int size();
}
