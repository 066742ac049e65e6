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
import dev.bourse.market.score.ScoredClass;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the table {@code signals}. It has a row for each change of a class, in the order of the ticks and then of the
 * engines.
 */
final class SignalsTable implements ClassListener, Rule.Inputs, AutoCloseable {
    private static final int STRENGTH_DECIMALS = 4;

    private final TableWriter file;
    private final @Nullable ScorecardTable scorecard;
    private final List<Engine> engines;
    private final ScoredClass[][] classes;

    SignalsTable(Path directory, TableFormat format, List<Engine> engines, @Nullable ScorecardTable scorecard)
            throws IOException {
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
        this.scorecard = scorecard;
        this.engines = engines;
        classes = engines.stream()
                .map(engine -> engine.classes().stream()
                        .map(name -> new ScoredClass(engine.id(), engine.version(), name))
                        .toArray(ScoredClass[]::new))
                .toArray(ScoredClass[][]::new);
    }

    @Override
    public void changed(Instrument instrument, int engine, int signalClass, long strength, StateView state, Rule rule) {
        boolean neutral = signalClass == engines.get(engine).restingClass();
        begin(instrument, classes[engine][signalClass], neutral, strength, state);
        rule.inputs(state, this);
        file.endRow();
    }

    void write(Instrument instrument, Signal signal, StateView state) {
        ScoredClass scored =
                new ScoredClass(signal.source().engine(), signal.source().version(), signal.signalClass());
        begin(instrument, scored, signal.neutral(), signal.strength(), state);
        signal.inputs().forEach(input -> input(input.name(), input.value(), input.decimals()));
        file.endRow();
    }

    private void begin(Instrument instrument, ScoredClass scored, boolean neutral, long strength, StateView state) {
        if (scorecard != null && !neutral) {
            scorecard.add(scored, instrument, state.value(StateField.TIME));
        }
        file.integer(state.value(StateField.TIME))
                .text(instrument.symbol())
                .integer(state.value(StateField.SEQUENCE))
                .text(scored.engine())
                .text(scored.version())
                .text(scored.name())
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
