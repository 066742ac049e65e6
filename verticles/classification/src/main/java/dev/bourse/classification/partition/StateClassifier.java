package dev.bourse.classification.partition;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.platform.partition.Partitions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Turns the state batches of one partition into the signals of some engines. Used by one thread at a time. */
public final class StateClassifier {
    private final Partitions partitions;
    private final List<Engine> engines;
    private final Function<Engine, EngineStatus> statuses;
    private final IntFunction<Optional<Instrument>> instruments;
    private final SignalCollector collector;
    private final StateView view = new StateView();
    private @Nullable ClassificationPartition partition;
    private long[] buffer = new long[0];
    private long unknown;
    /** The restored classes of instruments that have not received a state yet, by id. */
    private Map<Integer, int[]> earlier = new TreeMap<>();

    /**
     * A classifier without instruments.
     *
     * @param instruments finds an instrument by its id. Called once for each instrument, and again while it is unknown.
     * @param results receives every result in the form of a signal, null if this is not needed
     */
    public StateClassifier(
            Partitions partitions,
            List<Engine> engines,
            Function<Engine, EngineStatus> statuses,
            IntFunction<Optional<Instrument>> instruments,
            @Nullable Consumer<Signal> results) {
        this.partitions = partitions;
        this.engines = engines;
        this.statuses = statuses;
        this.instruments = instruments;
        this.collector = new SignalCollector(engines, results);
    }

    /**
     * Evaluates a batch and returns its signals in the order of the states.
     *
     * @throws IllegalArgumentException if the states lack values that an engine needs
     */
    public List<Signal> classify(StateBatch states) {
        if (states.size() == 0) {
            return List.of();
        }
        ClassificationPartition current = partition(states);
        for (int i = 0; i < states.size(); i++) {
            int instrument = states.instrument(i);
            if (!current.classify(instrument, view.show(states, i, buffer), collector)) {
                addAndClassify(current, instrument);
            }
        }
        return collector.take();
    }

    /** Sets the earlier classes of instruments, by id. {@link ClassificationPartition#add} describes their form. */
    public void restore(Map<Integer, int[]> classes) {
        earlier = new TreeMap<>(classes);
    }

    /** The classes of all instruments by id, including those that have had no state since a failover. */
    public Map<Integer, int[]> classes() {
        Map<Integer, int[]> all = new TreeMap<>(earlier);
        if (partition != null) {
            partition.forEach((classes, id) -> all.put(id, classes));
        }
        return all;
    }

    /** Removes an instrument. */
    public void remove(int instrument) {
        earlier.remove(instrument);
        if (partition != null) {
            partition.remove(instrument);
        }
    }

    /** Takes the new symbol of an instrument for its next signals. */
    public void rename(int instrument) {
        if (partition != null) {
            instruments.apply(instrument).ifPresent(partition::rename);
        }
    }

    /** The number of dropped states of unknown instruments. */
    public long unknown() {
        return unknown;
    }

    private void addAndClassify(ClassificationPartition current, int id) {
        Optional<Instrument> instrument = instruments.apply(id);
        if (instrument.isEmpty()) {
            unknown++;
            return;
        }
        current.add(instrument.get(), earlier.remove(id));
        current.classify(id, view, collector);
    }

    private ClassificationPartition partition(StateBatch states) {
        if (partition == null || !partition.layout().equals(states.layout())) {
            partition = new ClassificationPartition(partitions, engines, statuses, states.layout());
            buffer = new long[states.layout().stride()];
        }
        return partition;
    }
}
