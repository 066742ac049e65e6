package dev.bourse.files.table;

import dev.bourse.market.csv.Csv;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a table, one value after the other. All formats begin as CSV, because the decimals of a column are
 * known only after the last row. Not thread-safe.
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
    private long rows;
    private boolean closed;

    TableWriter(Path file, TableFormat format, List<Column> columns) throws IOException {
        this.file = file;
        this.csvFile = format == TableFormat.CSV ? file : file.resolveSibling(file.getFileName() + ".rows");
        this.format = format;
        this.columns = List.copyOf(columns);
        // Only CSV needs protection against spreadsheet formulas. The other formats keep their texts unchanged.
        this.csv = new CsvEncoder(
                Files.newOutputStream(csvFile), columns.size(), format == TableFormat.CSV ? Csv::cell : Csv::quoted);
        columns.forEach(column -> text(column.name()));
        csv.endRow();
    }

    /** Appends a text. */
    public TableWriter text(String text) {
        csv.text(text);
        return this;
    }

    /** Appends a whole number or a time. */
    public TableWriter integer(long value) {
        return decimal(value, 0);
    }

    /** Appends a number in units of {@code 10^-decimals}. */
    public TableWriter decimal(long units, int decimals) {
        csv.number(units, decimals);
        return this;
    }

    /** Appends a number that may need more than 64 bits, or an empty value for null. */
    public TableWriter decimal(@Nullable BigDecimal value) {
        if (value == null) {
            return integer(ABSENT);
        }
        BigInteger units = value.unscaledValue();
        if (units.bitLength() < Long.SIZE - 1) {
            return decimal(units.longValue(), value.scale());
        }
        csv.number(value);
        return this;
    }

    /**
     * Adds {@code name=number} to a list with semicolons, which {@code text("")} has begun.
     *
     * @param name without commas, quotes and line breaks
     */
    public TableWriter pair(String name, long units, int decimals) {
        csv.pair(name, units, decimals);
        return this;
    }

    /** Ends a row that has a value for each column. */
    public void endRow() {
        try {
            csv.endRow();
        } catch (IOException failed) {
            IOException named = notWritten(failed);
            throw new UncheckedIOException(named.getMessage(), named);
        }
        rows++;
    }

    /** The number of rows so far. */
    public long rows() {
        return rows;
    }

    private IOException notWritten(Exception cause) {
        return new IOException(file + " cannot be written: " + cause.getMessage(), cause);
    }

    /**
     * Completes the file. Further calls do nothing.
     *
     * @throws IOException if the disk is full, or a column of Parquet or Arrow needs more than 38 digits
     */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            csv.close();
            if (format != TableFormat.CSV) {
                convert();
            }
        } catch (IOException | SQLException failed) {
            throw notWritten(failed);
        } finally {
            if (format != TableFormat.CSV) {
                Files.delete(csvFile);
            }
        }
    }

    private void convert() throws IOException, SQLException {
        for (int index = 0; index < columns.size(); index++) {
            if (csv.precision(index) > TypedRows.PRECISION && columns.get(index).type() == Column.Type.DECIMAL) {
                throw new IOException("the column " + columns.get(index).name() + " needs " + csv.precision(index)
                        + " digits to hold all its values exactly, but the limit is " + TypedRows.PRECISION
                        + ". The csv format has no such limit");
            }
        }
        TypedRows typed = new TypedRows(csvFile, columns, csv.decimals());
        if (format == TableFormat.PARQUET) {
            typed.writeParquet(file);
        } else {
            typed.writeArrow(file, rows);
        }
    }
}
