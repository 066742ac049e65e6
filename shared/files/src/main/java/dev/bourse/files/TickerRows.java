package dev.bourse.files;

import dev.bourse.files.layout.Row;
import dev.bourse.files.layout.TickerColumns;
import java.io.IOException;
import java.util.function.Predicate;

/** The rows of a table that has columns for each ticker, as one row for each time and ticker. */
record TickerRows(RowSource table, TickerColumns columns) implements RowSource {
    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        table.scan(
                row -> {
                    if (!columns.isMisshapen(row)) {
                        return columns.split(row, rows);
                    }
                    faults.malformed(row.number(), row.toString(), "the row does not have one value for each column");
                    return true;
                },
                faults);
    }

    @Override
    public String toString() {
        return table + ", " + columns;
    }
}
