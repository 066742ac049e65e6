package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import io.vertx.core.Future;
import java.util.List;

/** A source of one partition's batches that were not received live, such as a log. */
@FunctionalInterface
public interface BatchSource<B extends Batch> {
    /**
     * Reads consecutive batches after a sequence. The slice is empty if there are none. Runs on the receiver's context.
     */
    Future<Slice<B>> read(long after);

    /** Whether a read can lack batches that were already sent, and that a later read will have. */
    default boolean canLag() {
        return false;
    }

    /** Asks the source to keep the batches after a sequence, or none after {@link Long#MAX_VALUE}. */
    default Future<Void> hold(long after) {
        return Future.succeededFuture();
    }

    /**
     * Consecutive batches of a source.
     *
     * @param first the oldest batch in the source, or the next one if it is empty
     * @param last the newest batch in the source, which may be after the slice
     * @param batches the batches
     */
    record Slice<B extends Batch>(long first, long last, List<B> batches) {
        /** Keeps a copy of the list. */
        public Slice {
            batches = List.copyOf(batches);
        }
    }
}
