package dev.bourse.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bourse.files.layout.PlainTrades;
import dev.bourse.files.layout.Row;
import dev.bourse.files.library.DuckDb;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.DuckDBReadableVector;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a CSV or Parquet file. DuckDB delivers all values as text, since its own guess would make prices
 * floating-point numbers. It joins the cells of a row, so that a row is copied at once.
 */
final class DuckDbRows implements RowSource {
    private final Connection database;
    private final String source;
    private final String query;

    /** Empty for CSV. */
    private final List<ParquetTrades.Column> typed;

    private final List<String> names;
    private final @Nullable CsvDialect dialect;

    private DuckDbRows(
            Connection database,
            List<String> cells,
            String source,
            List<String> names,
            List<ParquetTrades.Column> typed,
            @Nullable CsvDialect dialect) {
        this.source = source;
        this.typed = typed;
        this.database = database;
        this.query =
                "SELECT concat_ws(chr(" + (int) Row.SEPARATOR + "), " + String.join(", ", cells) + ") AS cells FROM ";
        this.names = List.copyOf(names);
        this.dialect = dialect;
    }

    /**
     * Opens a CSV file. Only the missing cells of a short row are null, and an extra column detects rows that are too
     * long.
     */
    static DuckDbRows csv(Connection database, SourceFile file, CsvDialect dialect) throws IOException {
        Path text = file.textForDatabase();
        List<String> cells = Row.numbered(dialect.names().size() + 1).stream()
                .map("c"::concat)
                .toList();
        String quote = DuckDb.literal(String.valueOf(dialect.quote()));
        String source = """
            read_csv(%s, compression = '%s', delim = '%s', quote = %s, escape = %s, skip = %s,
                columns = {%s: 'VARCHAR'}, auto_detect = false, header = false, hive_partitioning = false,
                nullstr = chr(1), null_padding = true, strict_mode = false, parallel = false, store_rejects = true,
                buffer_size = 4194304)
            """.formatted(
                        DuckDb.file(text),
                        Compression.of(text),
                        dialect.aligned() ? Row.SEPARATOR : dialect.separator(),
                        quote,
                        quote,
                        dialect.skipped(),
                        String.join(": 'VARCHAR', ", cells));
        String words = "regexp_replace(trim(c1), ' +', chr(" + (int) Row.SEPARATOR + "), 'g')";
        return new DuckDbRows(
                database, dialect.aligned() ? List.of(words) : cells, source, dialect.names(), List.of(), dialect);
    }

    static DuckDbRows parquet(Connection database, SourceFile file) throws SQLException, IOException {
        String source = "read_parquet(" + DuckDb.file(file.unpacked()) + ")";
        List<String> names = new ArrayList<>();
        List<ParquetTrades.Column> typed = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet columns = statement.executeQuery("DESCRIBE FROM " + source)) {
            while (columns.next()) {
                names.add(columns.getString("column_name"));
                typed.add(
                        new ParquetTrades.Column(DuckDb.identifier(names.getLast()), columns.getString("column_type")));
            }
        }
        return new DuckDbRows(
                database, typed.stream().map(ParquetTrades.Column::text).toList(), source, names, typed, null);
    }

    List<String> names() {
        return names;
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        scanAfter(0, rows, faults);
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults, Supplier<Optional<PlainTrades>> shortcut) throws IOException {
        Optional<PlainTrades> trades = typed.isEmpty() ? Optional.empty() : shortcut.get();
        try {
            long taken = trades.isEmpty() ? 0 : new ParquetTrades(typed, trades.get()).read(database, source);
            if (taken == 0 || taken < count()) {
                scanAfter(taken, rows, faults);
            }
        } catch (SQLException unreadable) {
            throw new IOException(unreadable.getMessage(), unreadable);
        }
    }

    private long count() throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM " + source)) {
            count.next();
            return count.getLong(1);
        }
    }

    private void scanAfter(long taken, Predicate<Row> rows, Faults faults) throws IOException {
        try (Statement statement = database.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS reject_errors; DROP TABLE IF EXISTS reject_scans");
            // DuckDB fills this buffer before it returns a row. With a large one, the two threads would wait for each
            // other.
            statement.execute("SET streaming_buffer_size = '256KB'");
            if (stream(taken, rows, faults) && dialect != null) {
                reportSkippedLines(statement, faults);
            }
        } catch (SQLException unreadable) {
            throw new IOException(unreadable.getMessage(), unreadable);
        }
    }

    /** Returns whether all rows were read. */
    private boolean stream(long taken, Predicate<Row> rows, Faults faults) throws SQLException, IOException {
        String rest = taken == 0 ? source : "(FROM " + source + " OFFSET " + taken + ")";
        try (PreparedStatement statement = database.prepareStatement(query + rest + " UNION ALL SELECT NULL");
                DuckDBChunkedResult result =
                        statement.unwrap(DuckDBPreparedStatement.class).query();
                Prefetcher<List<Row>> chunks = new Prefetcher<>(ArrayList::new, new Chunks(result, taken))) {
            for (List<Row> chunk = chunks.next(); !chunk.isEmpty(); chunk = chunks.next()) {
                if (!pass(chunk, rows, faults)) {
                    return false;
                }
            }
            return true;
        }
    }

    private boolean pass(List<Row> chunk, Predicate<Row> rows, Faults faults) {
        for (Row row : chunk) {
            if (dialect != null && dialect.hasSwallowedRows(row)) {
                String text = row.toString();
                faults.malformed(
                        row.number(),
                        text,
                        "a quote is not closed, " + text.lines().count() + " lines are lost");
            } else if (!rows.test(row)) {
                return false;
            }
        }
        return true;
    }

    private static void reportSkippedLines(Statement statement, Faults faults) throws SQLException {
        try (ResultSet lines = statement.executeQuery(
                "SELECT line, min(csv_line), min(error_message) FROM reject_errors GROUP BY line ORDER BY line")) {
            while (lines.next()) {
                faults.malformed(lines.getLong(1), lines.getString(2), lines.getString(3));
            }
        }
    }

    @Override
    public String toString() {
        return dialect == null ? "Parquet" : dialect.toString();
    }

    /** The rows of a result, and then empty lists. The driver hides a failure, so a null marks the true end. */
    private final class Chunks implements Prefetcher.Source<List<Row>> {
        private final DuckDBChunkedResult result;
        private long number;
        private boolean ended;

        Chunks(DuckDBChunkedResult result, long taken) {
            this.number = dialect == null ? taken : dialect.skipped();
            this.result = result;
        }

        @Override
        public void fill(List<Row> rows) throws IOException {
            rows.clear();
            while (rows.isEmpty() && result.nextChunk()) {
                copy(result.chunk().vector(0), rows);
            }
            if (rows.isEmpty() && !ended) {
                throw new IOException("the file is damaged or truncated after row " + number);
            }
        }

        private void copy(DuckDBReadableVector vector, List<Row> rows) {
            for (int index = 0; index < vector.rowCount(); index++) {
                ended = vector.isNull(index);
                if (!ended) {
                    rows.add(new Row(++number, names, vector.getString(index).getBytes(UTF_8)));
                }
            }
        }
    }
}
