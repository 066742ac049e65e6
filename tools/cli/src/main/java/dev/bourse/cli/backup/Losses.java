package dev.bourse.cli.backup;

import dev.bourse.cli.backup.LossLists.Change;
import dev.bourse.cli.backup.LossLists.PricedQuantity;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.JournalPoint;
import dev.bourse.exchange.state.Timelines;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds what a restore loses. The journal covers everything from the fork to its own end. Surviving reports cover
 * orders, executions and transfers beyond that. Later changes are in no store. Methods block.
 */
final class Losses {
    private static final int FETCHED_ROWS = 10_000;

    private static final String ASSETS = "SELECT id, symbol, -round(log(unit))::int FROM reporting.assets";
    private static final String INSTRUMENTS = """
        SELECT i.id, i.symbol, base, quote, lot_base_units, round(tick_size * lot_size * d / q.unit)::bigint, d
        FROM reporting.instruments i JOIN reporting.assets q ON q.id = i.quote
        CROSS JOIN coalesce((to_jsonb(i) ->> 'tick_divisor')::int, 1) AS d\
        """;

    private Losses() {}

    /** How far the reports in a database have got. */
    record Position(Timelines timelines, long output, long time) {
        static Position of(DatabaseOptions reports) throws SQLException {
            List<Position> found = new ArrayList<>();
            read(
                    reports,
                    "SELECT coalesce(to_jsonb(p) ->> 'timelines', ''), output, time FROM reporting.position p",
                    row -> found.add(new Position(Timelines.parse(row.getString(1)), row.getLong(2), row.getLong(3))));
            return found.getFirst();
        }
    }

    /** Returns the highest timeline that the schemas of a database have seen, or 0. */
    static int timelineOf(Map<String, DatabaseOptions> schemas) throws SQLException {
        List<Integer> numbers = new ArrayList<>(List.of(0));
        for (String table : List.of("gateway.market", "reporting.position")) {
            DatabaseOptions login = schemas.get(table.substring(0, table.indexOf('.')));
            if (login != null) {
                read(
                        login,
                        "SELECT coalesce(to_jsonb(t) ->> 'timelines', '') FROM " + table + " t",
                        row -> numbers.add(
                                Timelines.parse(row.getString(1)).current().number()));
            }
        }
        return Collections.max(numbers);
    }

    /** Writes the lists into a folder, and prints their summary with the time after which nothing is known. */
    static void list(Fork fork, Optional<DatabaseOptions> reports, Path folder, PrintWriter out)
            throws IOException, SQLException {
        try (LossLists lists = new LossLists(folder)) {
            LostOutputs outputs = new LostOutputs(lists, fork.point().output());
            JournalPoint end = ArchiveReplay.after(
                    fork.journal(), fork.point(), state -> state.exchangeState().visit(outputs), outputs);
            if (lists.count() > 0) {
                out.println("LOST: " + lists.count() + " changes in the journal, up to " + end.describe() + ".");
            }
            long known = end.time();
            if (reports.isPresent()) {
                known = Math.max(known, addReports(reports.get(), end, lists, out));
            }
            lists.finish(out);
            out.println("What happened after " + Instant.EPOCH.plus(known, ChronoUnit.MICROS)
                    + " CANNOT BE KNOWN from these stores. If the market kept trading after that, reconcile"
                    + " with its members and the bank.");
        }
    }

    /** Returns the time up to which the reports know the exchange. */
    private static long addReports(DatabaseOptions reports, JournalPoint end, LossLists lists, PrintWriter out)
            throws IOException, SQLException {
        Position position = Position.of(reports);
        long common = switch (end.timelines().locate(position.timelines(), position.output())) {
            case Timelines.OnHistory _ -> end.output();
            case Timelines.Abandoned branch -> branch.fork();
            case Timelines.Later later -> Math.min(later.fork(), end.output());
            case Timelines.Foreign _ ->
                throw new IOException("the database " + reports.address() + " belongs to "
                        + position.timelines().describe() + ", but the journal belongs to "
                        + end.timelines().describe());
        };
        if (position.output() > common) {
            long before = lists.count();
            read(reports, ASSETS, row -> lists.asset(row.getInt(1), row.getString(2), row.getInt(3)));
            read(
                    reports,
                    INSTRUMENTS,
                    row -> lists.instrument(row.getInt(1), row.getString(2), row.getInt(3), row.getInt(4), new long[] {
                        row.getLong(5), row.getLong(6)
                    }));
            addDivisors(reports, lists);
            Map<Long, Long> baseFees = baseFeesAfter(reports, common);
            read(reports, changesAfter(common), row -> add(row, baseFees, lists));
            out.println("LOST: " + (lists.count() - before)
                    + " orders, cancels, executions and transfers that appear only in the reports, up to sequence "
                    + position.output() + ".");
        }
        return position.time();
    }

    private static void addDivisors(DatabaseOptions reports, LossLists lists) throws SQLException {
        read(reports, INSTRUMENTS, row -> lists.divisor(row.getInt(1), 0, row.getInt(7)));
        read(
                reports,
                "SELECT instrument, output, divisor FROM reporting.finer_ticks",
                row -> lists.divisor(row.getInt(1), row.getLong(2), row.getInt(3)));
    }

    /** By output. */
    private static Map<Long, Long> baseFeesAfter(DatabaseOptions reports, long output) throws SQLException {
        Map<Long, Long> fees = new HashMap<>();
        read(
                reports,
                "SELECT output, amount FROM reporting.base_fees WHERE output > " + output,
                row -> fees.put(row.getLong(1), row.getLong(2)));
        return fees;
    }

    private static String changesAfter(long output) {
        return """
            SELECT accepted, created, account, 'order', id, instrument, buy, quantity, price, 0, 0, '', '', changed
            FROM reporting.orders WHERE accepted > %1$d
            UNION ALL
            SELECT changed, ended, account, 'cancel', id, instrument, buy, quantity - filled, price, 0, 0, '', '',
              changed
            FROM reporting.orders WHERE changed > %1$d AND ended > 0 AND reason <> 'filled'
            UNION ALL
            SELECT output, time, account, 'execution', match, instrument, buy, quantity, price, value, fee, '', '',
              output
            FROM reporting.executions WHERE output > %1$d
            UNION ALL
            SELECT output, time, account, 'transfer', id, asset, true, amount, 0, 0, 0, state, reference, 0
            FROM reporting.transfers WHERE output > %1$d
            ORDER BY 1\
            """.formatted(output);
    }

    private static void add(ResultSet row, Map<Long, Long> baseFees, LossLists lists) throws SQLException {
        Change change = new Change(row.getLong(1), row.getLong(2), row.getInt(3));
        long id = row.getLong(5);
        PricedQuantity deal =
                new PricedQuantity(row.getInt(6), row.getBoolean(7), row.getLong(8), row.getLong(9), row.getLong(14));
        switch (row.getString(4)) {
            case "order" -> lists.order(change, id, deal);
            case "cancel" -> lists.cancel(change, id, deal);
            case "execution" ->
                lists.execution(
                        change, id, deal, row.getLong(10), row.getLong(11), baseFees.getOrDefault(row.getLong(1), 0L));
            default -> lists.transfer(change, id, row.getInt(6), row.getLong(8), row.getString(12), row.getString(13));
        }
    }

    /** Takes a row. */
    @FunctionalInterface
    private interface Rows {
        void take(ResultSet row) throws SQLException;
    }

    private static void read(DatabaseOptions login, String sql, Rows rows) throws SQLException {
        try (Connection connection = login.connect();
                Statement query = connection.createStatement()) {
            // Only within a transaction does the driver fetch the rows in parts.
            connection.setAutoCommit(false);
            query.setFetchSize(FETCHED_ROWS);
            try (ResultSet result = query.executeQuery(sql)) {
                while (result.next()) {
                    rows.take(result);
                }
            }
        }
    }
}
