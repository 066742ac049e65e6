package dev.bourse.tables;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a table, one value after the other. The values are collected in batches, and a second thread
 * writes one batch while the next is filled. All formats begin as CSV, because the decimals of a column are known only
 * after the last row. Not thread-safe.
 *
 * <pre>{@code
 * try (TableWriter table = TableFormat.PARQUET.create(folder, "prices", columns)) {
 *     table.text("ACME").decimal(1050, 2).endRow();
 * }
 * }</pre>
 */
public final class TableWriter implements AutoCloseable {
    /** A number that is written as an empty value. */
    public static final long ABSENT = Long.MIN_VALUE;

    private final Path file;
    private final Path csvFile;
    private final TableFormat format;
    private final List<Column> columns;
    private final CsvEncoder csv;
    private final BatchRelay<CsvEncoder.Batch> relay;
    private CsvEncoder.Batch filling = new CsvEncoder.Batch();
    private long rows;

    TableWriter(Path file, TableFormat format, List<Column> columns) throws IOException {
        this.file = file;
        this.csvFile = format == TableFormat.CSV ? file : file.resolveSibling(file.getFileName() + ".rows");
        this.format = format;
        this.columns = List.copyOf(columns);
        if (Files.isRegularFile(csvFile, LinkOption.NOFOLLOW_LINKS)) {
            // If a file is overwritten in place, ext4 waits for the disk.
            Files.delete(csvFile);
        }
        this.csv = new CsvEncoder(Files.newOutputStream(csvFile), columns.size());
        this.relay = new BatchRelay<>("table-writer", CsvEncoder.Batch::new, this::write);
        columns.forEach(column -> text(column.name()));
        add(CsvEncoder.END_OF_ROW, "", 0, 0);
    }

    /** Appends a text. */
    public TableWriter text(String text) {
        return add(CsvEncoder.TEXT, text, 0, 0);
    }

    /** Appends a whole number or a time. */
    public TableWriter integer(long value) {
        return decimal(value, 0);
    }

    /** Appends a number in units of {@code 10^-decimals}, with 0 to 38 decimals. */
    public TableWriter decimal(long units, int decimals) {
        return add(CsvEncoder.NUMBER, "", units, decimals);
    }

    /** Appends a number that may need more than 64 bits, or an empty value for null. */
    public TableWriter decimal(@Nullable BigDecimal value) {
        return value == null
                ? integer(ABSENT)
                : add(CsvEncoder.TEXT, value.toPlainString(), 0, Math.max(0, value.scale()));
    }

    /**
     * Adds {@code name=number} to a list with semicolons, which {@code text("")} has begun.
     *
     * @param name without commas, quotes and line breaks
     */
    public TableWriter pair(String name, long units, int decimals) {
        return add(CsvEncoder.PAIR, name, units, decimals);
    }

    /** Ends a row that has a value for each column. */
    public void endRow() {
        add(CsvEncoder.END_OF_ROW, "", 0, 0);
        rows++;
    }

    /** The number of rows so far. */
    public long rows() {
        return rows;
    }

    private TableWriter add(byte kind, String text, long units, int decimals) {
        if (filling.isFull()) {
            filling = relay.exchange(filling);
        }
        filling.add(kind, text, units, decimals);
        return this;
    }

    private void write(CsvEncoder.Batch batch) {
        try {
            csv.drain(batch);
        } catch (IOException failed) {
            throw new UncheckedIOException(notWritten(failed));
        }
    }

    private IOException notWritten(Exception cause) {
        return new IOException(file + " cannot be written: " + cause.getMessage(), cause);
    }

    @Override
    public void close() throws IOException {
        try (csv;
                relay) {
            relay.finish(filling);
        }
        if (format != TableFormat.CSV) {
            try {
                convert();
            } catch (SQLException failed) {
                throw notWritten(failed);
            } finally {
                Files.delete(csvFile);
            }
        }
    }

    private void convert() throws IOException, SQLException {
        TypedRows typed = new TypedRows(csvFile, columns, csv.decimals());
        if (format == TableFormat.PARQUET) {
            typed.writeParquet(file);
        } else {
            typed.writeArrow(file, rows);
        }
    }
}
