package dev.bourse.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bourse.files.layout.Cell;
import dev.bourse.files.layout.PlainTrades;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.DuckDBReadableVector;

/**
 * Reads the plain trades at the start of a Parquet file. It takes only the columns that are used, and numbers and times
 * in their binary form, because printing and parsing them costs more than all other work.
 */
final class ParquetTrades {
    private static final Pattern DECIMAL = Pattern.compile("DECIMAL\\(\\d+, ?(\\d|1[0-2])\\)");

    private final PlainTrades trades;
    private final Reader[] readers;
    private long taken;

    /**
     * A column of the file.
     *
     * @param value its name in SQL
     * @param type DuckDB's name of its type
     */
    record Column(String value, String type) {
        boolean isInstant() {
            return type.matches("TIMESTAMP(TZ\\w*| WITH TIME ZONE)");
        }

        /** The SQL for its values as text. */
        String text() {
            // The cast of a time with a zone is several times slower.
            String text =
                    isInstant() ? "make_timestamp_ns(epoch_ns(" + value + "))::VARCHAR || 'Z'" : value + "::VARCHAR";
            return "coalesce(" + text + ", '')";
        }
    }

    ParquetTrades(List<Column> columns, PlainTrades trades) {
        this.trades = trades;
        this.readers = IntStream.range(0, columns.size())
                .filter(index -> trades.cell(index).use() != Cell.Use.NONE)
                .mapToObj(index -> new Reader(columns.get(index), trades.cell(index)))
                .toArray(Reader[]::new);
    }

    /** Returns the number of rows that were taken. The others are left to the general reader. */
    long read(Connection database, String source) {
        String values = Arrays.stream(readers).map(reader -> reader.sql).collect(Collectors.joining(", "));
        try (PreparedStatement statement = database.prepareStatement("SELECT " + values + " FROM " + source);
                DuckDBChunkedResult result =
                        statement.unwrap(DuckDBPreparedStatement.class).query()) {
            boolean plain = true;
            while (plain && result.nextChunk()) {
                plain = take(result.chunk());
            }
        } catch (SQLException ignored) {
            // The general reader will hit the same bad value or damage, and can report its row.
        }
        return taken;
    }

    private boolean take(DuckDBDataChunkReader chunk) {
        DuckDBReadableVector[] vectors = new DuckDBReadableVector[readers.length];
        Arrays.setAll(vectors, chunk::vector);
        for (int row = 0; row < chunk.rowCount(); row++) {
            for (int column = 0; column < readers.length; column++) {
                readers[column].read(vectors[column], row);
            }
            if (!trades.take(taken + 1)) {
                return false;
            }
            taken++;
        }
        return true;
    }

    /** Brings the values of a column into its cell. */
    private static final class Reader {
        private final Cell cell;
        private final Cell.Type type;
        private final String sql;
        private final boolean floating;
        private final int decimals;

        Reader(Column column, Cell cell) {
            Matcher decimal = DECIMAL.matcher(column.type());
            boolean exact = cell.use() == Cell.Use.AMOUNT && decimal.matches();
            this.cell = cell;
            this.floating = cell.use() == Cell.Use.AMOUNT && column.type().equals("DOUBLE");
            this.decimals = exact ? Integer.parseInt(decimal.group(1)) : 0;
            if (floating
                    || exact
                    || (cell.use() != Cell.Use.WORD && column.type().matches("U?(\\w+INT|INTEGER)"))) {
                type = Cell.Type.NUMBER;
                sql = number(column.value(), floating ? "DOUBLE" : exact ? "DECIMAL(18, " + decimals + ")" : "BIGINT");
            } else if (cell.use() == Cell.Use.TIME
                    && (column.isInstant() || column.type().matches("TIMESTAMP(_\\w+)?"))) {
                type = column.isInstant() ? Cell.Type.INSTANT : Cell.Type.LOCAL_TIME;
                sql = number("epoch_ns(" + column.value() + ")", "BIGINT");
            } else {
                type = Cell.Type.TEXT;
                sql = column.text();
            }
        }

        /**
         * SQL that casts a value. A missing value, or one that does not fit, becomes -1 and goes to the general reader.
         */
        private static String number(String value, String type) {
            return "coalesce(try_cast(%1$s AS %2$s), (-1)::%2$s)".formatted(value, type);
        }

        void read(DuckDBReadableVector vector, int row) {
            if (type == Cell.Type.TEXT) {
                byte[] text = vector.getString(row).getBytes(UTF_8);
                cell.setText(text, 0, text.length);
            } else if (floating) {
                cell.setDouble(vector.getDouble(row));
            } else if (vector.getType() == DuckDBColumnType.DECIMAL) {
                cell.set(
                        type, vector.getBigDecimal(row).movePointRight(decimals).longValueExact(), decimals);
            } else {
                cell.set(type, vector.getLong(row), 0);
            }
        }
    }
}
