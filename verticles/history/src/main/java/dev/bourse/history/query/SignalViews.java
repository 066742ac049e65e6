package dev.bourse.history.query;

import dev.bourse.history.record.RecordedSignal;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.platform.http.FormulaFilter;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table {@code signals}, and its periods such as {@code signals_2026_03}. Whoever can read a view can read its
 * files, so users who may not see all inputs get a redacted copy in memory instead. A period keeps that copy small.
 */
final class SignalViews {
    static final String TABLE = HistoryTable.SIGNALS.wireName();

    private static final Pattern NAME = Pattern.compile("\\b" + TABLE + "(_\\d{4}(_\\d\\d){0,2})?\\b");

    private SignalViews() {}

    /** The signal tables that a query mentions. */
    static List<String> names(String sql) {
        return NAME.matcher(sql.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    /** Selects the recorded rows of such a table. */
    static String rows(HistoryFolder history, String name) {
        String all = HistorySql.rows(HistoryTable.SIGNALS, history.files(TABLE));
        return name.equals(TABLE)
                ? all
                : "FROM (" + all + ") WHERE starts_with(day::VARCHAR, "
                        + HistorySql.quoted(name.substring(TABLE.length() + 1).replace('_', '-')) + ")";
    }

    /** Creates the redacted tables for a query. Call it before the database loses access to their files. */
    static void copy(Statement statement, HistoryFolder history, String sql, FormulaFilter formulas)
            throws SQLException {
        List<String> names = names(sql);
        for (String name :
                Stream.concat(Stream.of(TABLE), names.stream()).distinct().toList()) {
            String rows = names.contains(name) ? rows(history, name) : HistorySql.empty(HistoryTable.SIGNALS, false);
            try {
                statement.execute("CREATE TEMP TABLE redacted_" + name + " AS SELECT * REPLACE ("
                        + RecordedSignal.redactedInputs(formulas.published()) + " AS inputs) FROM (" + rows + ")");
            } catch (SQLException failure) {
                // DuckDB's message can quote a row.
                throw new SQLException(
                        "cannot load " + name + " within the query limits. Query one month or day,"
                                + " such as signals_2026_03 or signals_2026_03_02",
                        failure);
            }
            statement.execute("CREATE VIEW " + name + " AS " + HistorySql.withSignalIds("FROM redacted_" + name));
        }
    }
}
