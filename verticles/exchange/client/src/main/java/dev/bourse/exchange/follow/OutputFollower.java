package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.NumberedOutputConsumer;

/** Receives the start of a model, and then all outputs after it, on the thread that polls. */
public interface OutputFollower extends NumberedOutputConsumer {
    /** Returns the start of a model that has no snapshot. If this method throws an exception, it is called again. */
    default ModelStart first() {
        return ModelStart.first();
    }

    /**
     * Called before the first output, and again if the outputs continue at another start. The follower discards its old
     * model and fills a new one.
     *
     * @throws dev.bourse.market.snapshot.SnapshotException if {@link ModelStart#fill} throws it. Another start is then
     *     tried
     */
    void begin(ModelStart start);
}
