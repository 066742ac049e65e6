package dev.bourse.admin.store.database;

import dev.bourse.admin.identity.SessionState;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import org.jspecify.annotations.Nullable;

/**
 * Reads the changes of all gateways in the order in which they were stored, including those of this gateway. Runs on
 * the gateway's context.
 */
final class ChangeFeed {
    private static final int PAGE = 5_000;
    private static final String CHANGES = """
        SELECT change, 'user' AS kind, name AS id, content::text AS user_json,
               NULL AS user_name, NULL::integer AS refreshes, NULL::bigint AS expires_millis, NULL::boolean AS ended,
               NULL::bytea AS signatures
        FROM gateway.users WHERE change > $1
        UNION ALL
        SELECT change, 'session', id, NULL, user_name, refreshes, expires_millis, ended, NULL
        FROM gateway.sessions WHERE change > $1
        UNION ALL
        SELECT change, 'signatures', '', NULL, NULL, NULL, expires_millis, NULL, content
        FROM gateway.signatures WHERE change > $1
        ORDER BY change LIMIT $2\
        """;

    private final Tables tables;
    private final Listener listener;
    private long position;
    private boolean reading;
    private @Nullable Promise<Void> next;

    /** Receives the changes. */
    interface Listener {
        /** @param json the user, null if it was removed */
        void onUser(String name, @Nullable String json);

        /** @param number increases with each change */
        void onSession(SessionState session, long number);

        /** @param signatures 16 bytes of each signature */
        void onSignatures(byte[] signatures, long expiresMillis);
    }

    ChangeFeed(Tables tables, Listener listener) {
        this.tables = tables;
        this.listener = listener;
    }

    /** Completes when all changes were reported that were stored before this call. */
    Future<Void> catchUp() {
        if (!reading) {
            return read();
        }
        // The page that is being read may have been taken before the newest change.
        Promise<Void> waiting = next == null ? Promise.promise() : next;
        next = waiting;
        return waiting.future();
    }

    private Future<Void> read() {
        reading = true;
        return readPages().onComplete(done -> {
            reading = false;
            Promise<Void> waiting = next;
            next = null;
            if (waiting != null) {
                read().onComplete(waiting);
            }
        });
    }

    private Future<Void> readPages() {
        return tables.probe(CHANGES, Tuple.of(position, PAGE)).compose(rows -> {
            apply(rows);
            return rows.size() == PAGE ? readPages() : Future.succeededFuture();
        });
    }

    private void apply(RowSet<Row> rows) {
        for (Row row : rows) {
            long number = row.getLong("change");
            position = number;
            switch (row.getString("kind")) {
                case "user" -> listener.onUser(row.getString("id"), row.getString("user_json"));
                case "session" ->
                    listener.onSession(
                            new SessionState(
                                    row.getString("id"),
                                    row.getString("user_name"),
                                    row.getInteger("refreshes"),
                                    row.getLong("expires_millis"),
                                    row.getBoolean("ended")),
                            number);
                default -> listener.onSignatures(row.getBuffer("signatures").getBytes(), row.getLong("expires_millis"));
            }
        }
    }
}
