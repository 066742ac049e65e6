package dev.bourse.platform.cluster.store;

import dev.bourse.platform.bus.SerialQueue;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.replica.ReplicaName;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One kind of replicated file, by partition. Futures complete on the caller's context. Thread-safe. */
final class ReplicatedFiles<C extends ReplicaContent> {
    private final ClusterStore store;
    private final String kind;
    private final List<SerialQueue> transfers;
    private final Supplier<C> empty;
    private final Map<Integer, ReplicatedFile<C>> files = new TreeMap<>();

    /** Work on an open file whose content is durable. */
    interface Task<C> {
        Future<Void> run(int partition, long epoch, C content);
    }

    /**
     * @param maxTransfers how many whole files may be read or moved at a time, which bounds the memory of a failover
     */
    ReplicatedFiles(ClusterStore store, String kind, int maxTransfers, Supplier<C> empty) {
        this.transfers = Stream.generate(store::newQueue).limit(maxTransfers).toList();
        this.store = store;
        this.kind = kind;
        this.empty = empty;
    }

    /**
     * Changes a file, taking it over first if the epoch is new. Fails with {@link ReplayLog.Fenced} if it has a later
     * writer.
     *
     * @param change modifies the content and returns the record to store, if any
     * @param then runs once all of the content is durable, before the next change
     */
    <T> Future<T> write(int partition, long epoch, Function<C, Optional<byte[]>> change, Function<C, Future<T>> then) {
        return store.call(() -> file(partition, epoch).write(change, then));
    }

    /** Reads a file without disturbing its writer. */
    Future<C> read(int partition) {
        return store.read(ReplicaName.file(kind, partition), empty.get());
    }

    /** The epoch of the latest writer that this member knows of, or 0. */
    long epoch(int partition) {
        return store.epoch(ReplicaName.file(kind, partition));
    }

    /**
     * Replaces the missing replicas of idle files. That includes released partitions, until they have a new owner. Call
     * it on the store's context.
     */
    void repair(Task<C> then) {
        files.values().removeIf(ReplicatedFile::isFenced);
        files.forEach((partition, file) -> {
            if (file.isIdle()) {
                file.write(content -> Optional.empty(), content -> then.run(partition, file.epoch(), content));
            }
        });
    }

    private ReplicatedFile<C> file(int partition, long epoch) {
        ReplicatedFile<C> file = files.get(partition);
        if (file == null || file.epoch() < epoch) {
            file = store.open(
                    ReplicaName.file(kind, partition), epoch, transfers.get(partition % transfers.size()), empty.get());
            files.put(partition, file);
        }
        if (file.epoch() > epoch) {
            throw new ReplayLog.Fenced(partition, epoch, file.epoch());
        }
        return file;
    }
}
