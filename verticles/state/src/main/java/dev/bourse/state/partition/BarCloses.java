package dev.bourse.state.partition;

import dev.bourse.market.message.StateField;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The records at the close of each instrument's bars. With them, another partition can see an instrument as it was at a
 * close, although this partition has moved on. They are not in checkpoints. Used by one thread.
 */
final class BarCloses {
    /**
     * The number of records kept for an instrument that has been queried. Other instruments keep only their newest
     * record.
     */
    private static final int KEPT = 256;

    private final Map<Integer, Deque<long[]>> records = new HashMap<>();
    private final Set<Integer> watched = new HashSet<>();

    void add(int instrument, long[] record) {
        Deque<long[]> kept = records.computeIfAbsent(instrument, first -> new ArrayDeque<>(2));
        kept.add(record);
        if (kept.size() > (watched.contains(instrument) ? KEPT : 1)) {
            kept.remove();
        }
    }

    /** The newest record before a time. */
    Optional<long[]> before(int instrument, long end) {
        watched.add(instrument);
        return Optional.ofNullable(records.get(instrument)).stream()
                .flatMap(kept -> kept.reversed().stream())
                .filter(record -> record[StateField.TIME.ordinal()] < end)
                .findFirst();
    }

    void remove(int instrument) {
        records.remove(instrument);
        watched.remove(instrument);
    }
}
