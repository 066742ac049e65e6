package dev.bourse.platform.telemetry;

import dev.bourse.market.message.Batch;

/** Records the latency of a hop. Safe for all threads. Recording allocates nothing. */
@FunctionalInterface
public interface Hop {
    /** The partition of the exchange's messages. */
    int NO_PARTITION = -1;

    /**
     * Records a latency in nanoseconds. Negative values count as 0, because the clocks of two machines may differ. The
     * maximum is one hour.
     */
    void record(long nanos);

    /**
     * Records the latency of a message, with the values that identify it in the traffic around a breach.
     *
     * @param items its number of ticks, states, commands or outputs
     * @param partition its partition, or {@link #NO_PARTITION}
     * @param sequence the number of the batch, or of the exchange's last output
     */
    default void record(long nanos, int items, int partition, long sequence) {
        record(nanos);
    }

    /** Records the latency of a batch, unless it only moves the watermark. */
    default void record(long nanos, Batch batch) {
        if (batch.size() > 0) {
            record(
                    nanos,
                    batch.size(),
                    batch.header().partition(),
                    batch.header().sequence());
        }
    }
}
