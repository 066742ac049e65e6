package dev.bourse.standalone.analyse;

import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.message.StateColumns;
import dev.bourse.shared.message.StateField;
import dev.bourse.shared.message.StateLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Writes {@code states.csv}. It has a row for each state with all columns of the record. */
final class StatesCsv implements AutoCloseable {
    private final CsvFile file;
    private final List<StateColumns.Column> columns;

    StatesCsv(Path directory, StateLayout layout) throws IOException {
        columns = new StateColumns(layout).list();
        StringBuilder header = new StringBuilder("symbol");
        for (int i = 0; i < columns.size(); i++) {
            header.append(',').append(columns.get(i).name());
        }
        file = new CsvFile(directory.resolve("states.csv"), header.toString());
    }

    void write(Instrument instrument, long[] record) {
        file.field(instrument.symbol().getBytes(StandardCharsets.US_ASCII));
        for (int i = 0; i < columns.size(); i++) {
            file.field(
                    record[columns.get(i).index()],
                    columns.get(i).unit().decimals(instrument, record[StateField.DECIMALS.ordinal()]));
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
