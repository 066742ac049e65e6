package dev.bourse.cli.supervise;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The PostgreSQL server of a cluster with trading.
 *
 * @param url the address in the settings, with its password. Empty if the supervisor starts a server
 * @param folder the folder of a server that the supervisor starts
 */
record SharedDatabase(Optional<String> url, Path folder) {
    /** The environment variable with the address. */
    static final String VARIABLE = "BOURSE_DATABASE_URL";

    static SharedDatabase from(Settings settings) {
        return new SharedDatabase(
                settings.secret("database.url"),
                settings.path("database.folder", TradingLayout.FOLDER.resolve("postgres")));
    }

    /** Returns the address. If the settings name no server, it starts one that ends with this process. */
    String start() {
        return url.orElseGet(() -> EmbeddedPostgres.at(folder, FreePorts.tcp())
                .start()
                .keepRunning()
                .url());
    }
}
