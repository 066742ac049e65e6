package dev.bourse.classification.partition;

import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The states that have caused the newest signals of a partition, so that an engine can evaluate them again. It is a
 * ring that reuses its entries. Used by one thread.
 */
public final class SignalStates {
    private final int capacity;
    private final List<Entry> ring = new ArrayList<>();
    private int next;

    /**
     * All that an engine has seen for one signal.
     *
     * @param state a batch with the one state of the instrument
     * @param market the states of other instruments, by symbol
     * @param version the version of the engine, if it is in the registry
     */
    public record Seen(StateBatch state, Map<String, long[]> market, Optional<EngineVersion> version) {}

    /** What all signals of one batch have in common. */
    private record Origin(
            BatchHeader header, StateLayout layout, Map<String, long[]> market, List<EngineVersion> versions) {}

    private static final class Entry {
        private Signal signal;
        private Origin origin;
        private long[] record = new long[0];

        Entry(Signal signal, Origin origin) {
            this.signal = signal;
            this.origin = origin;
        }

        Seen seen() {
            return new Seen(
                    new StateBatch(origin.header, origin.layout, new int[] {signal.instrument()}, record.clone()),
                    origin.market,
                    origin.versions.stream()
                            .filter(version ->
                                    version.engine().equals(signal.source().engine()))
                            .findFirst());
        }
    }

    /** Keeps the states of up to {@code capacity} signals, 1 or more. */
    public SignalStates(int capacity) {
        this.capacity = capacity;
    }

    /** Copies the state of each signal from the batch that has caused it. */
    public void add(StateBatch states, List<Signal> signals, RegistryClasses registry) {
        if (signals.isEmpty()) {
            return;
        }
        Origin origin = new Origin(states.header(), states.layout(), registry.market(), registry.versions());
        int stride = states.layout().stride();
        int row = 0;
        for (Signal signal : signals) {
            row = rowOf(signal, states, row);
            Entry entry = claim(signal, origin);
            if (entry.record.length != stride) {
                entry.record = new long[stride];
            }
            states.copyRecord(row, entry.record, 0);
        }
    }

    /** The states of a signal that matches, unless they are overwritten. */
    public Optional<Seen> find(Predicate<Signal> filter) {
        return ring.stream()
                .filter(entry -> filter.test(entry.signal))
                .findFirst()
                .map(Entry::seen);
    }

    private Entry claim(Signal signal, Origin origin) {
        if (next == ring.size()) {
            ring.add(new Entry(signal, origin));
        }
        Entry entry = ring.get(next);
        entry.signal = signal;
        entry.origin = origin;
        next = next + 1 == capacity ? 0 : next + 1;
        return entry;
    }

    /** The signals of an engine are in the order of the rows, so the search starts at the row of the previous one. */
    private static int rowOf(Signal signal, StateBatch states, int from) {
        int row = from;
        do {
            if (states.instrument(row) == signal.instrument()
                    && states.value(row, StateField.SEQUENCE) == signal.cause().sequence()) {
                return row;
            }
            row = row + 1 == states.size() ? 0 : row + 1;
        } while (row != from);
        throw new IllegalArgumentException(states + " has not caused " + signal);
    }
}
