package dev.bourse.data.batch;

import dev.bourse.platform.partition.Partitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The batchers of the owned partitions. Tracks which of them have something to send. Used by one thread. */
public final class PartitionBatchers {
    private final Partitions partitions;
    private final @Nullable PartitionBatcher[] batchers;
    private final Set<Integer> owned = new HashSet<>();
    private final Runnable dirtyHandler;
    private final boolean[] dirty;
    private final List<Integer> dirtyList = new ArrayList<>();

    /** @param dirtyHandler called when the first batcher is marked, must schedule a call of {@link #flush} */
    public PartitionBatchers(Partitions partitions, Runnable dirtyHandler) {
        this.partitions = partitions;
        this.batchers = new @Nullable PartitionBatcher[partitions.count()];
        this.dirty = new boolean[partitions.count()];
        this.dirtyHandler = dirtyHandler;
    }

    /** Adds an owned partition. */
    public void open(int partition, PartitionBatcher batcher) {
        batchers[partition] = batcher;
        owned.add(partition);
    }

    /** Removes a partition. */
    public void close(int partition) {
        batchers[partition] = null;
        owned.remove(partition);
    }

    /** The batcher of a partition, null if another process owns it. */
    public @Nullable PartitionBatcher batcher(int partition) {
        return batchers[partition];
    }

    /** The batcher of an instrument, null if another process owns its partition. */
    public @Nullable PartitionBatcher batcherOf(int instrument) {
        return batchers[partitions.of(instrument)];
    }

    /** Whether ticks are waiting for a warm-up. */
    public boolean isSeeding() {
        return Arrays.stream(batchers)
                .anyMatch(batcher -> batcher != null
                        && (batcher.warmUps().hasQueued() || batcher.warmUps().waiting() != WarmUpQueue.Wait.NONE));
    }

    /** The owned partitions. */
    public Set<Integer> owned() {
        return Set.copyOf(owned);
    }

    /** Marks the batcher of a partition, because it has something to send. */
    public void markDirty(int partition) {
        if (dirty[partition]) {
            return;
        }
        dirty[partition] = true;
        dirtyList.add(partition);
        if (dirtyList.size() == 1) {
            dirtyHandler.run();
        }
    }

    /** The partition of an instrument. */
    public int partitionOf(int instrument) {
        return partitions.of(instrument);
    }

    /**
     * Sends the ticks of the marked batchers whose outputs are ready. The others are sent when their outputs drain.
     * Batchers that are marked during the call wait for the next flush.
     */
    public void flush(long nowNanos) {
        List<Integer> marked = List.copyOf(dirtyList);
        dirtyList.clear();
        for (int partition : marked) {
            dirty[partition] = false;
            PartitionBatcher batcher = batchers[partition];
            if (batcher != null) {
                batcher.flush(nowNanos);
            }
        }
    }

    /** Sends a batch of each partition that has sent none since the last call. */
    public void heartbeat(long nowNanos) {
        for (PartitionBatcher batcher : batchers) {
            if (batcher != null) {
                batcher.heartbeat(nowNanos);
            }
        }
    }
}
