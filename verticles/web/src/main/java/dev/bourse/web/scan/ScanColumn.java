package dev.bourse.web.scan;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateColumns.Unit;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** A column that a scan can name: one of the state, or one that follows from those. */
public record ScanColumn(String name, Unit unit, Reader reader) {

    /** The powers of ten from -64 on. A division by one of them is rounded like the decimal number in a scan. */
    private static final double[] POWERS = IntStream.range(-64, 64)
            .mapToDouble(exponent -> Double.parseDouble("1e" + exponent))
            .toArray();

    /** Gives the value of a state, or NaN. */
    @FunctionalInterface
    interface Reader {

        /** @param newestTime of the newest tick of all instruments */
        double read(Instrument instrument, long[] record, long newestTime);
    }

    /** The columns of states with this layout by their names. */
    static Map<String, ScanColumn> of(StateLayout layout) {
        Map<String, ScanColumn> columns = new LinkedHashMap<>();
        add(columns, "change", Unit.PERCENT, (instrument, record, newest) -> {
            long close = record[StateField.PREVIOUS_CLOSE.ordinal()];
            long base = StateField.changeBase(close, record[StateField.SESSION_OPEN.ordinal()]);
            return percent(base, record[StateField.LAST.ordinal()]);
        });
        addChange(columns, "gap", StateField.PREVIOUS_CLOSE, StateField.SESSION_OPEN);
        addChange(columns, "session_change", StateField.PREVIOUS_CLOSE, StateField.SESSION_CLOSE);
        addChange(columns, "premarket_change", StateField.PREVIOUS_CLOSE, StateField.PREMARKET_PRICE);
        add(columns, "postmarket_change", Unit.PERCENT, (instrument, record, newest) -> {
            long close = record[StateField.SESSION_CLOSE.ordinal()];
            long base = close == StateField.ABSENT ? record[StateField.PREVIOUS_CLOSE.ordinal()] : close;
            return percent(base, record[StateField.POSTMARKET_PRICE.ordinal()]);
        });
        add(
                columns,
                "turnover",
                Unit.VOLUME,
                (instrument, record, newest) ->
                        value(instrument, record, Unit.VOLUME, StateField.SESSION_VOLUME.ordinal())
                                * value(instrument, record, Unit.FINE, StateField.SESSION_VWAP.ordinal()));
        add(columns, "age", Unit.NUMBER, (instrument, record, newest) ->
                (double) Math.floorDiv(newest - record[StateField.TIME.ordinal()], 1_000));
        for (StateColumns.Column column : new StateColumns(layout).list()) {
            add(
                    columns,
                    column.name(),
                    column.unit(),
                    (instrument, record, newest) -> value(instrument, record, column.unit(), column.index()));
        }
        return columns;
    }

    private static void addChange(Map<String, ScanColumn> columns, String name, StateField from, StateField to) {
        add(
                columns,
                name,
                Unit.PERCENT,
                (instrument, record, newest) -> percent(record[from.ordinal()], record[to.ordinal()]));
    }

    private static void add(Map<String, ScanColumn> columns, String name, Unit unit, Reader reader) {
        columns.put(name, new ScanColumn(name, unit, reader));
    }

    private static double value(Instrument instrument, long[] record, Unit unit, int index) {
        return record[index] == StateField.ABSENT
                ? Double.NaN
                : record[index] / POWERS[64 + unit.decimals(instrument, record[StateField.DECIMALS.ordinal()])];
    }

    private static double percent(long from, long to) {
        boolean known = from != StateField.ABSENT && to != StateField.ABSENT && from != 0;
        return known ? 100.0 * (to - from) / Math.abs(from) : Double.NaN;
    }
}
