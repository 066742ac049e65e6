package dev.bourse.cli.analyse;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.partition.ClassListener;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateField;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the table {@code signals}. It has a row for each change of a class, in the order of the ticks and then of the
 * engines.
 */
final class SignalsTable implements ClassListener, Rule.Inputs, AutoCloseable {
    private static final int STRENGTH_DECIMALS = 4;

    private final TableWriter file;
    private final String[] ids;
    private final String[] versions;
    private final String[][] classes;

    SignalsTable(Path directory, TableFormat format, List<Engine> engines) throws IOException {
        file = format.create(
                directory,
                "signals",
                List.of(
                        Column.time("time"),
                        Column.text("symbol"),
                        Column.integer("sequence"),
                        Column.text("engine"),
                        Column.text("version"),
                        Column.text("class"),
                        Column.decimal("strength"),
                        Column.decimal("price"),
                        Column.text("inputs")));
        ids = engines.stream().map(Engine::id).toArray(String[]::new);
        versions = engines.stream().map(Engine::version).toArray(String[]::new);
        classes = engines.stream()
                .map(engine -> engine.classes().toArray(String[]::new))
                .toArray(String[][]::new);
    }

    @Override
    public void changed(Instrument instrument, int engine, int signalClass, long strength, StateView state, Rule rule) {
        begin(instrument, ids[engine], versions[engine], classes[engine][signalClass], strength, state);
        rule.inputs(state, this);
        file.endRow();
    }

    void write(Instrument instrument, Signal signal, StateView state) {
        begin(
                instrument,
                signal.source().engine(),
                signal.source().version(),
                signal.signalClass(),
                signal.strength(),
                state);
        signal.inputs().forEach(input -> input(input.name(), input.value(), input.decimals()));
        file.endRow();
    }

    private void begin(
            Instrument instrument, String engine, String version, String signalClass, long strength, StateView state) {
        file.integer(state.value(StateField.TIME))
                .text(instrument.symbol())
                .integer(state.value(StateField.SEQUENCE))
                .text(engine)
                .text(version)
                .text(signalClass)
                .decimal(strength, STRENGTH_DECIMALS)
                .decimal(state.value(StateField.LAST), state.scale(instrument).price())
                .text("");
    }

    @Override
    public void input(String name, long value, int decimals) {
        file.pair(name, value, decimals);
    }

    long rows() {
        return file.rows();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
