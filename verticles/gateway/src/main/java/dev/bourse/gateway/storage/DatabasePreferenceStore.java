package dev.bourse.gateway.storage;

import dev.bourse.gateway.port.PreferenceStore;
import io.vertx.core.Future;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Optional;

/** The preferences of users in the database. Runs on the gateway's context. */
final class DatabasePreferenceStore implements PreferenceStore {
    private static final String SAVE = "SELECT gateway.save_preference($1, $2, $3, $4, $5)";
    private static final String READ = "SELECT content FROM gateway.preferences WHERE user_name = $1 AND name = $2";
    private static final String NAMES = "SELECT name FROM gateway.preferences WHERE user_name = $1 ORDER BY name";
    private static final String DELETE = "DELETE FROM gateway.preferences WHERE user_name = $1 AND name = $2";

    private final Tables tables;

    DatabasePreferenceStore(Tables tables) {
        this.tables = tables;
    }

    @Override
    public Future<Boolean> save(String user, String name, String content, int maxBytes) {
        return tables.execute(SAVE, Tuple.of(user, name, content, MAX_DOCUMENTS, maxBytes))
                .map(rows -> rows.iterator().next().getBoolean(0));
    }

    @Override
    public Future<Optional<String>> read(String user, String name) {
        return tables.execute(READ, Tuple.of(user, name))
                .map(rows -> rows.stream().map(row -> row.getString(0)).findFirst());
    }

    @Override
    public Future<List<String>> names(String user) {
        return tables.execute(NAMES, Tuple.of(user))
                .map(rows -> rows.stream().map(row -> row.getString(0)).toList());
    }

    @Override
    public Future<Void> delete(String user, String name) {
        return tables.execute(DELETE, Tuple.of(user, name)).mapEmpty();
    }
}
