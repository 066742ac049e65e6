package dev.bourse.history.query;

import dev.bourse.files.library.DuckDb;
import dev.bourse.history.query.QueryException.Reason;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.LegacyBars;
import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.TickSql;
import dev.bourse.platform.http.FormulaFilter;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A database in memory with views of a history. It refuses statements that write, other files than those of the tables,
 * and changes of settings. That gives clear errors, but does not stop an attacker: {@link QueryProcess} does. Methods
 * block. Used by one thread at a time.
 */
final class QuerySandbox implements AutoCloseable {
    /** In a parsed query: a statement inside WITH, and functions that run SQL from a text or write logs. */
    private static final String WRITING = "\"type\":\"\\w+_QUERY_NODE\""
            + "|(?i:\"function_name\":\"(query|json_execute_serialized_sql|enable_logging|enable_profiling)\")";

    private final HistoryFolder history;
    private final boolean checked;
    private final boolean redacted;
    private final QueryLimits limits;
    private final Connection connection;
    private final Map<String, String> views = new HashMap<>();
    private boolean reusable;

    /**
     * @param writable files that a query may write
     * @param checked false lets a test run any statement on any file
     * @param sql the first query. Unless the filter shows all formulas, it is the only one
     */
    QuerySandbox(
            HistoryFolder history,
            QueryLimits limits,
            List<String> writable,
            boolean checked,
            FormulaFilter formulas,
            String sql)
            throws SQLException, IOException {
        for (HistoryTable table : HistoryTable.values()) {
            history.requireColumns(table);
        }
        this.history = history;
        this.limits = limits;
        this.checked = checked;
        redacted = !formulas.showsAll();
        reusable = writable.isEmpty() && !redacted;
        connection = DuckDb.open(limits.megabytes(), limits.threads());
        try (Statement statement = connection.createStatement()) {
            // An idle database would keep these pages.
            statement.execute("SET enable_external_file_cache = false");
            if (checked) {
                statement.execute("SET temp_directory = ''");
                if (redacted) {
                    statement.setQueryTimeout(
                            Math.toIntExact(Math.max(1, limits.time().toSeconds())));
                    SignalViews.copy(statement, history, sql, formulas);
                }
                lock(statement, writable);
            }
        } catch (SQLException failure) {
            connection.close();
            throw failure;
        }
    }

    /** Whether a further query with these limits may run here. */
    boolean suits(QueryLimits next) {
        return reusable && next.megabytes() == limits.megabytes() && next.threads() == limits.threads();
    }

    /** Checks a query, updates the views of its tables, and returns a statement for it. */
    Statement prepare(String sql) throws SQLException {
        if (checked) {
            check(sql);
        }
        createViews(sql.toLowerCase(Locale.ROOT));
        return connection.createStatement();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    /** Rejects everything except one SELECT, because other statements could write to the folder. */
    private void check(String sql) throws SQLException {
        try (PreparedStatement parser = connection.prepareStatement(
                "SELECT parsed ->> 'error', parsed ->> 'error_message', json_array_length(parsed -> 'statements'),"
                        + " contains(parsed, 'TABLE_FUNCTION'), regexp_matches(parsed, " + DuckDb.literal(WRITING) + ")"
                        + " FROM (SELECT json_serialize_sql(?::VARCHAR) AS parsed)")) {
            parser.setString(1, sql);
            try (ResultSet parsed = parser.executeQuery()) {
                parsed.next();
                // Some table functions change the database, for example to log later queries.
                reusable &= !parsed.getBoolean(4);
                if ("true".equals(parsed.getString(1))) {
                    String message = String.valueOf(parsed.getString(2));
                    throw new QueryException(
                            Reason.INVALID, message.startsWith("Only SELECT") ? "only one SELECT is allowed" : message);
                }
                if (parsed.getInt(3) != 1) {
                    throw new QueryException(Reason.INVALID, "only one SELECT is allowed, not " + parsed.getInt(3));
                }
                if (parsed.getBoolean(5)) {
                    throw new QueryException(Reason.INVALID, "only one SELECT is allowed, and it must be read-only");
                }
            }
        }
    }

    /** Creates the views that a query may use. Each one takes some milliseconds, because DuckDB opens its files. */
    private void createViews(String sql) throws SQLException {
        List<String> words = List.of(sql.split("\\W+"));
        boolean all = words.contains("show") || sql.contains("information_schema") || sql.contains("duckdb_");
        for (HistoryTable table : HistoryTable.values()) {
            Map<String, UnaryOperator<String>> ofTable = switch (table) {
                case TICKS -> TickSql.VIEWS;
                case TRADES -> Map.of("raw_trades", UnaryOperator.identity(), table.wireName(), this::standing);
                case SIGNALS -> redacted ? Map.of() : Map.of(table.wireName(), HistorySql::withSignalIds);
                case NEW_BARS -> Map.of();
                case AMENDMENTS, BOOKS -> Map.of(table.wireName(), UnaryOperator.identity());
            };
            for (Map.Entry<String, UnaryOperator<String>> view : ofTable.entrySet()) {
                if (all || words.contains(view.getKey())) {
                    String rows = table == HistoryTable.TICKS
                            ? history.allTicks()
                            : HistorySql.rows(table, history.files(table.wireName()));
                    define(view.getKey(), view.getValue().apply(rows));
                }
            }
        }
        for (String name : redacted ? List.<String>of() : SignalViews.names(sql)) {
            if (!name.equals(SignalViews.TABLE)) {
                define(name, HistorySql.withSignalIds(SignalViews.rows(history, name)));
            }
        }
        for (String name : BarSql.VIEWS.keySet()) {
            if (words.contains(name) && LegacyBars.isUnconverted(history)) {
                throw new QueryException(
                        Reason.INVALID,
                        name
                                + ": the bars of release 0.4.0 are not converted yet. Start Bourse, which"
                                + " converts them in the background");
            }
            if (all || words.contains(name)) {
                define(name, history.barView(name));
            }
        }
    }

    private String standing(String trades) {
        return HistorySql.standingTrades(
                trades, HistorySql.rows(HistoryTable.AMENDMENTS, history.files(HistoryTable.AMENDMENTS.wireName())));
    }

    private void define(String name, String view) throws SQLException {
        if (!view.equals(views.get(name))) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("CREATE OR REPLACE VIEW " + name + " AS " + view);
            }
            views.put(name, view);
        }
    }

    private void lock(Statement statement, List<String> writable) throws SQLException {
        List<String> tables = history.tableFolders().stream()
                .filter(folder -> !(redacted && folder.endsWith(SignalViews.TABLE)))
                .map(folder -> folder.toAbsolutePath().toString())
                .toList();
        statement.execute("SET allowed_directories = " + HistorySql.list(tables));
        if (!writable.isEmpty()) {
            statement.execute("SET allowed_paths = " + HistorySql.list(writable));
        }

        statement.execute("SET enable_external_access = false");
        statement.execute("SET lock_configuration = true");
    }
}
