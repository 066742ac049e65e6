package dev.bourse.gateway.backoffice.store.database;

import dev.bourse.admin.store.database.Tables;
import dev.bourse.gateway.backoffice.store.DeliveryStore;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.sqlclient.Tuple;

/** The attempts of webhooks in the database. Runs on the gateway's context. */
final class DatabaseDeliveryStore implements DeliveryStore {
    /** An open request is sent each hour, so a row that is 30 days overdue belongs to one that was answered. */
    static final String DELETE_OLD = "DELETE FROM gateway.deliveries WHERE due < $1::bigint - 2592000000";

    private static final String TAKE = """
        WITH known AS (SELECT due FROM gateway.deliveries WHERE id = $1),
        taken AS (
            INSERT INTO gateway.deliveries AS earlier (id, attempts, due)
            SELECT $1, 1, $4 WHERE $2 OR EXISTS (SELECT FROM known)
            ON CONFLICT (id) DO UPDATE SET attempts = earlier.attempts + 1, due = $4 WHERE earlier.due <= $3
            RETURNING attempts)
        SELECT coalesce((SELECT attempts FROM taken), 0), coalesce((SELECT due FROM known), $4)\
        """;
    private static final String END = "UPDATE gateway.deliveries SET due = $3 WHERE id = $1 AND attempts = $2";
    private static final String RESTART =
            "UPDATE gateway.deliveries SET attempts = 0, due = least(due, $2) WHERE id = $1";

    private final Tables tables;
    private final Clock clock;

    DatabaseDeliveryStore(Tables tables, Clock clock) {
        this.tables = tables;
        this.clock = clock;
    }

    @Override
    public Future<Turn> take(String id, boolean mayBeFirst, long now, long until) {
        return tables.execute(TAKE, Tuple.of(id, mayBeFirst, now, until))
                .map(rows -> rows.iterator().next())
                .map(row -> new Turn(row.getInteger(0), row.getLong(1)));
    }

    @Override
    public Future<Boolean> end(String id, int attempt, long due) {
        return tables.execute(END, Tuple.of(id, attempt, due)).map(rows -> rows.rowCount() > 0);
    }

    @Override
    public Future<Void> restart(String id) {
        return tables.execute(RESTART, Tuple.of(id, clock.millis())).mapEmpty();
    }
}
