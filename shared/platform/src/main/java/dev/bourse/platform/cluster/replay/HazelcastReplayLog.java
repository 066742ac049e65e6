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
        return submit(partition, new LogProcessors.Open(epoch))
                .compose(head -> head.epoch() > epoch
                        ? Future.failedFuture(new Fenced(partition, epoch, head.epoch()))
                        : Future.succeededFuture(head));
    }

    @Override
    public Future<AppendResult> append(int partition, long epoch, List<LogEntry> entries, Optional<LogMark> mark) {
        return submit(
                partition,
                new LogProcessors.Append(epoch, entries, mark, maxBytes, overflow).at(clock.monotonicMillis()));
    }

    @Override
    public Future<LogSlice> read(int partition, long after) {
        return submit(partition, new LogProcessors.Read(after, SLICE_BYTES));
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

    /** A copy of a partition's log. */
    Future<PartitionLog> whole(int partition) {
        return submit(partition, new LogProcessors.Whole()).map(PartitionLog::of);
    }

    private <R> Future<R> submit(int partition, EntryProcessor<Integer, PartitionLog, R> processor) {
        return calls.call(() -> map.submitToKey(partition, processor));
    }
}
