package dev.bourse.cli.analyse;

import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the table {@code states}. It has a row for each state with all columns of the record. */
final class StatesTable implements AutoCloseable {
    private final TableWriter file;
    private final List<StateColumns.Column> columns;
    /** The place of each column in a record. */
    private final int[] places;

    private final int volume;
    /** The decimals of each column with the scale of the last row. Most rows have the same. */
    private final int[] decimals;

    private @Nullable Scale scale;

    StatesTable(Path directory, TableFormat format, StateLayout layout) throws IOException {
        columns = new StateColumns(layout).list();
        places = columns.stream().mapToInt(StateColumns.Column::index).toArray();
        volume = Arrays.binarySearch(places, StateField.SESSION_VOLUME.ordinal());
        decimals = new int[places.length];
        List<Column> header = new ArrayList<>(List.of(Column.text("symbol")));
        for (int i = 0; i < columns.size(); i++) {
            StateColumns.Unit unit = columns.get(i).unit();
            Column.Type whole = unit == StateColumns.Unit.TIME ? Column.Type.TIME : Column.Type.INTEGER;
            header.add(new Column(columns.get(i).name(), unit.isDecimal() ? Column.Type.DECIMAL : whole));
        }
        file = format.create(directory, "states", header);
    }

    void write(Instrument instrument, long[] record) {
        long packed = record[StateField.DECIMALS.ordinal()];
        Scale ofRow = StateDecimals.scale(instrument, packed);
        if (!ofRow.equals(scale)) {
            scale = ofRow;
            Arrays.setAll(decimals, column -> columns.get(column).unit().decimals(instrument, packed));
        }
        file.text(instrument.symbol());
        for (int column = 0; column < places.length; column++) {
            if (column == volume) {
                file.decimal(columns.get(column).value(instrument, record));
            } else {
                file.decimal(record[places[column]], decimals[column]);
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
