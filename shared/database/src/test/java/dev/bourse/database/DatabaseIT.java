package dev.bourse.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.CheckedText;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.sqlclient.Tuple;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The start waits for the database, and what was committed is there after a crash. */
@Timeout(180)
@ExtendWith(VertxExtension.class)
class DatabaseIT {
    private Vertx vertx;

    private static EmbeddedPostgres server;

    @BeforeAll
    static void start(@TempDir Path folder) {
        server = EmbeddedPostgres.at(folder, FreePorts.tcp()).start();
    }

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void close() {
        open(server.url())
                .pool()
                .query("DROP SCHEMA IF EXISTS example CASCADE")
                .execute()
                .await();
    }

    @Test
    void createsTheSchemaAndKeepsCommittedRowsAfterACrash() {
        Database database = open(server.url());
        database.migrate("example").await();
        database.pool()
                .preparedQuery("INSERT INTO example.thing VALUES ($1, $2)")
                .execute(Tuple.of(7, "seven"))
                .await();

        server.kill();
        server.start();

        Database again = open(server.url());
        again.migrate("example").await();
        assertThat(again.pool()
                        .query("SELECT name FROM example.thing WHERE id = 7")
                        .execute()
                        .await()
                        .iterator()
                        .next()
                        .getString(0))
                .isEqualTo("seven");
    }

    @Test
    void saysWhyTheDatabaseRefuses() {
        open(server.url()).migrate("example").await();
        Database stranger = open(server.url().replaceFirst(":[0-9a-f]{48}@", ":wrong@"));

        assertThatThrownBy(() -> stranger.migrate("example").await())
                .hasMessageContaining("password authentication failed")
                .hasMessageNotContaining("wrong");
    }

    @Test
    void itRunsWithWhatTheNextReleaseHasAddedAndLeavesTheRestoreToThatRelease(@TempDir Path folder) throws Exception {
        Database database = open(server.url());
        database.migrate("example").await();
        addAColumnAs(database, DataVersion.NEWEST + 1);

        database.migrate("example").await();

        SchemaDump dump = SchemaDump.write(database.options(), "example", folder);
        dump.check();
        assertThat(dump.needsNewerRelease()).isTrue();
    }

    @Test
    void itRefusesTheTablesOfTheReleaseAfterTheNext() {
        Database database = open(server.url());
        database.migrate("example").await();
        addAColumnAs(database, DataVersion.NEWEST + 2);

        assertThatThrownBy(() -> database.migrate("example").await())
                .hasMessageContaining("rejected the migration of schema example")
                .hasMessageContaining("a release with data version " + (DataVersion.NEWEST + 2) + " has migrated it");
    }

    /** That release did not record its build. */
    @Test
    void aDumpOfRelease020IsRejected(@TempDir Path folder) throws Exception {
        List<String> lines = List.of("name example", "version 1");
        Files.writeString(folder.resolve("schema"), CheckedText.of("bourse-schema", lines));

        assertThatThrownBy(() -> SchemaDump.read(folder).needsNewerRelease())
                .hasMessageEndingWith(DataVersion.HOW_TO_UPGRADE);
    }

    /** Applies a second migration as a build of that version would. */
    private static void addAColumnAs(Database database, int version) {
        database.options()
                .migrations("example")
                .locations("classpath:database/example", "classpath:database/next")
                .table(Migrations.TABLE)
                .installedBy("version " + version)
                .load()
                .migrate();
    }

    @Test
    void aDumpBringsBackEachValueAndTheTablesThatNoMigrationHas(@TempDir Path folder) throws Exception {
        Database database = open(server.url());
        database.migrate("example").await();
        database.pool().query("""
            INSERT INTO example.thing VALUES (1, E'tab\\t line\\n \\\\N ä'), (2, '');
            CREATE TABLE example."Own" AS SELECT '\\x00ff'::bytea AS bytes, NULL::numeric AS missing\
            """).execute().await();
        String all = "SELECT json_agg(t ORDER BY id)::text FROM (SELECT * FROM example.thing, example.\"Own\") t";
        String before =
                database.pool().query(all).execute().await().iterator().next().getString(0);

        SchemaDump dump = SchemaDump.write(database.options(), "example", folder);
        database.pool().query("DROP SCHEMA example CASCADE").execute().await();
        dump.check();
        dump.load(database.options());

        assertThat(database.pool()
                        .query(all)
                        .execute()
                        .await()
                        .iterator()
                        .next()
                        .getString(0))
                .isEqualTo(before);
        assertThat(dump.rows()).isEqualTo(3);
        assertThat(dump.needsNewerRelease()).isFalse();
        database.migrate("example").await();
    }

    private Database open(String url) {
        Settings settings = Settings.of(Map.of("database.url", url));
        DatabaseOptions options = DatabaseOptions.from(settings, "example");
        assertThat(settings.faults()).isEmpty();
        return Database.of(vertx, options);
    }
}
