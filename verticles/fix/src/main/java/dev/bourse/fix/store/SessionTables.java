package dev.bourse.fix.store;

import dev.bourse.database.Database;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.fix.message.FixFramer;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.gateway.port.CheckedStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** The tables in which version 2 keeps the sessions. Runs on one context. */
public final class SessionTables implements CheckedStore {
    private static final String SCHEMA = "fix";
    private static final int CLAIM_ATTEMPTS = 20;
    private static final int PAGE_ENTRIES = 64;
    private static final int TIMEOUT_SECONDS = 30;

    private static final String POSITION =
            "session, number, next_sent, next_received, unconfirmed, reset_entry, checkpoint_entry, reported_output";
    private static final String INSERT = "INSERT INTO fix.entries (" + POSITION + ", orders, messages) ";
    private static final String CREATE = """
        WITH created AS (
            INSERT INTO fix.sessions (user_name, name)
            SELECT $1, $2 WHERE (SELECT count(*) FROM fix.sessions WHERE user_name = $1) < $3
            ON CONFLICT (user_name, name) DO NOTHING RETURNING id),
        begun AS (%s SELECT id, 1, 1, 1, 1, 1, 0, 0, '', '' FROM created)
        SELECT id FROM created UNION ALL SELECT id FROM fix.sessions WHERE user_name = $1 AND name = $2
        """.formatted(INSERT);
    private static final String CLAIM = INSERT + """
        SELECT session, number + 1, next_sent, next_received, unconfirmed, reset_entry, checkpoint_entry,
            reported_output, '', ''
        FROM fix.entries WHERE session = $1 ORDER BY number DESC LIMIT 1
        ON CONFLICT DO NOTHING RETURNING
        """ + POSITION;
    private static final String APPEND = INSERT + """
        SELECT * FROM unnest($1::int[], $2::bigint[], $3::int[], $4::int[], $5::int[], $6::bigint[], $7::bigint[],
            $8::bigint[], $9::bytea[], $10::bytea[])
        ON CONFLICT DO NOTHING RETURNING session
        """;
    private static final String ORDERS = """
        SELECT orders FROM fix.entries
        WHERE session = $1 AND number BETWEEN $2 AND $3 AND length(orders) > 0 ORDER BY number
        """;
    private static final String ENTRY_BEFORE = """
        SELECT number FROM fix.entries
        WHERE session = $1 AND number BETWEEN $2 AND $3 AND next_sent <= $4 ORDER BY number DESC LIMIT 1
        """;
    private static final String MESSAGES = """
        SELECT number, messages FROM fix.entries
        WHERE session = $1 AND number > $2 AND number <= $3 AND length(messages) > 0 ORDER BY number LIMIT $4
        """;
    private static final String DELETE_OLD = """
        DELETE FROM fix.entries WHERE session = $1 AND number < least(
            (SELECT checkpoint_entry FROM fix.entries WHERE session = $1 ORDER BY number DESC LIMIT 1),
            (SELECT number FROM fix.entries
                WHERE session = $1 AND time > now() - $2 * interval '1 second' ORDER BY number LIMIT 1))
        """;

    private static final String IDENTITY = """
        SELECT id, timelines, output, (
            SELECT coalesce(sum((SELECT max(number) FROM fix.entries WHERE session = sessions.id)), 0)::bigint
            FROM fix.sessions) AS entries
        FROM fix.identity
        """;

    private final Database database;

    public SessionTables(Database database) {
        this.database = database;
    }

    /** Creates or updates the tables. */
    public Future<Void> prepare() {
        return database.migrate(SCHEMA)
                .compose(ready ->
                        execute("INSERT INTO fix.identity DEFAULT VALUES ON CONFLICT DO NOTHING", Tuple.tuple()))
                .mapEmpty();
    }

    @Override
    public Store kind() {
        return Store.FIX;
    }

    @Override
    public String name() {
        return "the schema fix of the database " + database.options().address();
    }

    @Override
    public String unit() {
        return "entry";
    }

    /** The first logon creates the tables. Until then, each query of them would be an error in PostgreSQL's log. */
    @Override
    public Future<State> read() {
        return execute("SELECT 1 WHERE to_regclass('fix.identity') IS NOT NULL", Tuple.tuple())
                .compose(found -> found.size() == 0 ? Future.succeededFuture(State.ABSENT) : readIdentity());
    }

    private Future<State> readIdentity() {
        return execute(IDENTITY, Tuple.tuple())
                .map(rows -> rows.stream()
                        .map(row -> new State(
                                row.getLong("id"),
                                row.getLong("entries"),
                                Timelines.parse(row.getString("timelines")),
                                row.getLong("output")))
                        .findFirst()
                        .orElse(State.ABSENT));
    }

    /** Each session has its own timelines in its checkpoint, and changes them at its next logon. */
    @Override
    public Future<?> save(State found, Timelines timelines, long output) {
        return execute(
                "UPDATE fix.identity SET timelines = $2, output = $3 WHERE timelines = $1",
                Tuple.of(found.timelines().text(), timelines.text(), output));
    }

    /** The user and the name of a session. */
    record Listed(int id, String user, String name) {}

    /** All sessions. There are none if no client has ever logged on. */
    Future<List<Listed>> list() {
        return read().compose(found -> found.id() == 0
                ? Future.succeededFuture(List.of())
                : execute("SELECT id, user_name, name FROM fix.sessions ORDER BY id", Tuple.tuple())
                        .map(rows -> rows.stream()
                                .map(row -> new Listed(row.getInteger(0), row.getString(1), row.getString(2)))
                                .toList()));
    }

    /** Claims a session, and creates it if it is new. No other process can add to its journal afterwards. */
    public Future<SessionPosition> claim(String user, String name, int maxOfUser) {
        return execute(CREATE, Tuple.of(user, name, maxOfUser))
                .compose(rows -> rows.size() == 0
                        ? Future.failedFuture(SessionLog.tooMany(maxOfUser))
                        : claim(rows.iterator().next().getInteger(0), CLAIM_ATTEMPTS));
    }

    private Future<SessionPosition> claim(int session, int attempts) {
        return execute(CLAIM, Tuple.of(session)).compose(rows -> {
            if (rows.size() == 0) {
                return attempts > 1
                        ? claim(session, attempts - 1)
                        : Future.failedFuture("another process is using the session");
            }
            Row row = rows.iterator().next();
            return Future.succeededFuture(new SessionPosition(
                    session,
                    row.getLong("number"),
                    row.getInteger("next_sent"),
                    row.getInteger("next_received"),
                    row.getInteger("unconfirmed"),
                    row.getLong("reset_entry"),
                    row.getLong("checkpoint_entry"),
                    row.getLong("reported_output"),
                    0,
                    false));
        });
    }

    /** The last checkpoint of a session, and the requests after it. Empty for a new session. */
    public Future<List<byte[]>> orders(SessionPosition position) {
        return execute(ORDERS, Tuple.of(position.session(), position.checkpointEntry(), position.entry()))
                .map(rows ->
                        rows.stream().map(row -> row.getBuffer(0).getBytes()).toList());
    }

    /**
     * Stores entries in one transaction. Returns the ids of their sessions, except sessions that another process has
     * claimed.
     */
    public Future<Set<Integer>> append(List<SessionEntry> entries) {
        List<SessionPosition> positions =
                entries.stream().map(SessionEntry::position).toList();
        Tuple columns = Tuple.tuple()
                .addValue(column(positions, SessionPosition::session, Integer[]::new))
                .addValue(column(positions, SessionPosition::entry, Long[]::new))
                .addValue(column(positions, SessionPosition::nextSent, Integer[]::new))
                .addValue(column(positions, SessionPosition::nextReceived, Integer[]::new))
                .addValue(column(positions, SessionPosition::unconfirmed, Integer[]::new))
                .addValue(column(positions, SessionPosition::resetEntry, Long[]::new))
                .addValue(column(positions, SessionPosition::checkpointEntry, Long[]::new))
                .addValue(column(positions, SessionPosition::reportedOutput, Long[]::new))
                .addValue(column(entries, SessionEntry::orders, Buffer[]::new))
                .addValue(column(entries, SessionEntry::messages, Buffer[]::new));
        return execute(APPEND, columns)
                .map(rows -> rows.stream().map(row -> row.getInteger(0)).collect(Collectors.toSet()));
    }

    private static <R, T> T[] column(List<R> rows, Function<R, T> value, IntFunction<T[]> arrays) {
        T[] column = arrays.apply(rows.size());
        Arrays.setAll(column, index -> value.apply(rows.get(index)));
        return column;
    }

    /**
     * Reads the stored messages from MsgSeqNum {@code from} to {@code next}, exclusive, up to a position.
     *
     * @param pages takes some messages, and completes when it wants the next ones
     */
    public Future<Void> messages(
            SessionPosition position, int from, int next, Function<List<String>, Future<Void>> pages) {
        return execute(ENTRY_BEFORE, Tuple.of(position.session(), position.resetEntry(), position.entry(), from))
                .map(rows -> rows.size() == 0
                        ? position.resetEntry() - 1
                        : rows.iterator().next().getLong(0))
                .compose(before ->
                        Future.future(done -> readPage(new Reading(position, from, next, pages, done), before)));
    }

    private record Reading(
            SessionPosition position,
            int from,
            int next,
            Function<List<String>, Future<Void>> pages,
            Promise<Void> done) {}

    private void readPage(Reading reading, long after) {
        execute(
                        MESSAGES,
                        Tuple.of(
                                reading.position().session(),
                                after,
                                reading.position().entry(),
                                PAGE_ENTRIES))
                .compose(rows -> {
                    List<String> page = new ArrayList<>();
                    FixFramer framer = new FixFramer();
                    long last = after;
                    int number = 0;
                    for (Row row : rows) {
                        last = row.getLong(0);
                        framer.add(row.getBuffer(1).toString(StandardCharsets.ISO_8859_1));
                        for (String message = framer.next(); message != null; message = framer.next()) {
                            number = FixFrames.numberOf(message);
                            if (number >= reading.from() && number < reading.next()) {
                                page.add(message);
                            }
                        }
                    }
                    boolean more = rows.size() == PAGE_ENTRIES && number < reading.next();
                    return reading.pages().apply(page).map(more ? OptionalLong.of(last) : OptionalLong.empty());
                })
                .onSuccess(last -> last.ifPresentOrElse(entry -> readPage(reading, entry), reading.done()::complete))
                .onFailure(reading.done()::fail);
    }

    /** Deletes old entries that no session needs to continue, for one session after the other. */
    public Future<?> deleteOlderThan(Duration retention) {
        return execute("SELECT id FROM fix.sessions", Tuple.tuple()).compose(rows -> {
            Future<?> done = Future.succeededFuture();
            for (Row row : rows) {
                done = done.compose(
                        before -> execute(DELETE_OLD, Tuple.of(row.getInteger(0), (double) retention.toSeconds())));
            }
            return done;
        });
    }

    private Future<RowSet<Row>> execute(String sql, Tuple values) {
        return database.pool().preparedQuery(sql).execute(values).timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
