package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.log.PartitionLog;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * A log in the cluster whose writers also copy it to their disks. An append completes when both have it. Only
 * {@link dev.bourse.platform.cluster.ColdStart} reads the copies.
 */
final class CopiedReplayLog implements ReplayLog {
    private final HazelcastReplayLog cluster;
    private final WorkerExecutor disk;
    private final DiskCopies copies;
    private final BooleanSupplier mapsCopied;
    private final Map<Integer, Written> written = new ConcurrentHashMap<>();

    /** The file of an owner. */
    private static final class Written {
        private final long epoch;
        private final DiskLog log;

        /** The size of the log in the cluster at the last answer. */
        private volatile long clusterBytes;

        Written(long epoch, DiskLog log) {
            this.epoch = epoch;
            this.log = log;
            clusterBytes = log.head().bytes();
        }

        /**
         * Appends to the copy. Another process trims the cluster's log, so the copy is limited to that log's size,
         * which drops the same entries.
         */
        AppendResult append(List<LogEntry> entries, Optional<LogMark> mark) throws IOException {
            long added = entries.stream().mapToLong(LogEntry::bytes).sum();
            return log.append(epoch, entries, mark, clusterBytes + added, Overflow.DROP_OLDEST);
        }
    }

    /** @param mapsCopied whether the disk has the instruments to which entries refer */
    CopiedReplayLog(HazelcastReplayLog cluster, WorkerExecutor disk, DiskCopies copies, BooleanSupplier mapsCopied) {
        this.mapsCopied = mapsCopied;
        this.cluster = cluster;
        this.disk = disk;
        this.copies = copies;
    }

    @Override
    public boolean keeps() {
        return true;
    }

    @Override
    public long maxBytes() {
        return cluster.maxBytes();
    }

    /** An empty log is not copied. It may be lost because all processes are stopping, and the old copy must stay. */
    @Override
    public Future<LogHead> open(int partition, long epoch) {
        return cluster.open(partition, epoch)
                .compose(head -> head.last() == 0
                        ? Future.succeededFuture(head)
                        : cluster.whole(partition)
                                .compose(whole -> whole.head().last() == 0
                                        ? Future.failedFuture("the log of partition " + partition + " is lost")
                                        : copy(partition, epoch, whole))
                                .map(head));
    }

    /**
     * Writes to the disk first, because readers use what is in the cluster at once. After a restart of all processes,
     * their results would include an entry that the log does not have.
     */
    @Override
    public Future<AppendResult> append(int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
        if (!mapsCopied.getAsBoolean()) {
            return Future.failedFuture(new IOException("the instruments are not on disk yet"));
        }
        Written known = written.get(partition);
        Future<Written> file = known != null && known.epoch == epoch
                ? Future.succeededFuture(known)
                : cluster.whole(partition).compose(whole -> copy(partition, epoch, whole));
        return file.compose(own -> disk.executeBlocking(() -> own.append(entries, mark), false)
                .compose(onDisk -> cluster.append(partition, epoch, entries, mark))
                .onSuccess(result -> own.clusterBytes = result.bytes()));
    }

    @Override
    public Future<LogSlice> read(int partition, long after) {
        return cluster.read(partition, after);
    }

    @Override
    public Future<LogHead> trim(int partition, long sequence) {
        return cluster.trim(partition, sequence);
    }

    @Override
    public Future<Void> hold(int partition, String reader, long after) {
        return cluster.hold(partition, reader, after);
    }

    @Override
    public Future<LogHead> head(int partition) {
        return cluster.head(partition);
    }

    private Future<Written> copy(int partition, long epoch, PartitionLog whole) {
        return disk.executeBlocking(
                () -> {
                    Written own = new Written(epoch, new DiskLog(copies.path(partition, epoch), whole));
                    Written before = written.put(partition, own);
                    if (before != null) {
                        before.log.close();
                    }
                    copies.deleteBefore(partition, epoch);
                    return own;
                },
                false);
    }
}
