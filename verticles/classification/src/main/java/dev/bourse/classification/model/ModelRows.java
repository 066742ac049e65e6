package dev.bourse.classification.model;

import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateField;
import java.util.List;

/** The inputs of a model as exact decimal numbers, with one row for each state. Valid only during one call. */
public interface ModelRows {
    /** The number of rows. */
    int size();

    /** The symbol of a row's instrument. */
    String symbol(int row);

    /** A value in units of its last decimal, or {@link StateField#ABSENT}. */
    long value(int row, int input);

    /** The decimals of a value. */
    int decimals(int row, int input);

    /**
     * The {@linkplain dev.bourse.market.indicator.BarWindow#values arrays} of an input that is a window of bars. They
     * are empty for other inputs, and while there are too few bars. Rows with the same bars often have the same object.
     */
    default long[] bars(int row, int input) {
        return new long[0];
    }

    /** Reports that the model failed on a row. The row then has no result. */
    void fail(int row, String error);

    /** Reports that a row's result may be due to missing inputs. Its instrument is warming up while any are missing. */
    default void waits(int row) {}

    /** A value as the nearest double, or NaN if it is absent. */
    default double asDouble(int row, int input) {
        return StateColumns.toDouble(value(row, input), decimals(row, input));
    }

    /** The current and former symbols of a row's instrument, oldest first. */
    default List<String> symbols(int row) {
        return List.of(symbol(row));
    }

    /** A value as the nearest float, or {@link Float#NaN} if it is absent. */
    default float asFloat(int row, int input) {
        long value = value(row, input);
        return value == StateField.ABSENT ? Float.NaN : (float) (value / Math.pow(10, decimals(row, input)));
    }
}
