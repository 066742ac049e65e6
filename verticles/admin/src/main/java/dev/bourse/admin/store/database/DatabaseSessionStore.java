package dev.bourse.admin.store.database;

import dev.bourse.admin.identity.SessionState;
import dev.bourse.admin.store.SessionStore;
import io.vertx.core.Future;
import io.vertx.sqlclient.Tuple;

/** The sessions in the database. Runs on the gateway's context. */
final class DatabaseSessionStore implements SessionStore {
    /** Sessions that may begin and end while the database does not answer. */
    private static final int CAPACITY = 1_000_000;

    private static final String SAVE = """
        INSERT INTO gateway.sessions AS known (id, user_name, refreshes, expires_millis, ended, gateway)
        VALUES ($1, $2, $3, $4, $5, $6)
        ON CONFLICT (id) DO UPDATE
        SET refreshes = excluded.refreshes, expires_millis = excluded.expires_millis, ended = excluded.ended,
            gateway = excluded.gateway
        WHERE NOT known.ended AND (excluded.ended OR known.refreshes < excluded.refreshes
            OR (known.refreshes = excluded.refreshes AND known.gateway = excluded.gateway))\
        """;

    private final Tables tables;
    private final String gateway;
    private final WriteBehind<SessionState> changes;

    /** @param gateway identifies this run of the gateway */
    DatabaseSessionStore(Tables tables, String gateway) {
        this.tables = tables;
        this.gateway = gateway;
        changes = new WriteBehind<>(
                "sessions",
                CAPACITY,
                batch -> tables.executeBatch(SAVE, batch.stream().map(this::row).toList()));
    }

    @Override
    public void add(SessionState session) {
        changes.add(session);
    }

    @Override
    public Future<Boolean> refresh(SessionState session) {
        return tables.execute(SAVE, row(session))
                .map(rows -> rows.rowCount() == 1)
                .recover(failure -> {
                    if (!Tables.isUnavailable(failure)) {
                        return Future.failedFuture(failure);
                    }
                    changes.add(session);
                    return Future.succeededFuture(true);
                });
    }

    WriteBehind<?> writes() {
        return changes;
    }

    private Tuple row(SessionState session) {
        return Tuple.of(
                session.id(), session.user(), session.refreshes(), session.expiresMillis(), session.ended(), gateway);
    }
}
