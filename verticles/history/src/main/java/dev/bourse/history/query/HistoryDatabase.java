package dev.bourse.history.query;

import dev.bourse.history.query.QueryException.Reason;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.table.HistorySql;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Runs queries over the files of a history. Each running query has a {@link QuerySandbox} of its own. The last one is
 * kept for the next query, because a new one takes as long as most queries. Methods block. Safe for all threads.
 */
public final class HistoryDatabase implements AutoCloseable {
    /** A file may be deleted or replaced between its listing and the end of the query. */
    private static final int ATTEMPTS = 5;

    /** Some file systems keep times in whole seconds. */
    private static final long FILE_TIME_MILLIS = 1_000;

    private final HistoryFolder history;
    private final boolean checked;
    private final AtomicReference<@Nullable QuerySandbox> idle = new AtomicReference<>();

    public HistoryDatabase(HistoryFolder history) {
        this(history, true);
    }

    /** @param checked false lets a test run any statement on any file */
    HistoryDatabase(HistoryFolder history, boolean checked) {
        this.history = history;
        this.checked = checked;
    }

    /**
     * Runs a query and passes its rows to a writer.
     *
     * @throws QueryException if the text is not exactly one query, is wrong, or exceeds the limits
     */
    public void query(String sql, QueryLimits limits, RowWriter out) throws IOException {
        query(sql, limits, FormulaFilter.SHOW_ALL, out);
    }

    /** Runs a query that can read only the inputs that a filter shows. */
    public void query(String sql, QueryLimits limits, FormulaFilter formulas, RowWriter out) throws IOException {
        run(sql, limits, List.of(), formulas, statement -> {
            try (ResultSet rows = statement.executeQuery(sql)) {
                write(rows, limits.rows(), out);
            }
        });
    }

    /** Runs a query and passes its rows to a reader, until that returns false. The limit of rows does not apply. */
    public void scan(String sql, QueryLimits limits, Predicate<List<@Nullable Object>> reader) throws IOException {
        run(sql, limits, List.of(), FormulaFilter.SHOW_ALL, statement -> {
            try (ResultSet rows = statement.executeQuery(sql)) {
                int columns = rows.getMetaData().getColumnCount();
                boolean wanted = true;
                while (wanted && rows.next()) {
                    wanted = reader.test(values(rows, columns));
                }
            }
        });
    }

    /** Runs a query and writes its rows to a new Parquet file. */
    public void export(String sql, QueryLimits limits, Path file) throws IOException {
        String path = file.toAbsolutePath().toString();
        run(
                sql,
                limits,
                List.of(path),
                FormulaFilter.SHOW_ALL,
                statement -> statement.execute("COPY (SELECT * FROM (" + withoutEnd(sql) + "\n)) TO "
                        + HistorySql.quoted(path) + " (FORMAT parquet, COMPRESSION zstd)"));
    }

    /** Frees the memory that is kept between queries. */
    @Override
    public void close() {
        reset();
    }

    /** Gives the next query a new database. */
    void reset() {
        CloseHelper.close(idle.getAndSet(null));
    }

    private interface Action {
        void run(Statement statement) throws SQLException, IOException;
    }

    private void run(String sql, QueryLimits limits, List<String> writable, FormulaFilter formulas, Action action)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            long began = Clock.SYSTEM.millis() - FILE_TIME_MILLIS;
            try {
                attempt(sql, limits, writable, formulas, action);
                return;
            } catch (SQLException failure) {
                QueryException explained = explain(failure, limits);
                // DuckDB reads a replaced file with the index of the old one, which can cause any error.
                boolean overtaken = isMissingFile(failure)
                        || (explained.reason() == Reason.INVALID && history.hasChangedSince(began));
                if (attempt == ATTEMPTS || !overtaken) {
                    throw explained;
                }
            }
        }
    }

    private void attempt(String sql, QueryLimits limits, List<String> writable, FormulaFilter formulas, Action action)
            throws SQLException, IOException {
        QuerySandbox sandbox = idle.getAndSet(null);
        if (sandbox == null || !sandbox.suits(limits) || !writable.isEmpty() || !formulas.showsAll()) {
            CloseHelper.close(sandbox);
            sandbox = new QuerySandbox(history, limits, writable, checked, formulas, sql);
        }
        boolean keep = false;
        try (Statement statement = sandbox.prepare(sql)) {
            statement.setQueryTimeout(Math.toIntExact(Math.max(1, limits.time().toSeconds())));
            action.run(statement);
            keep = sandbox.suits(limits);
        } finally {
            CloseHelper.close(keep ? idle.getAndSet(sandbox) : sandbox);
        }
    }

    private static boolean isMissingFile(SQLException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("No files found") || message.contains("No such file");
    }

    private static QueryException explain(SQLException failure, QueryLimits limits) {
        String message = String.valueOf(failure.getMessage()).strip();
        if (failure instanceof SQLTimeoutException || message.contains("INTERRUPT")) {
            return QueryException.tooSlow(limits);
        }
        if (message.startsWith("Out of Memory")) {
            return QueryException.tooLarge(limits);
        }
        return new QueryException(Reason.INVALID, message);
    }

    private static void write(ResultSet rows, long max, RowWriter out) throws SQLException, IOException {
        int columns = rows.getMetaData().getColumnCount();
        List<String> names = new ArrayList<>(columns);
        List<String> types = new ArrayList<>(columns);
        for (int column = 1; column <= columns; column++) {
            names.add(rows.getMetaData().getColumnLabel(column));
            types.add(rows.getMetaData().getColumnTypeName(column));
        }
        out.types(types);
        out.columns(names);
        long written = 0;
        boolean more = rows.next();
        while (more && written < max) {
            out.row(values(rows, columns));
            written++;
            more = rows.next();
        }
        out.end(!more);
    }

    private static List<@Nullable Object> values(ResultSet rows, int columns) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>(columns);
        for (int column = 1; column <= columns; column++) {
            values.add(value(rows, column));
        }
        return values;
    }

    private static @Nullable Object value(ResultSet rows, int column) throws SQLException {
        Object value = rows.getObject(column);
        return switch (value) {
            case null -> null;
            case BigDecimal decimal -> plain(decimal);
            case Number number -> number;
            case Boolean flag -> flag;
            case Timestamp time -> text(rows.getObject(column, LocalDateTime.class));
            default -> value.toString();
        };
    }

    /** Removes zeros at the end. */
    private static String plain(BigDecimal decimal) {
        // stripTrailingZeros divides once for each zero, which takes most of the time of a large result.
        String text = decimal.toPlainString();
        if (decimal.scale() <= 0) {
            return text;
        }
        int end = text.length();
        while (text.charAt(end - 1) == '0') {
            end--;
        }
        return text.substring(0, text.charAt(end - 1) == '.' ? end - 1 : end);
    }

    private static String text(LocalDateTime time) {
        return time.toString().replace('T', ' ');
    }

    private static String withoutEnd(String sql) {
        return sql.strip().replaceAll("(\\s*;)+$", "");
    }
}
