package dev.bourse.database;

import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.DatabaseException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool of connections to PostgreSQL. Tables are in one schema for each group. Safe for all threads.
 *
 * @param pool the connections. Their calls fail within some seconds while the database is unavailable
 */
public record Database(Vertx vertx, DatabaseOptions options, Pool pool) {
    private static final Logger LOG = LoggerFactory.getLogger(Database.class);
    private static final String FURTHER_RIGHTS = """
        SELECT FROM pg_roles WHERE rolname = current_user AND (rolsuper OR rolcreaterole)
        UNION ALL
        SELECT FROM pg_namespace
        WHERE nspname IN ('gateway', 'fix', 'reporting', 'web') AND nspname <> ? AND has_schema_privilege(oid, 'USAGE')
        """;
    private static final Retry UNTIL_AVAILABLE =
            new Retry(Duration.ofMillis(50), Duration.ofSeconds(2), Integer.MAX_VALUE);

    /** Creates a pool. It connects with the first call. */
    public static Database of(Vertx vertx, DatabaseOptions options) {
        PgConnectOptions server = PgConnectOptions.fromUri(options.url()).setCachePreparedStatements(true);
        PoolOptions pool = new PoolOptions()
                .setMaxSize(options.connections())
                .setConnectionTimeout(DatabaseOptions.CONNECT_SECONDS)
                .setConnectionTimeoutUnit(TimeUnit.SECONDS);
        return new Database(
                vertx,
                options,
                PgBuilder.pool().with(pool).connectingTo(server).using(vertx).build());
    }

    /**
     * Brings a schema to the newest version, with the files {@code database/SCHEMA/V1__name.sql} and so on of the class
     * path. Waits until the database is available. Fails with a {@link StartFailure} if it rejects the change.
     */
    public Future<Void> migrate(String schema) {
        return UNTIL_AVAILABLE
                .call(
                        vertx,
                        Database::isUnavailable,
                        () -> vertx.<Void>executeBlocking(() -> {
                            new Migrations(options, schema).applyAll();
                            warnOfFurtherRights(schema);
                            return null;
                        }))
                .recover(refused -> Future.failedFuture(new StartFailure(
                        "the database " + options.address() + " rejected the migration of schema " + schema + ": "
                                + reason(refused),
                        refused)));
    }

    /** Opens a JDBC connection outside of the pool. The caller closes it. Blocks. */
    public Connection connectBlocking() throws SQLException {
        return options.connect();
    }

    /** Applies a schema's pending migrations, for commands without an event loop. Blocks. */
    public static void applyMigrations(DatabaseOptions options, String schema) throws SQLException {
        new Migrations(options, schema).applyAll();
    }

    /** Closes all connections. */
    public Future<Void> close() {
        return pool.close();
    }

    /** Whether a call failed because the database cannot be reached or is starting, so that it may work later. */
    public static boolean isUnavailable(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String state = state(cause);
            // 08: no connection. 53300: too many connections. 57P01 to 57P03: the server stops or starts.
            if (state.startsWith("08") || state.equals("53300") || state.startsWith("57P0")) {
                return true;
            }
        }
        return false;
    }

    /** Whether a call failed because its table does not exist. */
    public static boolean lacksTable(Throwable failure) {
        return state(failure).equals("42P01");
    }

    private static String state(Throwable failure) {
        String state = switch (failure) {
            case SQLException driver -> driver.getSQLState();
            case DatabaseException client -> client.getSqlState();
            default -> "";
        };
        return state == null ? "" : state;
    }

    /** A single login for all groups works, but an attacker who breaks into one group can then reach all tables. */
    private void warnOfFurtherRights(String schema) throws SQLException {
        try (Connection connection = connectBlocking();
                PreparedStatement query = connection.prepareStatement(FURTHER_RIGHTS)) {
            query.setString(1, schema);
            try (ResultSet rights = query.executeQuery()) {
                if (rights.next()) {
                    LOG.warn(
                            "the PostgreSQL user {} has privileges beyond the schema {}. Give each group"
                                    + " its own role, see docs/operate/install.md",
                            options.user(),
                            schema);
                }
            }
        }
    }

    static String reason(Throwable failure) {
        @Nullable Throwable cause = failure;
        while (cause instanceof FlywayException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause == null ? failure.getMessage() : cause.getMessage())
                .lines()
                .findFirst()
                .orElse("");
    }
}
