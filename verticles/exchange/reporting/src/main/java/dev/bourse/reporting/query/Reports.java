package dev.bourse.reporting.query;

import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.reporting.rule.SettlementDate;
import io.vertx.core.Future;
import io.vertx.sqlclient.Cursor;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The reports that are one query each. Runs on an event loop. */
public final class Reports {
    /** Shorter than the time for which the proxy waits for an answer. */
    static final Duration TIME_LIMIT = Duration.ofSeconds(25);

    private static final int ROWS_AT_ONCE = 5_000;

    private final Pool database;
    private final TradingCalendar calendar;

    /** @param calendar the trading days for settlement */
    public Reports(Pool database, TradingCalendar calendar) {
        this.database = database;
        this.calendar = calendar;
    }

    /**
     * How far the reports have got.
     *
     * @param output number of the last output
     * @param time its time
     * @param timelines the exchange's timelines up to it
     */
    public record Position(long output, long time, Timelines timelines) {}

    /** The last output in the database. */
    public Future<Position> position() {
        return database.query("SELECT output, time, timelines FROM reporting.position")
                .execute()
                .map(rows -> rows.iterator().next())
                .map(row -> new Position(row.getLong(0), row.getLong(1), Timelines.parse(row.getString(2))));
    }

    /** The number of an instrument. Fails if none has or had this symbol. */
    public Future<Integer> instrument(String symbol) {
        return database.preparedQuery(Queries.INSTRUMENT)
                .execute(Tuple.of(symbol))
                .map(rows -> {
                    if (rows.size() == 0) {
                        throw Problem.of(ErrorCode.UNKNOWN_INSTRUMENT, "There is no instrument '" + symbol + "'")
                                .field("symbol");
                    }
                    return rows.iterator().next().getInteger(0);
                });
    }

    /** All executions that match a filter, newest first. */
    public Future<Table> trades(Filter filter) {
        Conditions conditions = Conditions.of(filter, "time", "output");
        return position()
                .compose(position -> limited(
                        Queries.TRADES.formatted(offsetOfIds(position.timelines()), conditions.sql(), filter.limit()),
                        conditions.values()));
    }

    /** The SQL for what the timeline of an execution adds to the number of its output. */
    private static String offsetOfIds(Timelines timelines) {
        return timelines.all().reversed().stream()
                .map(timeline -> " WHEN e.output > " + timeline.fork() + " THEN " + timeline.idOf(0))
                .collect(Collectors.joining("", "CASE WHEN false THEN 0", " ELSE 0 END"));
    }

    /** All orders that match a filter, newest first. */
    public Future<Table> orders(Filter filter) {
        Conditions conditions = Conditions.of(filter, "created", "id");
        return limited(Queries.ORDERS.formatted(conditions.sql(), filter.limit()), conditions.values());
    }

    /** The average prices of orders, compared to the best price when they arrived, newest first. */
    public Future<Table> bestExecution(Filter filter) {
        Conditions conditions =
                Conditions.of(filter, "created", "id").and("filled > 0 AND CASE WHEN buy THEN ask ELSE bid END > 0");
        return limited(Queries.BEST_EXECUTION.formatted(conditions.sql(), filter.limit()), conditions.values());
    }

    /** What each account of a firm has bought, sold and paid in fees, and the sums of these accounts. */
    public Future<Table> customers(Filter filter) {
        Conditions conditions = Conditions.of(filter, "time", "output");
        return limited(Queries.CUSTOMERS.formatted(conditions.sql()), conditions.values());
    }

    /** Fails if the number is that of a firm. */
    public Future<Void> requireAccount(int number) {
        return database.preparedQuery("SELECT 1 FROM reporting.firm_accounts WHERE firm = $1 LIMIT 1")
                .execute(Tuple.of(number))
                .compose(rows -> rows.size() == 0
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                Problem.of(ErrorCode.ACCOUNT_IS_FIRM).field("account")));
    }

    /** Findings of one check, or of all if the name is {@code all}. */
    public Future<Table> compliance(String check, Filter filter) {
        return limited(Queries.COMPLIANCE.formatted(filter.limit()), Tuple.of(filter.start(), filter.end(), check));
    }

    /** What each account gets or pays on the settlement date for the trades of a date. */
    public Future<Table> settlement(LocalDate date, OptionalInt account) {
        Interval day = calendar.bounds(date);
        Conditions conditions = new Conditions()
                .and("time >= ? AND time < ?", micros(day.start()), micros(day.end()))
                .and("kind IN ('trade', 'fee', 'trade-cancelled', 'trade-corrected')");
        account.ifPresent(conditions::account);
        String due = SettlementDate.of(date, calendar).toString();
        return limited(Queries.SETTLEMENT.formatted(date, due, conditions.sql()), conditions.values());
    }

    private Future<Table> limited(String query, Tuple values) {
        return inTransaction(connection -> connection.preparedQuery(query).execute(values))
                .map(Table::of);
    }

    /** Runs a query of a report that may read many rows. The server ends it after 25 s. */
    <T> Future<T> inTransaction(Function<SqlConnection, Future<T>> query) {
        return inTransaction(TIME_LIMIT, query);
    }

    <T> Future<T> inTransaction(Duration limit, Function<SqlConnection, Future<T>> query) {
        return database.withTransaction(connection -> connection
                .query("SET LOCAL statement_timeout = " + limit.toMillis())
                .execute()
                .compose(limited -> query.apply(connection)));
    }

    /**
     * Reads the rows of a query in parts, so that they need not fit into memory. The server's time limit begins again
     * with each part, so this checks it for all of them.
     */
    static Future<Void> forEachRow(SqlConnection connection, String query, Tuple values, Consumer<Row> action) {
        long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
        return connection.prepare(query).compose(prepared -> read(prepared.cursor(values), action, deadline));
    }

    private static Future<Void> read(Cursor cursor, Consumer<Row> action, long deadline) {
        if (System.nanoTime() - deadline > 0) {
            return Future.failedFuture("the history takes more than " + TIME_LIMIT.toSeconds() + " s to read");
        }
        return cursor.read(ROWS_AT_ONCE).compose(rows -> {
            rows.forEach(action);
            return cursor.hasMore() ? read(cursor, action, deadline) : cursor.close();
        });
    }

    static long micros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }
}
