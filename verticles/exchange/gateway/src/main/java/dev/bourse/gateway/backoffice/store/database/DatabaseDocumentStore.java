package dev.bourse.gateway.backoffice.store.database;

import dev.bourse.admin.store.database.Tables;
import dev.bourse.gateway.backoffice.store.DocumentStore;
import dev.bourse.platform.access.EncryptionKey;
import dev.bourse.platform.access.Secret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Tuple;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** The files of KYC documents in the database, encrypted. Runs on the gateway's context. */
final class DatabaseDocumentStore implements DocumentStore {
    /** The lock keeps a file from arriving just after the application that names it was replaced. */
    private static final String SAVE = """
        INSERT INTO gateway.documents (user_name, sha256, content)
        SELECT name, $2, $3 FROM gateway.users WHERE name = $1 AND gateway.names_document(content, $2) FOR SHARE
        ON CONFLICT (user_name, sha256) DO UPDATE SET content = excluded.content\
        """;

    private static final String BYTES = """
        SELECT coalesce(sum(octet_length(content)), 0) FROM gateway.documents
        WHERE user_name = ANY($1) AND NOT (user_name = $2 AND sha256 = $3)\
        """;

    private static final String READ = "SELECT content FROM gateway.documents WHERE user_name = $1 AND sha256 = $2";

    private final Vertx vertx;
    private final Tables tables;
    private final EncryptionKey key;
    private final SecureRandom random = new SecureRandom();

    /** @param secret the gateway's secret, from which the key is derived */
    DatabaseDocumentStore(Vertx vertx, Tables tables, Secret secret) {
        this.vertx = vertx;
        this.tables = tables;
        key = EncryptionKey.of(secret, "kyc-documents");
    }

    @Override
    public Future<Boolean> save(String user, String sha256, byte[] file) {
        byte[] nonce = new byte[EncryptionKey.NONCE_BYTES];
        random.nextBytes(nonce);
        return vertx.executeBlocking(() -> Buffer.buffer(key.encrypt(file, label(user, sha256), nonce)), false)
                .compose(encrypted -> tables.execute(SAVE, Tuple.of(user, sha256, encrypted)))
                .map(rows -> rows.rowCount() == 1);
    }

    @Override
    public Future<Optional<byte[]>> file(String user, String sha256) {
        return tables.execute(READ, Tuple.of(user, sha256)).compose(rows -> {
            if (rows.size() == 0) {
                return Future.succeededFuture(Optional.empty());
            }
            byte[] encrypted = rows.iterator().next().getBuffer("content").getBytes();
            return vertx.executeBlocking(
                    () -> Optional.of(key.decrypt(encrypted, label(user, sha256))
                            .orElseThrow(() -> new IllegalStateException(
                                    "the document " + sha256 + " of " + user + " was changed in the database"))),
                    false);
        });
    }

    @Override
    public Future<Long> bytes(List<String> users, String user, String sha256) {
        return tables.execute(BYTES, Tuple.of(users.toArray(String[]::new), user, sha256))
                .map(rows -> rows.iterator().next().getLong(0));
    }

    private static String label(String user, String sha256) {
        return user + "/" + sha256;
    }
}
