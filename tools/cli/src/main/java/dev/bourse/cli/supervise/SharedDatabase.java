package dev.bourse.cli.supervise;

import dev.bourse.cli.site.SiteLayout;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The PostgreSQL server of a cluster with trading.
 *
 * @param logins the addresses in the settings, with their passwords, by key. Empty if the supervisor starts a server
 * @param folder the folder of a server that the supervisor starts
 */
record SharedDatabase(Map<String, String> logins, Path folder) {
    static SharedDatabase from(Settings settings) {
        Map<String, String> logins = new TreeMap<>();
        EmbeddedPostgres.KEYS.forEach(key -> settings.secret(key).ifPresent(url -> logins.put(key, url)));
        return new SharedDatabase(logins, settings.path("database.folder", SiteLayout.TRADING.postgres()));
    }

    /** Placeholders for the logins while the server is not running. */
    Map<String, String> planned() {
        return logins.isEmpty() ? Map.of("database.url", "postgresql://user:password@localhost/bourse") : logins;
    }

    /** Starts a server if the settings name none. */
    Optional<EmbeddedPostgres> start() {
        return logins.isEmpty()
                ? Optional.of(
                        EmbeddedPostgres.at(folder, FreePorts.tcp()).start().keepRunning())
                : Optional.empty();
    }
}
