package dev.bourse.platform.bus;

import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The last processed batch of each receiver in this process, from which the lag of each stage is computed. All stages
 * use the same sequences, so their progress can be compared. Safe for all threads.
 */
public final class ReceiverProgress {
    private static final String MAP = "bourse.progress";

    private final LocalMap<String, Long> applied;

    private ReceiverProgress(LocalMap<String, Long> applied) {
        this.applied = applied;
    }

    /** The progress of a process. */
    public static ReceiverProgress of(Vertx vertx) {
        return new ReceiverProgress(vertx.sharedData().getLocalMap(MAP));
    }

    /** Notes that a receiver has processed all batches up to a sequence. */
    void acknowledged(Stage stage, int partition, long sequence) {
        applied.put(stage.address(partition), sequence);
    }

    /** Removes a partition that has no receiver in this process any more. */
    void forget(Stage stage, int partition) {
        applied.remove(stage.address(partition));
    }

    /** The last processed sequence of a stage, by partition. */
    public Map<Integer, Long> of(Stage stage) {
        String beginning = stage.wireName() + '.';
        Map<Integer, Long> sequences = new TreeMap<>();
        applied.forEach((address, sequence) -> {
            if (address.startsWith(beginning)) {
                sequences.put(Integer.parseInt(address.substring(beginning.length())), sequence);
            }
        });
        return sequences;
    }
}
