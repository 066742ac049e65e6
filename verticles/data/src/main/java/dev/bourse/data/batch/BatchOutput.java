package dev.bourse.data.batch;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import java.util.Map;
import java.util.function.Function;

/** Accepts the batches of a {@link PartitionBatcher}. */
public interface BatchOutput {
    /** Whether it accepts a batch now. */
    boolean ready();

    /**
     * Current positions of the feeds by name, after the last tick that each has offered. Empty if positions are not
     * stored.
     */
    default Map<String, FeedPosition> positions() {
        return Map.of();
    }

    /**
     * Accepts a batch. Call only if {@link #ready}. No tick may be offered or flushed before the method returns.
     *
     * @param positions positions of the feeds after the last tick of the batch
     * @param build creates the batch from its header
     */
    void send(
            long watermark,
            long ingestedNanos,
            Map<String, FeedPosition> positions,
            Function<BatchHeader, TickBatch> build);
}
