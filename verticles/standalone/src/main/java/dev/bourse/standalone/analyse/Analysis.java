package dev.bourse.standalone.analyse;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.partition.ClassificationPartition;
import dev.bourse.data.file.Recording;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.partition.Partitions;
import dev.bourse.state.derived.DerivedTopics;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.instrument.TickOutcome;
import dev.bourse.state.partition.StatePartition;
import dev.bourse.tables.TableFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Applies ticks in the order of their time to the state and classification engines, and writes the results. The state
 * of an instrument is written at the first tick of each later minute, and at the end. Not thread-safe.
 */
final class Analysis implements AutoCloseable {
    private static final long MINUTE = 60_000;
    private static final long EPOCH = 1;

    private final Partitions partitions;
    private final Recording recording;
    private final StateRules rules;
    private final StatePartition[] states;
    private final ClassificationPartition[] classes;
    private final StateView view = new StateView();
    private final DerivedTicks derived;
    private final long[] record;
    private final BarsTable barsTable;
    private final StatesTable statesTable;
    private final SignalsTable signalsTable;
    private long[] sequences = new long[64];
    private long[] minuteEnds = new long[64];

    /** Number of rows written, and the reason for each derived topic without a value. */
    record Result(long bars, long states, long signals, Map<String, String> undefined) {}

    /** @param recording has the instruments and their splits */
    Analysis(
            Path directory,
            TableFormat format,
            Partitions partitions,
            StateRules rules,
            DerivedTopics topics,
            List<Engine> engines,
            Recording recording)
            throws IOException {
        this.partitions = partitions;
        this.recording = recording;
        this.rules = rules;
        this.states = new StatePartition[partitions.count()];
        this.classes = new ClassificationPartition[partitions.count()];
        for (int partition = 0; partition < states.length; partition++) {
            states[partition] = new StatePartition(partition, partitions, rules);
            classes[partition] = new ClassificationPartition(partitions, engines, rules.layout());
        }
        this.derived = new DerivedTicks(
                topics,
                rules.calendar(),
                recording.universe(),
                Arrays.stream(states).map(StatePartition::closes).toList(),
                this::tick);
        this.record = new long[rules.layout().stride()];
        this.barsTable = new BarsTable(directory, format, rules.bars());
        this.statesTable = new StatesTable(directory, format, rules.layout());
        this.signalsTable = new SignalsTable(directory, format, engines);
    }

    /** Returns false if the state has refused the tick. */
    boolean tick(int instrument, long time, long price, long size, int flags) {
        derived.advance(time);
        int partition = partitions.of(instrument);
        if (instrument >= sequences.length || sequences[instrument] == 0) {
            addInstrument(instrument, partition);
        }
        if (time >= minuteEnds[instrument]) {
            writeState(states[partition].find(instrument).orElseThrow());
            minuteEnds[instrument] = Math.floorDiv(time, MINUTE) * MINUTE + MINUTE;
        }
        long sequence = ++sequences[instrument];
        if (states[partition].apply(EPOCH, instrument, sequence, time, price, size, flags, record)) {
            classes[partition].classify(instrument, view.show(record, 0), signalsTable);
        }
        TickOutcome outcome = states[partition].lastOutcome();
        return outcome.isApplied() || outcome == TickOutcome.HELD;
    }

    /** Writes the last states and the remaining bars, sorted by symbol. */
    Result finish() {
        Map<String, String> undefined = derived.finish();
        List<InstrumentState> all = new ArrayList<>();
        for (StatePartition partition : states) {
            partition.forEach(all::add);
        }
        all.sort(Comparator.comparing(state -> state.instrument().symbol()));
        all.forEach(this::writeState);
        all.forEach(state -> state.bars().forEach(barsTable));
        return new Result(barsTable.rows(), statesTable.rows(), signalsTable.rows(), undefined);
    }

    private void addInstrument(int id, int partition) {
        if (id >= sequences.length) {
            int grown = Math.max(id + 1, sequences.length * 2);
            sequences = Arrays.copyOf(sequences, grown);
            minuteEnds = Arrays.copyOf(minuteEnds, grown);
        }
        minuteEnds[id] = Long.MIN_VALUE;
        Instrument instrument = recording.universe().byId(id).orElseGet(() -> derived.instrument(id));
        states[partition].add(instrument);
        InstrumentState state = states[partition].find(id).orElseThrow();
        state.bars()
                .onEviction(new LaterSplits(
                        state,
                        Instrument.isDerived(instrument.symbol()) ? List.of() : recording.splits(instrument),
                        rules.bars().indicators(),
                        barsTable));
        classes[partition].add(instrument);
    }

    private void writeState(InstrumentState state) {
        if (state.hasTicks()) {
            state.write(record, 0);
            statesTable.write(state.instrument(), record);
        }
    }

    @Override
    public void close() throws IOException {
        try (barsTable;
                statesTable;
                signalsTable) {
            // The statement closes all files, even if one of them fails.
        }
    }
}
