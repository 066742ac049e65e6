package dev.bourse.admin.store.database;

import dev.bourse.admin.store.AlertStore;
import io.vertx.core.Future;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Optional;

/** The alerts of users in the database. Runs on the gateway's context. */
final class DatabaseAlertStore implements AlertStore {
    private static final String READ = "SELECT user_name, version, content FROM gateway.alerts WHERE ";

    private final Tables tables;

    DatabaseAlertStore(Tables tables) {
        this.tables = tables;
    }

    @Override
    public Future<Optional<Stored>> read(String user) {
        return select("user_name = $1", Tuple.of(user))
                .map(found -> found.stream().findFirst());
    }

    @Override
    public Future<Long> save(String user, long expected, String content) {
        return tables.execute("SELECT gateway.save_alerts($1, $2, $3)", Tuple.of(user, expected, content))
                .map(rows -> rows.iterator().next().getLong(0));
    }

    @Override
    public Future<List<Stored>> changedAfter(long version, int limit) {
        return select("version > $1 ORDER BY version LIMIT $2", Tuple.of(version, (long) limit));
    }

    private Future<List<Stored>> select(String condition, Tuple values) {
        return tables.execute(READ + condition, values)
                .map(rows -> rows.stream()
                        .map(row -> new Stored(row.getString(0), row.getLong(1), row.getString(2)))
                        .toList());
    }
}
