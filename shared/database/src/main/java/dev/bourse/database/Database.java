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
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.exception.FlywayValidateException;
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
    private static final int CONNECT_SECONDS = 10;
    private static final Retry UNTIL_AVAILABLE =
            new Retry(Duration.ofMillis(50), Duration.ofSeconds(2), Integer.MAX_VALUE);

    /** Creates a pool. It connects with the first call. */
    public static Database of(Vertx vertx, DatabaseOptions options) {
        PgConnectOptions server = PgConnectOptions.fromUri(options.url()).setCachePreparedStatements(true);
        PoolOptions pool = new PoolOptions()
                .setMaxSize(options.connections())
                .setConnectionTimeout(CONNECT_SECONDS)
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
                            migrateNow(schema);
                            return null;
                        }))
                .recover(refused -> Future.failedFuture(new StartFailure(
                        "the database " + options.address() + " has refused the tables of " + schema + ": "
                                + reason(refused),
                        refused)));
    }

    /** Opens a JDBC connection outside of the pool. The caller closes it. Blocks. */
    public Connection connectBlocking() throws SQLException {
        return DriverManager.getConnection(jdbcUrl(), user(), password());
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

    private static String state(Throwable failure) {
        String state = switch (failure) {
            case SQLException driver -> driver.getSQLState();
            case DatabaseException client -> client.getSqlState();
            default -> "";
        };
        return state == null ? "" : state;
    }

    private void migrateNow(String schema) {
        FluentConfiguration configuration = Flyway.configure(Database.class.getClassLoader())
                .dataSource(jdbcUrl(), user(), password())
                .schemas(schema)
                .defaultSchema(schema)
                .locations("classpath:database/" + schema)
                // By default, Flyway ignores the changes of newer programs.
                .ignoreMigrationPatterns(new String[0])
                .connectRetries(0);
        Flyway flyway = configuration.load();
        try {
            int changes = flyway.migrate().migrationsExecuted;
            if (changes > 0) {
                LOG.info("applied {} changes to the schema {} of {}", changes, schema, options.address());
            }
        } catch (FlywayValidateException different) {
            refuseNewer(flyway);
            throw different;
        }
    }

    /** This program does not know what a newer one has changed, and could damage it. */
    private static void refuseNewer(Flyway flyway) {
        for (MigrationInfo change : flyway.info().all()) {
            if (change.getState() == MigrationState.FUTURE_SUCCESS) {
                throw new FlywayException("a newer program has changed them to version " + change.getVersion()
                        + ". Start that program, or restore a backup from before the change");
            }
        }
    }

    private String jdbcUrl() {
        return "jdbc:postgresql://" + options.address() + (options.address().contains("?") ? "&" : "?")
                + "connectTimeout=" + CONNECT_SECONDS;
    }

    private String user() {
        return PgConnectOptions.fromUri(options.url()).getUser();
    }

    private String password() {
        return PgConnectOptions.fromUri(options.url()).getPassword();
    }

    private static String reason(Throwable failure) {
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
