package dev.bourse.web.market;

import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateField;

/**
 * The columns of an instrument's newest state, which is a row of longs in this order. Scales are those of
 * {@link StateField}.
 */
public enum RowColumn {
    /** Event time of the newest tick in milliseconds since 1970. */
    TIME(StateField.TIME),
    /** Price of the newest tick. */
    LAST(StateField.LAST),
    /** First price of the session. */
    OPEN(StateField.SESSION_OPEN),
    /** Last price of the session before. */
    PREVIOUS_CLOSE(StateField.PREVIOUS_CLOSE),
    /** Highest price of the session. */
    HIGH(StateField.SESSION_HIGH),
    /** Lowest price of the session. */
    LOW(StateField.SESSION_LOW),
    /** Volume of the session, or of the pre-market before the open. */
    VOLUME(StateField.SESSION_VOLUME),
    /** Number of trades in the session. */
    TRADES(StateField.SESSION_TRADES),
    /** The decimals of the other columns. */
    DECIMALS(StateField.DECIMALS);

    /**
     * Longs in a row: the columns, and the time at which the tick entered the system, in nanoseconds since 1970 or 0.
     */
    static final int STRIDE = values().length + 1;

    /** The index in a row of the time at which the tick entered the system. */
    static final int INGESTED = values().length;

    private static final StateField[] FIELDS = fields();

    private final StateField field;

    RowColumn(StateField field) {
        this.field = field;
    }

    StateColumns.Unit unit() {
        return StateColumns.unit(field);
    }

    /** Copies a record of a batch into a row. */
    static void copy(StateBatch batch, int index, long ingestedNanos, long[] rows, int offset) {
        for (int column = 0; column < FIELDS.length; column++) {
            rows[offset + column] = batch.value(index, FIELDS[column]);
        }
        long premarket = batch.value(index, StateField.PREMARKET_VOLUME);
        if (rows[offset + OPEN.ordinal()] == StateField.ABSENT && premarket != StateField.ABSENT) {
            rows[offset + VOLUME.ordinal()] = premarket;
        }
        rows[offset + INGESTED] = ingestedNanos;
    }

    private static StateField[] fields() {
        RowColumn[] columns = values();
        StateField[] fields = new StateField[columns.length];
        for (RowColumn column : columns) {
            fields[column.ordinal()] = column.field;
        }
        return fields;
    }
}
