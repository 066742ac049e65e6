package dev.bourse.gateway;

import dev.bourse.database.Database;
import dev.bourse.gateway.storage.Folder;
import dev.bourse.gateway.storage.GatewayDatabase;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.security.SecureRandom;

/** The gateway's folder, the secret, and the database. */
record Storage(Folder folder, Secret secret, Database database) {
    /** Opens the folder, and creates or updates the tables. Waits until the database answers. */
    static Future<Storage> open(Vertx vertx, StorageOptions options, SecureRandom random) {
        return vertx.executeBlocking(() -> new Storage(
                        openFolder(options),
                        Folder.secret(options.secretFile(), random),
                        Database.of(vertx, options.database())))
                .compose(opened -> GatewayDatabase.prepare(opened.database(), opened.secret())
                        .map(opened)
                        .onFailure(refused -> opened.close()));
    }

    /** Closes the folder. The connections end with their Vert.x. */
    void close() {
        folder.close();
    }

    private static Folder openFolder(StorageOptions options) {
        try {
            return Folder.open(options.folder());
        } catch (IOException failed) {
            throw new StartFailure(
                    "the folder " + options.folder() + " cannot be used: " + failed + ". Set another gateway.folder",
                    failed);
        }
    }
}
