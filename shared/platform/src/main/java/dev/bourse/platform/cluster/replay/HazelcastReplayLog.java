package dev.bourse.platform.cluster.replay;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.member.IdempotentCalls;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.log.PartitionLog;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Stores replay logs in a Hazelcast map, with one entry for each partition. Operations run on the member that has the
 * entry, and on its backup. So the cost of an append does not depend on the size of the log.
 */
public final class HazelcastReplayLog implements ReplayLog {
    /** Prefix of the maps of all stages. The configuration of these maps stores objects. */
    public static final String MAPS = "bourse.log.";

    private static final int SLICE_BYTES = 1 << 20;

    private final IdempotentCalls calls;
    private final IMap<Integer, PartitionLog> map;
    private final long maxBytes;
    private final Overflow overflow;
    private final Clock clock;

    HazelcastReplayLog(
            IdempotentCalls calls,
            HazelcastInstance hazelcast,
            String stage,
            long maxBytes,
            Overflow overflow,
            Clock clock) {
        this.clock = clock;
        this.calls = calls;
        this.map = hazelcast.getMap(MAPS + stage);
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
        return install(partition, epoch, new byte[0], true);
    }

    @Override
    public Future<AppendResult> append(int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
        return appendAfter(0, partition, epoch, entries, mark);
    }

    @Override
    public Future<LogSlice> read(int partition, long after) {
        return readAtEpoch(0, partition, after).map(Optional::orElseThrow);
    }

    @Override
    public Future<LogHead> trim(int partition, long sequence) {
        return submit(partition, new LogProcessors.Trim(sequence));
    }

    @Override
    public Future<Void> hold(int partition, String reader, long after) {
        return submit(partition, new LogProcessors.Hold(reader, after)).mapEmpty();
    }

    @Override
    public Future<LogHead> head(int partition) {
        return submit(partition, new LogProcessors.Head());
    }

    /**
     * As {@link #open}, but also replaces an outdated log with the owner's copy, if that has any bytes.
     *
     * @param isNew whether the log has never been in the map
     */
    public Future<LogHead> install(int partition, long epoch, byte[] copy, boolean isNew) {
        return submit(partition, new LogProcessors.Open(epoch, copy, !isNew && overflow == Overflow.DROP_READ))
                .compose(head -> head.epoch() > epoch
                        ? Future.failedFuture(new Fenced(partition, epoch, head.epoch()))
                        : Future.succeededFuture(head));
    }

    /**
     * As {@link #append}, but the outcome is {@code OUT_OF_ORDER} if the map has lost the owner's entry {@code last}.
     */
    public Future<AppendResult> appendAfter(
            long last, int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
        return submit(
                partition,
                new LogProcessors.Append(epoch, entries, mark, maxBytes, overflow)
                        .after(last)
                        .at(clock.monotonicMillis()));
    }

    /** As {@link #read}, but empty if the map's log is missing or has a lower epoch. */
    public Future<Optional<LogSlice>> readAtEpoch(long epoch, int partition, long after) {
        return submit(partition, new LogProcessors.Read(epoch, after, SLICE_BYTES))
                .map(Optional::ofNullable);
    }

    /** Frees the memory of a log. */
    public Future<Void> delete(int partition) {
        return calls.call(() -> map.removeAsync(partition)).mapEmpty();
    }

    private <R> Future<R> submit(int partition, EntryProcessor<Integer, PartitionLog, R> processor) {
        return calls.call(() -> map.submitToKey(partition, processor));
    }
}
