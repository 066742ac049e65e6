package dev.bourse.database;

import dev.bourse.platform.config.Settings;
import io.vertx.pgclient.PgConnectOptions;
import java.util.Optional;

/**
 * The options of the connection to PostgreSQL.
 *
 * @param url {@code database.url}: {@code postgresql://user:password@host:port/database}
 * @param connections {@code database.connections}: most connections of this process
 */
public record DatabaseOptions(String url, int connections) {
    private static final String KEY = "database.url";

    /** Reads the options. A missing or invalid URL becomes a fault of the settings. */
    public static DatabaseOptions from(Settings settings) {
        Optional<String> url = settings.secret(KEY);
        if (url.isEmpty()) {
            settings.fault(KEY, "is not set, allowed is postgresql://user:password@host:port/database");
        } else {
            try {
                PgConnectOptions.fromUri(url.get());
            } catch (IllegalArgumentException notAllowed) {
                settings.fault(KEY, "is not valid, allowed is postgresql://user:password@host:port/database");
            }
        }
        return new DatabaseOptions(url.orElse(""), settings.integer("database.connections", 8, 1, 200));
    }

    /** The address without user and password, for messages. */
    public String address() {
        return url.substring(url.lastIndexOf('@') + 1);
    }

    @Override
    public String toString() {
        return "DatabaseOptions[" + address() + ", " + connections + "]";
    }
}
