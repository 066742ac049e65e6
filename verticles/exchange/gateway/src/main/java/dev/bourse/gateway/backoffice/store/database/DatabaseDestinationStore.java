package dev.bourse.gateway.backoffice.store.database;

import dev.bourse.admin.store.database.Tables;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import dev.bourse.platform.access.EncryptionKey;
import dev.bourse.platform.access.Secret;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Destinations in the database. They are encrypted together with their number and account, so that somebody who can
 * write to the database cannot redirect a withdrawal. Runs on the gateway's context.
 */
final class DatabaseDestinationStore implements DestinationStore {
    private static final String ADD = "SELECT gateway.add_destination($1, $2, $3, $4, $5)";
    private static final String REMOVE =
            "UPDATE gateway.destinations SET removed = true WHERE account = $1 AND id = $2";
    private static final String READ = "SELECT id, account, created, content, removed FROM gateway.destinations WHERE ";

    private final Tables tables;
    private final EncryptionKey key;
    private final SecureRandom random = new SecureRandom();

    /** @param secret the gateway's secret, from which the key is derived */
    DatabaseDestinationStore(Tables tables, Secret secret) {
        this.tables = tables;
        key = EncryptionKey.of(secret, "destinations");
    }

    @Override
    public Future<Boolean> add(Destination added) {
        byte[] nonce = new byte[EncryptionKey.NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] content = JsonArray.of(added.label(), added.type(), added.address(), added.institution())
                .toBuffer()
                .getBytes();
        Buffer encrypted = Buffer.buffer(key.encrypt(content, added.account() + "/" + added.id(), nonce));
        return tables.execute(
                        ADD, Tuple.of(added.id(), added.account(), added.createdMicros(), encrypted, MAX_DESTINATIONS))
                .map(rows -> rows.iterator().next().getBoolean(0));
    }

    @Override
    public Future<Boolean> remove(int account, long id) {
        return tables.execute(REMOVE, Tuple.of(account, id)).map(rows -> rows.rowCount() > 0);
    }

    @Override
    public Future<List<Destination>> ofAccount(int account) {
        return tables.execute(READ + "account = $1 AND NOT removed ORDER BY created, id", Tuple.of(account))
                .map(rows -> rows.stream().map(this::read).toList());
    }

    @Override
    public Future<Map<Long, Destination>> find(Set<Long> ids) {
        return ids.isEmpty()
                ? Future.succeededFuture(Map.of())
                : tables.execute(READ + "id = ANY ($1)", Tuple.tuple().addArrayOfLong(ids.toArray(Long[]::new)))
                        .map(rows -> rows.stream()
                                // Skip removed destinations that an earlier secret encrypted, so that their transfers
                                // still show.
                                .filter(row -> !row.getBoolean("removed")
                                        || decrypt(row).isPresent())
                                .map(this::read)
                                .collect(Collectors.toMap(Destination::id, Function.identity())));
    }

    private Optional<byte[]> decrypt(Row row) {
        return key.decrypt(row.getBuffer("content").getBytes(), row.getInteger("account") + "/" + row.getLong("id"));
    }

    private Destination read(Row row) {
        long id = row.getLong("id");
        int account = row.getInteger("account");
        JsonArray content = decrypt(row)
                .map(bytes -> Buffer.buffer(bytes).toJsonArray())
                .orElseThrow(() -> new IllegalStateException("the destination " + id + " was changed in the database"));
        return new Destination(
                id,
                account,
                content.getString(0),
                content.getString(1),
                content.getString(2),
                content.getString(3),
                row.getLong("created"));
    }
}
