package dev.bourse.database;

import dev.bourse.platform.config.Settings;
import io.vertx.pgclient.PgConnectOptions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/**
 * The options of the connection to PostgreSQL.
 *
 * @param url {@code GROUP.database-url}, or else {@code database.url}:
 *     {@code postgresql://user:password@host:port/database}
 * @param connections {@code database.connections}: most connections of this process
 */
public record DatabaseOptions(String url, int connections) {
    static final int CONNECT_SECONDS = 10;

    private static final String KEY = "database.url";
    private static final String FORM = "postgresql://user:password@host:port/database";

    /**
     * Reads the options of a group. Its own login takes precedence, so that groups in one process can have different
     * ones. A missing or invalid URL becomes a fault of the settings.
     */
    public static DatabaseOptions from(Settings settings, String group) {
        DatabaseOptions options = read(settings, group);
        if (options.url().isEmpty()) {
            settings.fault(KEY, "is not set, nor is " + group + ".database-url. Expected " + FORM);
        }
        return options;
    }

    /** The same for a group that also works without a database. */
    public static Optional<DatabaseOptions> ifSet(Settings settings, String group) {
        return Optional.of(read(settings, group))
                .filter(options -> !options.url().isEmpty());
    }

    private static DatabaseOptions read(Settings settings, String group) {
        String ownKey = group + ".database-url";
        Optional<String> common = settings.secret(KEY);
        Optional<String> own = settings.secret(ownKey);
        Optional<String> url = own.or(() -> common);
        if (url.isPresent()) {
            try {
                PgConnectOptions.fromUri(url.get());
            } catch (IllegalArgumentException notAllowed) {
                settings.fault(own.isPresent() ? ownKey : KEY, "must have the form " + FORM);
            }
        }
        return new DatabaseOptions(url.orElse(""), settings.integer("database.connections", 8, 1, 200));
    }

    /** The address without user and password, for messages. */
    public String address() {
        return url.substring(url.lastIndexOf('@') + 1);
    }

    /** Opens a JDBC connection. The caller closes it. Blocks. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(jdbcUrl(), user(), password());
    }

    /** The migrations of a schema, which are the files {@code database/SCHEMA} of the class path. */
    FluentConfiguration migrations(String schema) {
        return Flyway.configure(Database.class.getClassLoader())
                .dataSource(jdbcUrl(), user(), password())
                .schemas(schema)
                .defaultSchema(schema)
                .locations("classpath:database/" + schema)
                .connectRetries(0);
    }

    private String jdbcUrl() {
        return "jdbc:postgresql://" + address() + (address().contains("?") ? "&" : "?") + "connectTimeout="
                + CONNECT_SECONDS;
    }

    String user() {
        return PgConnectOptions.fromUri(url).getUser();
    }

    private String password() {
        return PgConnectOptions.fromUri(url).getPassword();
    }

    @Override
    public String toString() {
        return "DatabaseOptions[" + address() + ", " + connections + "]";
    }
}
