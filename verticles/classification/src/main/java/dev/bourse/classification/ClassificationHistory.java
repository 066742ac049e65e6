package dev.bourse.classification;

import dev.bourse.classification.checkpoint.ClassificationCheckpoint;
import dev.bourse.classification.checkpoint.SignalProgress;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LostLog;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The history of one partition in the cluster: the checkpoints of its classes and the log of its signals. */
final class ClassificationHistory {
    private static final Logger LOG = LoggerFactory.getLogger(ClassificationHistory.class);

    private static final int FIRST_STEP = 64;

    private final int partition;
    private final CheckpointStore checkpoints;
    private final ReplayLog signals;
    private final ClassificationMetrics metrics;
    private final int recentCount;
    private long storedUpTo;

    /**
     * What a new owner of the partition starts with.
     *
     * @param sequence the last batch of states that the classes include
     * @param classes the classes
     * @param lastSignals the last batch of signals. The next one gets the number after it.
     * @param progress the batches of states whose signals are all in the log
     * @param log the head of the log of signals when this owner started
     */
    record Restored(
            long sequence, ClassificationCheckpoint classes, long lastSignals, SignalProgress progress, LogHead log) {}

    /** @param recentCount how many of the newest signals {@link #recent} reads */
    ClassificationHistory(Node node, int partition, int recentCount, ClassificationMetrics metrics) {
        this.partition = partition;
        this.recentCount = recentCount;
        this.metrics = metrics;
        this.checkpoints = node.logs().checkpoints("classification");
        this.signals = node.logs().signals();
    }

    ReplayLog signals() {
        return signals;
    }

    /** Starts the owner's term. Fails with {@link ReplayLog.Fenced} if a later term has started. */
    Future<Restored> open(long epoch) {
        return checkpoints
                .open(partition, epoch)
                .compose(found -> signals.open(partition, epoch).map(head -> restored(found, head)));
    }

    /**
     * The newest batches of signals in the log, oldest first. They have the requested number of signals or more, or all
     * signals if the log has fewer.
     */
    Future<List<SignalBatch>> recent(LogHead head) {
        return older(head, head.last(), FIRST_STEP, new ArrayList<>());
    }

    /** The signals that previous owners published after the restored checkpoint, oldest first. */
    Future<List<SignalBatch>> sinceCheckpoint(Restored restored) {
        long after = Math.max(restored.log().first() - 1, restored.classes().signals());
        return between(after, restored.log().last(), new ArrayList<>());
    }

    /** Stores the classes after a batch of states. The previous checkpoint is kept, too. */
    Future<Void> store(long epoch, long sequence, ClassificationCheckpoint classes) {
        assert sequence >= storedUpTo : "the checkpoints of an owner never go back";
        return checkpoints
                .store(partition, epoch, new Checkpoint(sequence, classes.bytes()), storedUpTo)
                .onSuccess(stored -> storedUpTo = sequence)
                .mapEmpty();
    }

    private Restored restored(Checkpoints found, LogHead head) {
        SignalProgress progress = SignalProgress.of(head.note());
        for (Checkpoint checkpoint : found.newestFirst()) {
            if (checkpoint.equals(Checkpoint.LOST)) {
                break;
            }
            try {
                ClassificationCheckpoint classes = ClassificationCheckpoint.of(checkpoint.bytes());
                storedUpTo = checkpoint.sequence();
                return new Restored(
                        checkpoint.sequence(), classes, lastSignals(head, classes.signals()), progress, head);
            } catch (VersionException newer) {
                // Starting from scratch would overwrite the checkpoint of a newer release.
                throw newer;
            } catch (IllegalArgumentException unreadable) {
                LOG.error(
                        "classification: partition {}: ignoring {}, which cannot be read",
                        partition,
                        checkpoint,
                        unreadable);
            }
        }
        return new Restored(0, ClassificationCheckpoint.NONE, head.last(), progress, head);
    }

    /**
     * The number after which batches of signals continue. If the log was lost with all of its copies, this is above
     * every number that a reader can have received.
     */
    private long lastSignals(LogHead head, long known) {
        if (!LostLog.isGone(head, known)) {
            return head.last();
        }
        long after = LostLog.beginAfter(known, signals.maxBytes());
        metrics.logLost(partition, known, after);
        return after;
    }

    /** Reads backwards in steps that double, because the number of signals in a batch varies. */
    private Future<List<SignalBatch>> older(LogHead head, long before, int batches, List<SignalBatch> newer) {
        long after = Math.max(head.first() - 1, before - batches);
        int signalCount = newer.stream().mapToInt(SignalBatch::size).sum();
        if (signalCount >= recentCount || after >= before) {
            return Future.succeededFuture(newer);
        }
        return between(after, before, new ArrayList<>()).compose(found -> {
            found.addAll(newer);
            return older(head, after, 2 * batches, found);
        });
    }

    /** The batches after {@code after} and up to {@code last}. */
    private Future<List<SignalBatch>> between(long after, long last, List<SignalBatch> found) {
        return signals.read(partition, after).compose(slice -> {
            for (LogEntry entry : slice.entries()) {
                if (entry.sequence() > last) {
                    return Future.succeededFuture(found);
                }
                found.add((SignalBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch())));
            }
            return slice.entries().isEmpty()
                    ? Future.succeededFuture(found)
                    : between(slice.entries().getLast().sequence(), last, found);
        });
    }
}
