package dev.bourse.history.query;

import dev.bourse.history.query.QueryException.Reason;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.tables.DuckDb;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs queries over the files of a history. Each query has a database of its own in memory, with a view for each table.
 * It can read the history's folder only, and cannot change files or settings. Methods block. Safe for all threads.
 */
public final class HistoryDatabase {
    /** A file may be converted or merged between its listing and the query. */
    private static final int ATTEMPTS = 5;

    private final HistoryFolder history;

    public HistoryDatabase(HistoryFolder history) {
        this.history = history;
    }

    /**
     * Runs a query and passes its rows to a writer.
     *
     * @throws QueryException if the text is not exactly one query, is wrong, or exceeds the limits
     */
    public void query(String sql, QueryLimits limits, RowWriter out) throws IOException {
        run(sql, limits, List.of(), statement -> {
            try (ResultSet rows = statement.executeQuery(sql)) {
                write(rows, limits.rows(), out);
            }
        });
    }

    /** Runs a query and passes its rows to a reader, until that returns false. The limit of rows does not apply. */
    public void scan(String sql, QueryLimits limits, Predicate<List<@Nullable Object>> reader) throws IOException {
        run(sql, limits, List.of(), statement -> {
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
                statement -> statement.execute("COPY (SELECT * FROM (" + withoutEnd(sql) + "\n)) TO "
                        + HistorySql.quoted(path) + " (FORMAT parquet, COMPRESSION zstd)"));
    }

    private interface Action {
        void run(Statement statement) throws SQLException, IOException;
    }

    private void run(String sql, QueryLimits limits, List<String> writable, Action action) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (Connection connection = DuckDb.open(limits.megabytes(), limits.threads());
                    Statement statement = connection.createStatement()) {
                check(connection, sql);
                createViews(statement, sql.toLowerCase(Locale.ROOT));
                lock(statement, writable);
                statement.setQueryTimeout(
                        Math.toIntExact(Math.max(1, limits.time().toSeconds())));
                action.run(statement);
                return;
            } catch (SQLException failure) {
                if (attempt == ATTEMPTS || !isMissingFile(failure)) {
                    throw explain(failure, limits);
                }
            }
        }
    }

    /** Rejects everything except one SELECT, because other statements could write to the folder. */
    private static void check(Connection connection, String sql) throws SQLException {
        try (PreparedStatement parser = connection.prepareStatement(
                "SELECT parsed ->> 'error', parsed ->> 'error_message', json_array_length(parsed -> 'statements')"
                        + " FROM (SELECT json_serialize_sql(?::VARCHAR) AS parsed)")) {
            parser.setString(1, sql);
            try (ResultSet parsed = parser.executeQuery()) {
                parsed.next();
                if ("true".equals(parsed.getString(1))) {
                    String message = String.valueOf(parsed.getString(2));
                    throw new QueryException(
                            Reason.INVALID, message.startsWith("Only SELECT") ? "only one SELECT is allowed" : message);
                }
                if (parsed.getInt(3) != 1) {
                    throw new QueryException(Reason.INVALID, "only one SELECT is allowed, not " + parsed.getInt(3));
                }
            }
        }
    }

    /** Creates the views that a query may use. Each one takes some milliseconds, because DuckDB opens its files. */
    private void createViews(Statement statement, String sql) throws SQLException {
        boolean all = sql.contains("information_schema") || sql.contains("duckdb_");
        for (HistoryTable table : HistoryTable.values()) {
            if (all || sql.contains(table.word())) {
                statement.execute(HistorySql.view(table, history.files(table.word())));
            }
        }
        if (all || sql.contains(HistorySql.BARS)) {
            statement.execute(
                    HistorySql.barsView(history.barFiles(HistorySql.BARS), history.files(HistoryTable.TICKS.word())));
        }
    }

    private void lock(Statement statement, List<String> writable) throws SQLException {
        statement.execute("SET allowed_directories = "
                + HistorySql.list(List.of(history.path().toAbsolutePath().toString())));
        if (!writable.isEmpty()) {
            statement.execute("SET allowed_paths = " + HistorySql.list(writable));
        }
        statement.execute("SET temp_directory = ''");
        statement.execute("SET enable_external_access = false");
        statement.execute("SET lock_configuration = true");
    }

    private static boolean isMissingFile(SQLException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("No files found") || message.contains("No such file");
    }

    private static QueryException explain(SQLException failure, QueryLimits limits) {
        String message = String.valueOf(failure.getMessage()).strip();
        if (failure instanceof SQLTimeoutException || message.contains("INTERRUPT")) {
            return new QueryException(
                    Reason.TOO_EXPENSIVE,
                    "the query took longer than " + limits.time().toSeconds() + " s; select fewer days or symbols");
        }
        if (message.startsWith("Out of Memory")) {
            return new QueryException(
                    Reason.TOO_EXPENSIVE,
                    "the query needs more than " + limits.megabytes() + " MB; select fewer days or symbols");
        }
        return new QueryException(Reason.INVALID, message);
    }

    private static void write(ResultSet rows, long most, RowWriter out) throws SQLException, IOException {
        int columns = rows.getMetaData().getColumnCount();
        List<String> names = new ArrayList<>(columns);
        for (int column = 1; column <= columns; column++) {
            names.add(rows.getMetaData().getColumnLabel(column));
        }
        out.columns(names);
        long written = 0;
        boolean more = rows.next();
        while (more && written < most) {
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
        BigDecimal stripped = decimal.stripTrailingZeros();
        return (stripped.scale() < 0 ? stripped.setScale(0) : stripped).toPlainString();
    }

    private static String text(LocalDateTime time) {
        return time.toString().replace('T', ' ');
    }

    private static String withoutEnd(String sql) {
        return sql.strip().replaceAll("(\\s*;)+$", "");
    }
}
