package dev.bourse.database;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.telemetry.Logging;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the migrations of a schema so that the earlier release still starts. A migration keeps the tables usable for
 * the {@link DataVersion} before its own, and its record names the version of the build that has applied it. So a build
 * runs with the migrations of the next version, and refuses later ones. Methods block.
 *
 * <p>The migrations of release 0.2.0 are recorded in one table and all later ones in another, where release 0.3.0
 * expects them.
 */
record Migrations(DatabaseOptions server, String schema) {
    static final String TABLE = "migrations";
    static final String TABLE_OF_0_2_0 = "flyway_schema_history";

    private static final Logger LOG = LoggerFactory.getLogger(Migrations.class);
    private static final Map<String, String> LAST_OF_0_2_0 = Map.of("gateway", "12", "reporting", "2", "web", "1");
    /** Flyway records this and the version in place of the login. */
    private static final String BUILD = "version ";

    /**
     * The last migration of a schema.
     *
     * @param build the newest {@link DataVersion} of the build that has applied it
     */
    record Level(MigrationVersion migration, int build) {
        static final Level EMPTY = new Level(MigrationVersion.fromVersion("0"), 0);

        /** From two columns of a record. Release 0.2.0 has recorded its login. */
        static Level ofRecord(String version, String installedBy) {
            return new Level(
                    MigrationVersion.fromVersion(version),
                    installedBy.startsWith(BUILD)
                            ? Integer.parseInt(installedBy.substring(BUILD.length()))
                            : DataVersion.FIRST);
        }

        boolean isBefore(MigrationVersion other) {
            return migration.compareTo(other) < 0;
        }
    }

    /** Applies all migrations that the schema lacks. */
    void applyAll() throws SQLException {
        Level found;
        try (Connection connection = server.connect()) {
            found = level(connection);
        }
        if (found.build() > DataVersion.NEWEST + 1) {
            throw new FlywayException("a release with data version " + found.build()
                    + " has migrated it, but this build supports only up to version " + (DataVersion.NEWEST + 1)
                    + ". Start that release");
        }
        if (found.build() > DataVersion.NEWEST) {
            LOG.warn(
                    Logging.FOR_THE_TERMINAL,
                    "a newer release has extended the schema {}. This release can use it, but only the"
                            + " newer release can restore its backups",
                    schema);
        } else if (found.build() > 0 && found.build() < DataVersion.NEWEST && hasAnyAfter(found)) {
            LOG.warn(
                    Logging.FOR_THE_TERMINAL,
                    "extending the schema {}. The previous release can use it until the version switch, but"
                            + " only this release can restore new backups",
                    schema);
        }
        int changes = apply(found, new Level(MigrationVersion.LATEST, DataVersion.NEWEST));
        if (changes > 0) {
            LOG.info("applied {} migrations to the schema {} of {}", changes, schema, server.address());
        }
    }

    /** Applies the migrations from one level up to another one, and returns their number. */
    int apply(Level found, Level target) {
        MigrationVersion released = MigrationVersion.fromVersion(LAST_OF_0_2_0.getOrDefault(schema, "0"));
        int changes = 0;
        if (found.isBefore(released)) {
            changes = flyway(TABLE_OF_0_2_0, new Level(released, target.build()))
                    .load()
                    .migrate()
                    .migrationsExecuted;
        }
        if (target.migration().equals(released)) {
            return changes;
        }
        Flyway later = flyway(TABLE, target)
                .baselineOnMigrate(true)
                .baselineVersion(found.isBefore(released) ? released : found.migration())
                .load();
        return changes + later.migrate().migrationsExecuted;
    }

    Level level(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String table : List.of(schema + "." + TABLE, schema + "." + TABLE_OF_0_2_0)) {
                try (ResultSet exists =
                        statement.executeQuery("SELECT WHERE to_regclass('" + table + "') IS NOT NULL")) {
                    if (!exists.next()) {
                        continue;
                    }
                }
                try (ResultSet last = statement.executeQuery("SELECT version, installed_by FROM " + table
                        + " WHERE success AND version IS NOT NULL ORDER BY installed_rank DESC LIMIT 1")) {
                    if (last.next()) {
                        return Level.ofRecord(last.getString(1), last.getString(2));
                    }
                }
            }
        }
        return Level.EMPTY;
    }

    private boolean hasAnyAfter(Level found) {
        return Stream.of(server.migrations(schema).table(TABLE).load().info().pending())
                .anyMatch(pending -> found.isBefore(pending.getVersion()));
    }

    private FluentConfiguration flyway(String table, Level target) {
        return server.migrations(schema).table(table).target(target.migration()).installedBy(BUILD + target.build());
    }
}
