package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * The replay logs of one stage in the cluster. Each partition has a {@link dev.bourse.platform.log.PartitionLog} with a
 * backup in another process. Futures complete on the caller's context. Failed calls may be repeated. Safe for all
 * threads.
 */
public interface ReplayLog {
    /** False if nothing is stored, because this process runs without a cluster. Then every append succeeds. */
    boolean keeps();

    /** Whether a read can come from a replica that lacks the latest entries. They are never lost, so read again. */
    default boolean isReplicated() {
        return false;
    }

    /** Maximum size of a partition's entries, in bytes. */
    long maxBytes();

    /**
     * Starts writing as the owner with this epoch. Fails with {@link Fenced} if a later owner has started already.
     *
     * @return the position that earlier owners have reached
     */
    Future<LogHead> open(int partition, long epoch);

    /**
     * Appends entries and skips those that the log has already. Run one append of a partition at a time, because
     * parallel appends may arrive in another order.
     *
     * @param mark stored if the log has reached its sequence
     */
    Future<AppendResult> append(int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark);

    /** Reads about one megabyte of entries after a sequence. The slice is empty if there are none. */
    Future<LogSlice> read(int partition, long after);

    /** Drops the entries up to {@code sequence}, because no reader needs them. */
    Future<LogHead> trim(int partition, long sequence);

    /**
     * Keeps the entries after a sequence for a reader, within the limits of the log's
     * {@link dev.bourse.platform.log.Overflow}. A reader calls it when it starts and whenever it has caught up, and
     * with {@link Long#MAX_VALUE} when it ends for good.
     */
    Future<Void> hold(int partition, String reader, long after);

    /** The position and the size of a partition's log. */
    Future<LogHead> head(int partition);

    /** Thrown if a later owner has started to write. */
    final class Fenced extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final long successor;

        /** Names the partition, the epoch of the rejected owner and that of the later one. */
        public Fenced(int partition, long epoch, long successor) {
            super("partition " + partition + ": epoch " + epoch + " is fenced by epoch " + successor);
            this.successor = successor;
        }

        /** The epoch of the later owner. */
        public long successor() {
            return successor;
        }
    }
}
