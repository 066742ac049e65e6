package dev.bourse.history.storage;

import dev.bourse.history.table.HistorySql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites a large Parquet file with decimals of 64 bits in each column whose values all fit exactly. DuckDB reads them
 * almost twice as fast as those of 128 bits.
 *
 * <p>Readers take the types of a table from its first file. So an empty file with the wide types comes first, and no
 * query can tell the difference.
 */
final class NarrowDecimals {
    private static final String NARROW = "DECIMAL(18,8)";

    /** Smaller files take no time to read. */
    private static final int MIN_ROWS = 10_000;

    private NarrowDecimals() {}

    /**
     * Returns the file or a narrower copy beside it. Blocks.
     *
     * @param types the table's empty first file, which is created if necessary
     * @param format the options of COPY
     */
    static Path of(Statement statement, Path file, Path types, String format) throws SQLException, IOException {
        String from = " FROM read_parquet(" + HistorySql.quoted(file.toString()) + ", hive_partitioning=false)";
        List<String> casts = new ArrayList<>();
        if (QueryValues.isTrue(statement, "SELECT count(*) >= " + MIN_ROWS + from)) {
            for (String column : decimals(statement, from)) {
                String back = "cast_to_type(TRY_CAST(%1$s AS %2$s), %1$s)".formatted(column, NARROW);
                if (QueryValues.isTrue(
                        statement,
                        "SELECT NOT EXISTS (" + from + " WHERE TRY(" + back + ") IS DISTINCT FROM " + column + ")")) {
                    casts.add(column + "::" + NARROW + " AS " + column);
                }
            }
        }
        if (casts.isEmpty()) {
            return file;
        }
        Path copy = file.resolveSibling("narrow");
        String to = ") TO " + HistorySql.quoted(copy.toString()) + " " + format;
        if (!Files.exists(types)) {
            statement.execute("COPY (" + from + " LIMIT 0" + to);
            ParquetFiles.move(copy, types);
        }
        statement.execute("COPY (SELECT * REPLACE (" + String.join(", ", casts) + ")" + from + to);
        return copy;
    }

    private static List<String> decimals(Statement statement, String from) throws SQLException {
        return QueryValues.texts(
                statement, "SELECT column_name FROM (DESCRIBE" + from + ") WHERE column_type LIKE 'DECIMAL%'");
    }
}
