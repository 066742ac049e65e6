package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Stores the logs of a stage in a folder, with one file for each partition. For a process without a cluster. */
final class DiskReplayLog implements ReplayLog {
    private static final long SLICE_BYTES = 1 << 20;
    /** Room for entries that only the history still needs. It holds some minutes of a partition with few ticks. */
    private static final long SPARE_BYTES = 1 << 16;

    private final WorkerExecutor disk;
    private final Path folder;

    private final long maxBytes;
    private final Overflow overflow;
    private final Clock clock;
    private final Map<Integer, DiskLog> logs = new ConcurrentHashMap<>();
    private volatile Optional<String> failure = Optional.empty();

    private interface Action<T> {
        T run(DiskLog log) throws IOException;
    }

    DiskReplayLog(WorkerExecutor disk, Path folder, long maxBytes, Overflow overflow, Clock clock) {

        this.clock = clock;
        this.disk = disk;
        this.folder = folder;
        this.maxBytes = maxBytes;
        this.overflow = overflow;
    }

    @Override
    public boolean keeps() {
        return true;
    }

    @Override
    public long maxBytes() {
        return maxBytes;
    }

    @Override
    public Future<LogHead> open(int partition, long epoch) {
        return call(partition, log -> log.open(epoch))
                .compose(head -> head.epoch() > epoch
                        ? Future.failedFuture(new Fenced(partition, epoch, head.epoch()))
                        : Future.succeededFuture(head));
    }

    @Override
    public Future<AppendResult> append(int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
        return call(partition, log -> {
                    log.elapse(epoch, clock.monotonicMillis());
                    return log.append(epoch, entries, mark, maxBytes, overflow);
                })
                .andThen(done -> failure = Optional.ofNullable(done.cause())
                        .map(cause -> "cannot write to " + folder + ": " + FileFailures.message(cause)));
    }

    @Override
    public Future<LogSlice> read(int partition, long after) {
        return call(partition, log -> log.read(after, SLICE_BYTES));
    }

    @Override
    public Future<LogHead> trim(int partition, long sequence) {
        return call(partition, log -> log.trim(sequence));
    }

    @Override
    public Future<Void> hold(int partition, String reader, long after) {
        return call(partition, log -> log.hold(reader, after)).mapEmpty();
    }

    @Override
    public Future<LogHead> head(int partition) {
        return call(partition, DiskLog::head);
    }

    /** Why the last append failed. */
    Optional<String> failure() {
        return failure;
    }

    private Path file(int partition) throws IOException {
        return PrivateFiles.folder(folder).resolve(partition + ".log");
    }

    private <T> Future<T> call(int partition, Action<T> action) {
        return disk.executeBlocking(() -> action.run(log(partition)), false);
    }

    private DiskLog log(int partition) throws IOException {
        DiskLog open = logs.get(partition);
        if (open != null) {
            return open;
        }
        synchronized (logs) {
            DiskLog log = logs.get(partition);
            if (log == null) {
                log = new DiskLog(file(partition), SPARE_BYTES);
                AtomicFiles.force(folder);
                logs.put(partition, log);
            }
            return log;
        }
    }
}
