package dev.bourse.web.storage;

import dev.bourse.platform.cluster.registry.SharedTexts;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.SqlClient;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies the changes of one shared map to PostgreSQL, and restores entries that the map lacks. Every process copies
 * every change, so no change is lost if a process dies. Used by the one thread on which the map answers.
 */
final class MapWriteBehind {
    private static final int BATCH = 500;
    private static final String LOCK = "SELECT pg_advisory_xact_lock(hashtext('web.texts ' || $1::text))";
    private static final String LOAD =
            "SELECT key, text FROM web.texts WHERE map = $1 AND key > $2 ORDER BY key LIMIT " + BATCH;
    private static final String DELETE = "DELETE FROM web.texts WHERE map = $1 AND key = $2";
    private static final String STORE = """
        INSERT INTO web.texts VALUES ($1, $2, $3)
        ON CONFLICT (map, key) DO UPDATE SET text = excluded.text WHERE texts.text <> excluded.text
        """;

    private final String name;
    private final SharedTexts map;
    private final Pool pool;
    private final Set<String> present = new HashSet<>();
    /**
     * The keys that may have a row in the database. Other keys need no deletion, so even a long outage cannot queue
     * more keys than the map has.
     */
    private final Set<String> stored = new HashSet<>();

    private final Set<String> changed = new LinkedHashSet<>();

    MapWriteBehind(String name, SharedTexts map, Pool pool) {
        this.name = name;
        this.map = map;
        this.pool = pool;
    }

    Future<Void> follow() {
        return map.follow(this::changed);
    }

    /** The number of keys whose change is not written yet. */
    int waiting() {
        return changed.size();
    }

    /** Adds to the map each stored text whose key it lacks. If both have a key, the map's text is newer. */
    Future<Void> load() {
        return loadAfter(Buffer.buffer());
    }

    /** Writes all changes so far. What fails is written by the next call. */
    Future<Void> write() {
        if (changed.isEmpty()) {
            return Future.succeededFuture();
        }
        List<String> keys = new ArrayList<>();
        for (Iterator<String> oldest = changed.iterator(); oldest.hasNext() && keys.size() < BATCH; oldest.remove()) {
            keys.add(oldest.next());
        }
        stored.addAll(keys);
        return pool.withTransaction(connection -> write(connection, keys))
                .onFailure(failure -> changed.addAll(keys))
                .compose(written -> {
                    keys.stream()
                            .filter(key -> !present.contains(key) && !changed.contains(key))
                            .forEach(stored::remove);
                    return keys.size() < BATCH ? Future.succeededFuture() : write();
                });
    }

    /** Reads the texts under a lock and from their owners, so that a slow process cannot write over a newer one. */
    private Future<Void> write(SqlClient connection, List<String> keys) {
        return connection
                .preparedQuery(LOCK)
                .execute(Tuple.of(name))
                .compose(locked -> Future.all(keys.stream().map(map::get).toList()))
                .compose(read -> {
                    List<Tuple> rows = new ArrayList<>();
                    List<Tuple> deletions = new ArrayList<>();
                    for (int i = 0; i < keys.size(); i++) {
                        Tuple row = Tuple.of(name, Buffer.buffer(keys.get(i)));
                        read.<Optional<String>>resultAt(i)
                                .ifPresentOrElse(text -> rows.add(row.addString(text)), () -> deletions.add(row));
                    }
                    return execute(connection, STORE, rows).compose(done -> execute(connection, DELETE, deletions));
                });
    }

    private static Future<Void> execute(SqlClient connection, String statement, List<Tuple> rows) {
        return rows.isEmpty()
                ? Future.succeededFuture()
                : connection.preparedQuery(statement).executeBatch(rows).mapEmpty();
    }

    private Future<Void> loadAfter(Buffer after) {
        return pool.preparedQuery(LOAD).execute(Tuple.of(name, after)).compose(found -> {
            List<Row> rows = found.stream().toList();
            return Future.all(rows.stream().map(this::putBack).toList())
                    .compose(put -> rows.size() < BATCH
                            ? Future.succeededFuture()
                            : loadAfter(rows.getLast().getBuffer("key")));
        });
    }

    private Future<?> putBack(Row row) {
        String key = row.getBuffer("key").toString();
        stored.add(key);
        return present.contains(key) ? Future.succeededFuture() : map.putIfAbsent(key, row.getString("text"));
    }

    private void changed(String key, @Nullable String text) {
        if (text == null) {
            present.remove(key);
        } else {
            present.add(key);
        }
        if (text != null || stored.contains(key)) {
            changed.add(key);
        } else {
            changed.remove(key);
        }
    }
}
