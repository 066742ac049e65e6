package dev.bourse.standalone.analyse;

import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.message.StateColumns;
import dev.bourse.shared.message.StateField;
import dev.bourse.shared.message.StateLayout;
import dev.bourse.tables.Column;
import dev.bourse.tables.TableFormat;
import dev.bourse.tables.TableWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the table {@code states}. It has a row for each state with all columns of the record. */
final class StatesTable implements AutoCloseable {
    private final TableWriter file;
    private final List<StateColumns.Column> columns;

    StatesTable(Path directory, TableFormat format, StateLayout layout) throws IOException {
        columns = new StateColumns(layout).list();
        List<Column> header = new ArrayList<>(List.of(Column.text("symbol")));
        for (int i = 0; i < columns.size(); i++) {
            StateColumns.Unit unit = columns.get(i).unit();
            Column.Type whole = unit == StateColumns.Unit.TIME ? Column.Type.TIME : Column.Type.INTEGER;
            header.add(new Column(columns.get(i).name(), unit.isDecimal() ? Column.Type.DECIMAL : whole));
        }
        file = format.create(directory, "states", header);
    }

    void write(Instrument instrument, long[] record) {
        file.text(instrument.symbol());
        for (StateColumns.Column column : columns) {
            if (column.unit() == StateColumns.Unit.VOLUME) {
                file.decimal(column.value(instrument, record));
            } else {
                file.decimal(
                        record[column.index()],
                        column.unit().decimals(instrument, record[StateField.DECIMALS.ordinal()]));
            }
        }
        file.endRow();
    }

    long rows() {
        return file.rows();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
