package dev.bourse.classification.evaluation;

import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.List;
import java.util.Optional;

/**
 * An input of a model, which is a column of a state. {@code last} belongs to the state that is evaluated, and
 * {@code ^INDEX.last} to another instrument. {@link #PHASE} is the phase of the trading day, from 0 for pre-open to 4
 * for closed.
 *
 * @param name the name in the model
 * @param symbol the other instrument, if there is one
 * @param column the name of the column
 */
record ModelInput(String name, Optional<String> symbol, String column) {
    static final String PHASE = "phase";

    static ModelInput of(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0
                ? new ModelInput(name, Optional.empty(), name)
                : new ModelInput(name, Optional.of(name.substring(0, dot)), name.substring(dot + 1));
    }

    boolean isPhase() {
        return symbol.isEmpty() && column.equals(PHASE);
    }

    /**
     * An input whose place in the states is known.
     *
     * @param name the name in the model
     * @param market the index of the other instrument, or -1 for the instrument that is evaluated
     * @param column the index of the column, or -1 for the phase
     * @param unit the unit of its values
     */
    record Bound(String name, int market, int column, StateColumns.Unit unit) {
        long value(StateView own, StateView[] others) {
            return (market < 0 ? own : others[market]).value(column);
        }

        /** The decimals of the values, or 0 if the other instrument is unknown. Then it has no values either. */
        int decimals(Instrument own, StateView state, StateView[] others, List<String> symbols, Universe universe) {
            Optional<Instrument> instrument = market < 0 ? Optional.of(own) : universe.bySymbol(symbols.get(market));
            long packed = (market < 0 ? state : others[market]).value(StateField.DECIMALS);
            return instrument.map(known -> unit.decimals(known, packed)).orElse(0);
        }
    }

    /**
     * Finds the input in states with this layout.
     *
     * @param symbols the other instruments of the model
     * @throws IllegalArgumentException if there is no such column
     */
    Bound bind(StateLayout layout, List<String> symbols) {
        if (isPhase()) {
            return new Bound(name, -1, -1, StateColumns.Unit.NUMBER);
        }
        StateColumns columns = new StateColumns(layout);
        StateColumns.Column found = columns.find(column)
                .orElseThrow(() -> new IllegalArgumentException("the input '" + name + "' is not allowed, allowed are "
                        + PHASE + " and the columns of the states, " + names(columns)
                        + ", the setting state.indicators adds columns"));
        return new Bound(name, symbol.map(symbols::indexOf).orElse(-1), found.index(), found.unit());
    }

    private static String names(StateColumns columns) {
        return String.join(
                ", ", columns.list().stream().map(StateColumns.Column::name).toList());
    }
}
