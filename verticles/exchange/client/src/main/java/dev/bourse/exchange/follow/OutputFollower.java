package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.state.Timelines;

/** Receives the start of a model, and then all outputs after it, on the thread that polls. */
public interface OutputFollower extends NumberedOutputConsumer {
    /** Returns the start of a model that has no snapshot. If this method throws an exception, it is called again. */
    default ModelStart first() {
        return ModelStart.first();
    }

    /**
     * Returns whether the follower writes records, in which no output may be missing. It then gets purged outputs from
     * the archive, where another follower would start again from the newest state of the exchange.
     */
    default boolean keepsRecords() {
        return false;
    }

    /**
     * Called at each start of a follower that keeps records, before {@link #first}. It compares the records with the
     * exchange, and takes back those of an abandoned branch. If this method throws an exception, it is called again.
     *
     * @return the last output that the records have
     * @throws dev.bourse.exchange.output.ExchangeReplacedException if they belong to another exchange
     */
    default long resume(Timelines exchange) {
        return 0;
    }

    /**
     * Returns whether the records may continue with a gap if no archive has the next output. Otherwise the follower
     * waits for that output.
     */
    default boolean acceptsGap(long firstMissing) {
        return true;
    }

    /**
     * Called when a restore has abandoned outputs that the follower has received. It then begins again.
     *
     * @throws dev.bourse.exchange.output.ExchangeReplacedException if it must stop instead
     */
    default void onAbandoned(String what) {}

    /**
     * Called before the first output, and again if the outputs continue at another start. The follower discards its old
     * model and fills a new one.
     *
     * @throws dev.bourse.market.snapshot.SnapshotException if {@link ModelStart#fill} throws it. Another start is then
     *     tried
     */
    void begin(ModelStart start);
}
