package dev.bourse.admin.store.database;

import dev.bourse.admin.store.PreferenceStore;
import io.vertx.core.Future;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The preferences of users in the database. Runs on the gateway's context. */
final class DatabasePreferenceStore implements PreferenceStore {
    private static final String REPLACE = "SELECT gateway.replace_preference($1, $2, $3, $4, $5, $6, $7, $8)";
    private static final String READ =
            "SELECT content, merges FROM gateway.preferences WHERE user_name = $1 AND name = $2";
    /** Calculates {@link Document#version} in the database, so that the documents stay there. */
    private static final String VERSIONS = """
        SELECT name, left(encode(sha256(convert_to(content, 'UTF8')), 'hex'), 16)
        FROM gateway.preferences WHERE user_name = $1\
        """;

    private static final String DELETE = "DELETE FROM gateway.preferences WHERE user_name = $1 AND name = $2";

    private final Tables tables;

    DatabasePreferenceStore(Tables tables) {
        this.tables = tables;
    }

    @Override
    public Future<Outcome> replace(String user, String name, Optional<Document> expected, Document next, int maxBytes) {
        Tuple values = Tuple.of(user, name)
                .addString(expected.map(Document::content).orElse(null))
                .addArrayOfString(
                        expected.map(Document::merges).orElse(List.of()).toArray(String[]::new))
                .addString(next.content())
                .addArrayOfString(next.merges().toArray(String[]::new))
                .addInteger(MAX_DOCUMENTS)
                .addInteger(maxBytes);
        return tables.execute(REPLACE, values)
                .map(rows -> Outcome.valueOf(rows.iterator().next().getString(0)));
    }

    @Override
    public Future<Optional<Document>> read(String user, String name) {
        return tables.execute(READ, Tuple.of(user, name))
                .map(rows -> rows.stream()
                        .map(row -> new Document(row.getString(0), List.of(row.getArrayOfStrings(1))))
                        .findFirst());
    }

    @Override
    public Future<SortedMap<String, String>> versions(String user) {
        return tables.execute(VERSIONS, Tuple.of(user)).map(rows -> {
            SortedMap<String, String> versions = new TreeMap<>();
            rows.forEach(row -> versions.put(row.getString(0), row.getString(1)));
            return versions;
        });
    }

    @Override
    public Future<Void> delete(String user, String name) {
        return tables.execute(DELETE, Tuple.of(user, name)).mapEmpty();
    }
}
