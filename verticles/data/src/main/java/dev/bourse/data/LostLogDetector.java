package dev.bourse.data;

import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LostLog;
import io.vertx.core.Future;
import java.util.List;

/**
 * Detects from the checkpoints of its readers that the log of a partition was lost with all copies. Safe for all
 * threads.
 */
final class LostLogDetector {
    private static final List<String> READERS = List.of("state", "classification");

    private final Node node;
    private final LogMetrics metrics;

    LostLogDetector(Node node, LogMetrics metrics) {
        this.node = node;
        this.metrics = metrics;
    }

    /** The sequence after which the next batch is numbered. */
    Future<Long> after(int partition, LogHead head) {
        if (head.last() > 0 || !node.logs().ticks().keeps()) {
            return Future.succeededFuture(head.last());
        }
        return Future.all(READERS.stream()
                        .map(group -> newest(node.logs().checkpoints(group), partition))
                        .toList())
                .map(all -> {
                    long known = all.<Long>list().stream()
                            .mapToLong(Long::longValue)
                            .max()
                            .orElse(0);
                    if (!LostLog.isGone(head, known)) {
                        return head.last();
                    }
                    long after = LostLog.beginAfter(known, node.logs().ticks().maxBytes());
                    metrics.lost(partition, known, after);
                    return after;
                });
    }

    private static Future<Long> newest(CheckpointStore checkpoints, int partition) {
        return checkpoints
                .find(partition)
                .map(found -> found.newestFirst().stream()
                        .mapToLong(Checkpoint::sequence)
                        .max()
                        .orElse(0));
    }
}
