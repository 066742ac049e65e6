package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.Overflow;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A log in the cluster whose writers also copy it to their disks. An append completes when both have it. Only
 * {@link dev.bourse.platform.cluster.ColdStart} reads the copies.
 */
final class CopiedReplayLog implements ReplayLog {
    private final HazelcastReplayLog cluster;
    private final WorkerExecutor disk;
    private final DiskCopies copies;
    private final Map<Integer, Written> written = new ConcurrentHashMap<>();

    private record Written(long epoch, DiskLog log) {}

    CopiedReplayLog(HazelcastReplayLog cluster, WorkerExecutor disk, DiskCopies copies) {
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
                        : copy(partition, epoch).map(head));
    }

    @Override
    public Future<AppendResult> append(int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
        return cluster.append(partition, epoch, entries, mark).compose(result -> {
            if (result.outcome() == AppendResult.Outcome.FENCED || result.last() == 0) {
                return Future.succeededFuture(result);
            }
            Written own = written.get(partition);
            if (own == null || own.epoch() != epoch) {
                return copy(partition, epoch).map(result);
            }
            List<LogEntry> accepted = entries.stream()
                    .filter(entry -> entry.sequence() <= result.last())
                    .toList();
            // Another process trims the log. With the same size, the copy drops the same entries.
            return disk.executeBlocking(
                            () -> own.log().append(epoch, accepted, mark, result.bytes(), Overflow.DROP_OLDEST), false)
                    .map(result);
        });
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
    public Future<LogHead> head(int partition) {
        return cluster.head(partition);
    }

    private Future<Void> copy(int partition, long epoch) {
        return cluster.whole(partition)
                .compose(whole -> disk.executeBlocking(
                        () -> {
                            Written before = written.put(
                                    partition, new Written(epoch, new DiskLog(copies.path(partition, epoch), whole)));
                            if (before != null) {
                                before.log().close();
                            }
                            copies.deleteBefore(partition, epoch);
                            return null;
                        },
                        false));
    }
}
