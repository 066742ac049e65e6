package dev.bourse.files.table;

import dev.bourse.files.library.DuckDb;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.StringJoiner;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBPreparedStatement;

/**
 * A CSV file with the types of its columns, which DuckDB converts to other formats.
 *
 * @param decimals decimals of each column
 */
record TypedRows(Path csv, List<Column> columns, List<Integer> decimals) {
    /** Digits of a decimal number of 128 bits. */
    static final int PRECISION = 38;

    private static final int MEGABYTES = 512;

    /** With one thread, the same rows give the same bytes. */
    private static final int THREADS = 1;

    void writeParquet(Path file) throws SQLException {
        StringJoiner values = new StringJoiner(", ");
        for (int index = 0; index < columns.size(); index++) {
            Column column = columns.get(index);
            String value = column.type() == Column.Type.TIME ? "make_timestamptz(c" + index + " * 1000)" : "c" + index;
            values.add(value + " AS " + DuckDb.identifier(column.name()));
        }
        try (Connection connection = DuckDb.open(MEGABYTES, THREADS);
                Statement statement = connection.createStatement()) {
            statement.execute("COPY (SELECT " + values + " FROM " + source() + ") TO "
                    + DuckDb.literal(file.toAbsolutePath().toString()) + " (FORMAT parquet, COMPRESSION zstd)");
        }
    }

    void writeArrow(Path file, long rows) throws SQLException, IOException {
        try (Connection connection = DuckDb.open(MEGABYTES, THREADS);
                PreparedStatement query = connection.prepareStatement("FROM " + source());
                DuckDBChunkedResult result =
                        query.unwrap(DuckDBPreparedStatement.class).query();
                ArrowFile arrow = new ArrowFile(file, columns, decimals)) {
            for (long written = 0; written < rows; written += result.chunk().rowCount()) {
                // If the query fails, the driver just ends the result and throws no exception.
                if (!result.nextChunk()) {
                    throw new SQLException("a value after row " + written + " does not fit its column");
                }
                arrow.append(result.chunk());
            }
        }
    }

    private String source() {
        StringJoiner types = new StringJoiner(", ", "{", "}");
        for (int index = 0; index < columns.size(); index++) {
            String type = switch (columns.get(index).type()) {
                case TEXT -> "VARCHAR";
                case INTEGER, TIME -> "BIGINT";
                case DECIMAL -> "DECIMAL(" + PRECISION + ", " + decimals.get(index) + ")";
            };
            types.add("c" + index + ": '" + type + "'");
        }
        return "read_csv(" + DuckDb.file(csv) + ", auto_detect = false, hive_partitioning = false, header = true,"
                + " quote = '\"', escape = '\"', columns = " + types + ")";
    }
}
