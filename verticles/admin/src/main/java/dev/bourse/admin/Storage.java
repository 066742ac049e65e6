package dev.bourse.admin;

import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.Mismatch;
import dev.bourse.admin.store.database.AdminDatabase;
import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;

/**
 * The gateway's folder, the secret, and the database.
 *
 * @param isNewSecret whether the file of the secret was missing, so that this start has created it
 */
public record Storage(Folder folder, boolean isNewSecret, Secret secret, Database database) {
    /** Opens the folder, and creates or updates the tables. Waits until the database answers. */
    public static Future<Storage> open(
            Vertx vertx, StorageOptions options, DatabaseOptions database, MarketOptions market, Clock clock) {
        return vertx.executeBlocking(() -> new Storage(
                        openFolder(options),
                        !Files.exists(options.secretFile()),
                        Folder.secret(options.secretFile(), new SecureRandom()),
                        Database.of(vertx, database)))
                .compose(opened -> AdminDatabase.prepare(opened.database(), opened.secret())
                        .compose(other -> other.map(fingerprint -> opened.onOtherSecret(options, fingerprint, clock))
                                .orElseGet(Future::succeededFuture))
                        .compose(prepared -> AdminDatabase.declare(opened.database(), market))
                        .map(opened)
                        .onFailure(refused -> opened.close()));
    }

    private Future<Void> onOtherSecret(StorageOptions options, String fingerprint, Clock clock) {
        Mismatch mismatch =
                Mismatch.ofSecret(database.options().address(), fingerprint, options.secretFile(), isNewSecret);
        if (options.accepted().contains(mismatch.code())) {
            return AdminDatabase.replaceSecret(database, secret, mismatch.accept(clock))
                    .mapEmpty();
        }
        // Delete a secret file that this start has created, since the operator has to put the right one there.
        return database.vertx()
                .executeBlocking(() -> isNewSecret && Files.deleteIfExists(options.secretFile()))
                .compose(deleted -> Future.failedFuture(mismatch.refusal()));
    }

    /** Closes the folder. The connections end with their Vert.x. */
    public void close() {
        folder.close();
    }

    private static Folder openFolder(StorageOptions options) {
        try {
            return Folder.open(options.folder());
        } catch (IOException failed) {
            throw new StartFailure(
                    "cannot use directory " + options.folder() + ": " + failed + ". Choose another with gateway.folder",
                    failed);
        }
    }
}
