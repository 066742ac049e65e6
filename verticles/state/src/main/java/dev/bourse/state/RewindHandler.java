package dev.bourse.state;

import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles an owner of classification that restarted from a checkpoint older than all batches that the sender still
 * holds. If checkpoints and log reach back far enough, the partition restarts from there. Used on the partition's
 * context.
 */
final class RewindHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RewindHandler.class);

    private final int partition;
    private final StateHistory history;
    private final StateMetrics metrics;
    private final LongConsumer rewind;
    private boolean inProgress;
    private long unrecoverable = -1;

    /** @param rewind restarts the partition so that it sends all states after the given batch again */
    RewindHandler(int partition, StateHistory history, StateMetrics metrics, LongConsumer rewind) {
        this.partition = partition;
        this.history = history;
        this.metrics = metrics;
        this.rewind = rewind;
    }

    /** Classification needs the states after batch {@code applied}. Returns false if they cannot be recomputed. */
    boolean requested(long applied) {
        if (applied <= unrecoverable) {
            return false;
        }
        if (!inProgress) {
            inProgress = true;
            history.canRewindTo(applied).onComplete(possible -> decide(applied, possible), failure -> {
                inProgress = false;
                LOG.warn(
                        "state: partition {}: cannot read the checkpoints or log, delaying the rewind",
                        partition,
                        failure);
            });
        }
        return true;
    }

    private void decide(long applied, boolean possible) {
        if (possible) {
            rewind.accept(applied);
        } else {
            LOG.error(
                    "state: partition {}: states after batch {} are lost, the log no longer has their ticks",
                    partition,
                    applied);
            metrics.rewindFailed();
            unrecoverable = applied;
            inProgress = false;
        }
    }
}
