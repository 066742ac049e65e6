package dev.bourse.history.query;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the rows of a result in order. */
public interface RowWriter {
    /** Receives the SQL types of the columns, such as {@code DECIMAL(18,9)}, before their names. */
    default void types(List<String> types) {}

    /** Receives the names of the columns, before the first row. */
    void columns(List<String> names) throws IOException;

    /** Receives a row. Each value is a text, a number, a boolean or null. Decimals and times are texts. */
    void row(List<@Nullable Object> values) throws IOException;

    /**
     * Called after the last row.
     *
     * @param complete false if rows were left out, because there were more than allowed
     */
    void end(boolean complete) throws IOException;
}
