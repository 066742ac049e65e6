package dev.bourse.state;

import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.bus.BatchSource;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.state.checkpoint.StateCheckpoint;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The history of one partition in the cluster: its checkpoints and the log of its ticks. */
final class StateHistory {
    private static final Logger LOG = LoggerFactory.getLogger(StateHistory.class);

    private final Vertx vertx;
    private final Node node;
    private final int partition;
    private final StateRules rules;
    private final StateMetrics metrics;
    private final CheckpointStore checkpoints;
    private final ReplayLog ticks;

    /**
     * A partition restored from a checkpoint, or an empty one.
     *
     * @param checkpoint the checkpoint, empty if there is none
     * @param sequence the batch of ticks after which the partition continues
     */
    record Restored(StatePartition partition, long watermark, Optional<Checkpoint> checkpoint, long sequence) {}

    StateHistory(Node node, int partition, StateRules rules, StateMetrics metrics) {
        this.vertx = node.vertx();
        this.node = node;
        this.partition = partition;
        this.rules = rules;
        this.metrics = metrics;
        this.checkpoints = node.logs().checkpoints("state");
        this.ticks = node.logs().ticks();
    }

    boolean isEnabled() {
        return ticks.keeps();
    }

    /**
     * Starts the owner's term and restores the partition from its newest checkpoint up to {@code limit}. If the log no
     * longer has the ticks after that checkpoint, the newest checkpoint of all is used. Fails with
     * {@link ReplayLog.Fenced} if a later term has started.
     */
    Future<Restored> open(long epoch, long limit) {
        return checkpoints.staysInMemory()
                ? load(epoch, limit)
                : CheckpointTurns.take(vertx, partition, () -> load(epoch, limit));
    }

    private Future<Restored> load(long epoch, long limit) {
        return checkpoints
                .open(partition, epoch)
                .compose(found -> ticks.head(partition)
                        .compose(head -> vertx.executeBlocking(
                                () -> restore(found, effectiveLimit(found, limit, head), head), false)));
    }

    /**
     * The limit, or no limit if the log has dropped ticks after it. The log drops only what classification has
     * confirmed, so classification has advanced past the limit since its request.
     */
    private static long effectiveLimit(Checkpoints found, long limit, LogHead head) {
        return canContinue(found, limit, head) ? limit : Long.MAX_VALUE;
    }

    /** Whether the log has all ticks after the newest checkpoint up to {@code sequence}. */
    private static boolean canContinue(Checkpoints found, long sequence, LogHead head) {
        return head.first() <= found.upTo(sequence).map(Checkpoint::sequence).orElse(0L) + 1;
    }

    /** Whether the states after {@code sequence} can be recomputed. */
    Future<Boolean> canRewindTo(long sequence) {
        return checkpoints
                .find(partition)
                .compose(found -> ticks.head(partition).map(head -> canContinue(found, sequence, head)));
    }

    /** The log as a source of batches for a receiver. */
    BatchSource<TickBatch> source() {
        return new BatchSource<>() {
            @Override
            public Future<BatchSource.Slice<TickBatch>> read(long after) {
                return ticks.read(partition, after).map(StateHistory.this::slice);
            }

            @Override
            public boolean canLag() {
                return ticks.isReplicated();
            }
        };
    }

    private BatchSource.Slice<TickBatch> slice(LogSlice read) {
        List<TickBatch> batches = new ArrayList<>(read.entries().size());
        for (LogEntry entry : read.entries()) {
            batches.add((TickBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch())));
        }
        metrics.replayed(batches.size());
        return new BatchSource.Slice<>(read.first(), read.last(), batches);
    }

    private Restored restore(Checkpoints found, long limit, LogHead head) {
        long beginAfter = 0;
        for (Checkpoint checkpoint : found.newestFirst()) {
            if (checkpoint.equals(Checkpoint.LOST)) {
                beginAfter = head.first() - 1;
            } else if (checkpoint.sequence() <= limit) {
                StatePartition restored = new StatePartition(partition, node.partitions(), rules);

                try {
                    long watermark = StateCheckpoint.restore(checkpoint.bytes(), restored);
                    return new Restored(restored, watermark, Optional.of(checkpoint), checkpoint.sequence());
                } catch (VersionException newer) {
                    // Starting from scratch would overwrite the checkpoint of a newer release.
                    throw newer;
                } catch (IllegalArgumentException unreadable) {
                    // Usually the time zone has changed. New states need no earlier ticks, so none count as lost.
                    beginAfter = head.first() - 1;
                    metrics.checkpointUnreadable();
                    LOG.error(
                            "state: partition {}: ignoring {}, which cannot be read",
                            partition,
                            checkpoint,
                            unreadable);
                }
            }
        }
        return new Restored(
                new StatePartition(partition, node.partitions(), rules), Long.MIN_VALUE, Optional.empty(), beginAfter);
    }
}
