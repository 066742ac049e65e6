package dev.bourse.market.message;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateColumns.Unit;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The columns that scans and engines compute from a state record. */
public enum ComputedColumn {
    CHANGE,
    GAP,
    SESSION_CHANGE,
    PREMARKET_CHANGE,
    POSTMARKET_CHANGE,
    TURNOVER;

    /** The column with a name such as {@code gap}. */
    public static Optional<ComputedColumn> named(String name) {
        return Arrays.stream(values())
                .filter(column -> column.wireName().equals(name))
                .findFirst();
    }

    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Unit unit() {
        return this == TURNOVER ? Unit.VOLUME : Unit.PERCENT;
    }

    /** The value for a record, or NaN if it is unknown. A percentage of 2 means 2 %. */
    public double value(Instrument instrument, long[] record) {
        long previous = record[StateField.PREVIOUS_CLOSE.ordinal()];
        long open = record[StateField.SESSION_OPEN.ordinal()];
        long close = record[StateField.SESSION_CLOSE.ordinal()];
        return switch (this) {
            case CHANGE -> percent(StateField.changeBase(previous, open), record[StateField.LAST.ordinal()]);
            case GAP -> percent(previous, open);
            case SESSION_CHANGE -> percent(previous, close);
            case PREMARKET_CHANGE -> percent(previous, record[StateField.PREMARKET_PRICE.ordinal()]);
            case POSTMARKET_CHANGE ->
                percent(close == StateField.ABSENT ? previous : close, record[StateField.POSTMARKET_PRICE.ordinal()]);
            case TURNOVER ->
                Unit.VOLUME.asDouble(instrument, record, StateField.SESSION_VOLUME.ordinal())
                        * Unit.FINE.asDouble(instrument, record, StateField.SESSION_VWAP.ordinal());
        };
    }

    private static double percent(long from, long to) {
        boolean known = from != StateField.ABSENT && to != StateField.ABSENT && from != 0;
        return known ? 100.0 * (to - from) / Math.abs(from) : Double.NaN;
    }
}
