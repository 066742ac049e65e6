package dev.bourse.platform.cluster.store;

import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.cluster.replay.HazelcastReplayLog;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.LostLog;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.log.PartitionLog;
import dev.bourse.platform.replica.ReplicaName;
import dev.bourse.platform.replica.StoreUnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A replay log that is written ahead to replicated files, and served to readers from a Hazelcast map. The map only ever
 * gets durable entries. If it loses or reverts a partition, readers wait and the owner installs the log again.
 */
final class ReplicatedLog implements ReplayLog {
    private static final String NAME = "the log";
    private static final int MAX_TRANSFERS = 4;
    private static final int MAX_PARTITIONS = 4096;

    private final Vertx vertx;
    private final HazelcastReplayLog map;
    private final LongSupplier losses;
    private final ReplicatedFiles<Content> files;

    /** @param maxBytes the size to which the oldest entries are dropped */
    private record Appended(List<LogEntry> entries, List<LogMark> marks, long maxBytes) {}

    ReplicatedLog(Vertx vertx, ClusterStore store, String stage, HazelcastReplayLog map) {
        this.vertx = vertx;
        this.map = map;
        this.losses = store.maps()::losses;
        this.files = new ReplicatedFiles<>(store, stage, MAX_TRANSFERS, Content::new);
    }

    @Override
    public boolean keeps() {
        return true;
    }

    @Override
    public boolean isReplicated() {
        return true;
    }

    @Override
    public long maxBytes() {
        return map.maxBytes();
    }

    @Override
    public Future<LogHead> open(int partition, long epoch) {
        return files.write(
                partition, epoch, content -> Optional.empty(), content -> install(partition, epoch, content));
    }

    @Override
    public Future<AppendResult> append(int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
        return files.write(partition, epoch, content -> content.append(entries, mark), content -> {
                    Supplier<Future<AppendResult>> append =
                            () -> map.appendAfter(content.served, key(partition), epoch, entries, mark);
                    return append.get()
                            .compose(result -> result.outcome() == AppendResult.Outcome.OUT_OF_ORDER
                                    ? install(partition, epoch, content).compose(installed -> append.get())
                                    : Future.succeededFuture(result))
                            .map(result -> content.served(result, partition));
                })
                .recover(failure -> failure instanceof Fenced
                        ? Future.succeededFuture(new AppendResult(AppendResult.Outcome.FENCED, 0, 0))
                        : Future.failedFuture(failure));
    }

    @Override
    public Future<LogSlice> read(int partition, long after) {
        return whenInstalled(partition, () -> map.readAtEpoch(files.epoch(partition), key(partition), after));
    }

    @Override
    public Future<LogHead> head(int partition) {
        return whenInstalled(
                partition,
                () -> map.head(key(partition))
                        .map(head -> Optional.of(head).filter(found -> found.epoch() >= files.epoch(partition))));
    }

    @Override
    public Future<LogHead> trim(int partition, long sequence) {
        return map.trim(key(partition), sequence);
    }

    @Override
    public Future<Void> hold(int partition, String reader, long after) {
        return map.hold(key(partition), reader, after);
    }

    /** Reads a partition's log from its disks, without disturbing its writer. */
    static Future<PartitionLog> copy(ClusterStore store, String stage, int partition) {
        return store.read(ReplicaName.file(stage, partition), new Content()).map(content -> content.log);
    }

    /** Also checks the map's copy of each log that has had no append since the last call. */
    void repair() {
        files.repair((partition, epoch, content) -> {
            if (!content.verified) {
                map.head(key(partition)).onSuccess(head -> {
                    if (head.epoch() < epoch || head.last() < content.served) {
                        open(partition, epoch);
                    }
                });
            }
            content.verified = !content.verified;
            return Future.succeededFuture();
        });
    }

    /** An accepted loss changes the keys, because the map may still have entries that were given up. */
    private int key(int partition) {
        return Math.toIntExact(losses.getAsLong() * MAX_PARTITIONS + partition);
    }

    private Future<LogHead> install(int partition, long epoch, Content content) {
        if (key(partition) >= MAX_PARTITIONS) {
            map.delete(key(partition) - MAX_PARTITIONS);
        }
        return map.install(key(partition), epoch, content.snapshot(), content.isNew)
                .onSuccess(head -> {
                    content.isNew = false;
                    content.served = head.last();
                    content.servedBytes = head.bytes();
                });
    }

    private <T> Future<T> whenInstalled(int partition, Supplier<Future<Optional<T>>> read) {
        return ReplicatedFile.RETRY.call(
                vertx,
                StoreUnavailableException.class::isInstance,
                () -> read.get().map(found -> found.orElseThrow(() -> notInstalled(partition))));
    }

    private static StoreUnavailableException notInstalled(int partition) {
        return new StoreUnavailableException("waiting for the owner of partition " + partition + " to load its log");
    }

    /** The owner's copy. It has epoch 0, because the file does the fencing. */
    private static final class Content implements ReplicaContent {
        private PartitionLog log = new PartitionLog();

        /** The last entry in the map. */
        private long served;

        /** Other processes trim the map's log. Limiting this copy to the same size drops the same entries. */
        private long servedBytes;

        private boolean verified;
        private boolean isNew;

        @Override
        public void reset(long loss) {
            isNew = true;
            log = PartitionLog.startingAfter(LostLog.afterAcceptedLoss(loss));
        }

        @Override
        public void restore(byte[] snapshot, List<byte[]> changes) {
            log = PartitionLog.of(snapshot);
            changes.forEach(change -> apply(ByteSnapshot.load(NAME, Appended.class, change)));
            servedBytes = log.head().bytes();
        }

        @Override
        public byte[] snapshot() {
            return log.toBytes();
        }

        Optional<byte[]> append(List<LogEntry> entries, Optional<LogMark> mark) {
            LogHead before = log.head();
            Appended appended = new Appended(
                    entries.stream()
                            .filter(entry -> entry.sequence() > before.last())
                            .toList(),
                    mark.stream().toList(),
                    servedBytes + entries.stream().mapToLong(LogEntry::bytes).sum());
            apply(appended);
            return log.head().equals(before) ? Optional.empty() : Optional.of(ByteSnapshot.save(NAME, appended));
        }

        AppendResult served(AppendResult result, int partition) {
            if (result.outcome() == AppendResult.Outcome.OUT_OF_ORDER) {
                throw notInstalled(partition);
            }
            if (result.outcome() != AppendResult.Outcome.FENCED) {
                served = result.last();
                servedBytes = result.bytes();
                verified = true;
            }
            return result;
        }

        private void apply(Appended appended) {
            log.append(0, appended.entries(), appended.maxBytes(), Overflow.DROP_OLDEST);
            appended.marks().forEach(mark -> log.mark(0, mark));
        }
    }
}
