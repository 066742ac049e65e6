package dev.bourse.cli.analyse;

import dev.bourse.data.file.Recording;
import dev.bourse.data.layout.FileTick;
import dev.bourse.data.record.RecordVerdict;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.instrument.TickOutcome;
import dev.bourse.state.partition.StatePartition;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the ticks of a recording and of its derived topics to the states, as the state group does. Used by one
 * thread.
 */
public final class StateReplay {
    /** Why a state refuses a tick of a file. */
    private static final String REFUSAL = "a cancel finds no trade, or a value leaves the range of 64 bits";

    private static final long EPOCH = 1;

    private final Partitions partitions;
    private final StateLayout layout;
    private final Listener listener;
    private final StatePartition[] states;
    private final DerivedTicks derived;
    private final Universe universe;
    private final @Nullable InstrumentState[] byId;
    private final long[] sequences;
    private final long[] record;
    private final boolean withTimeAverages;
    private final boolean withRecords;
    private long estimates;

    /** Follows a replay. */
    public interface Listener {
        /** The first tick of an instrument comes next. */
        default void added(InstrumentState state) {}

        /** A tick with this time comes next. */
        default void before(InstrumentState state, long time) {}

        /** Whether the listener needs {@link #changed}. */
        default boolean readsRecords() {
            return true;
        }

        /** A tick has given this state. The array is reused. */
        void changed(Instrument instrument, long[] record);
    }

    /** @param engines the index and the time averages are computed if they need them */
    public StateReplay(
            Partitions partitions,
            AnalysisOptions options,
            NamedEngines engines,
            Universe recorded,
            Listener listener) {
        StateRules rules = options.rules();
        this.partitions = partitions;
        this.layout = rules.layout();
        this.listener = listener;
        this.states = new StatePartition[partitions.count()];
        Arrays.setAll(states, partition -> new StatePartition(partition, partitions, rules));
        this.derived = new DerivedTicks(
                options.topics(),
                engines.market().contains(Instrument.INDEX),
                rules.calendar(),
                recorded,
                Arrays.stream(states).map(StatePartition::closes).toList(),
                this::tick);
        this.universe = Universe.of(Stream.concat(recorded.instruments().stream(), derived.instruments().stream())
                .toList());
        this.byId = new InstrumentState[universe.nextId()];
        this.sequences = new long[universe.nextId()];
        this.record = new long[layout.stride()];
        this.withTimeAverages = engines.readTimeAverages();
        this.withRecords = listener.readsRecords() || !derived.isEmpty();
        Arrays.fill(record, StateField.ABSENT);
    }

    /** The recorded instruments and the derived topics. */
    Universe universe() {
        return universe;
    }

    /** Whether each tick gives a record, for the listener or for derived topics. */
    boolean writesRecords() {
        return withRecords;
    }

    StateLayout layout() {
        return layout;
    }

    /** Computes these inputs of engines, too. */
    void request(List<BarInput> inputs) {
        Arrays.stream(states).forEach(partition -> partition.request(inputs));
    }

    /** Writes the current values of the requested inputs of an instrument that has ticks. */
    void writeRequested(Instrument instrument, long[][] values, int at) {
        Objects.requireNonNull(byId[instrument.id()]).bars().writeRequested(values, at);
    }

    /** The number of an instrument's last tick. */
    public long sequence(int instrument) {
        return sequences[instrument];
    }

    /** Applies a tick of a recording. If the state refuses it, reports that there and returns false. */
    public boolean apply(FileTick tick, Recording recording) {
        boolean applied = tick(tick.instrument, tick.millis(), tick.price, tick.size, tick.flags);
        if (!applied) {
            recording.drop(tick, RecordVerdict.NOT_APPLIED, REFUSAL);
        }
        return applied;
    }

    private boolean tick(int instrument, long time, long price, long size, int flags) {
        derived.advance(time);

        InstrumentState known = byId[instrument];
        InstrumentState state = known == null ? addState(instrument) : known;
        listener.before(state, time);
        long sequence = ++sequences[instrument];
        if (!withRecords) {
            return count(state.apply(EPOCH, sequence, time, price, size, flags));
        }
        StatePartition partition = states[partitions.of(instrument)];
        if (partition.apply(EPOCH, instrument, sequence, time, price, size, flags, record)) {
            if (withTimeAverages) {
                state.writeTimeAverages(record, 0);
            }
            listener.changed(state.instrument(), record);
        }
        return count(partition.lastOutcome());
    }

    /** Returns whether the state has taken the tick. */
    private boolean count(TickOutcome outcome) {
        estimates += outcome == TickOutcome.ESTIMATED ? 1 : 0;
        return outcome.isApplied() || outcome == TickOutcome.HELD;
    }

    private InstrumentState addState(int instrument) {
        StatePartition partition = states[partitions.of(instrument)];
        partition.add(universe.byId(instrument).orElseThrow());
        InstrumentState state = partition.find(instrument).orElseThrow();
        byId[instrument] = state;
        listener.added(state);
        return state;
    }

    /** The number of cancels after which prices of a bar are an estimate. */
    long estimates() {
        return estimates;
    }

    /** Ends the derived topics. Returns those that never had a value, each with the reason. */
    Map<String, String> finish() {
        return derived.finish();
    }

    /** All states, sorted by symbol. */
    List<InstrumentState> states() {
        return Arrays.stream(byId)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(state -> state.instrument().symbol()))
                .toList();
    }
}
