package dev.bourse.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Tuple;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The start waits for the database, and what was committed is there after a crash. */
@Timeout(180)
class DatabaseTest {
    private final Vertx vertx = Vertx.vertx();

    private static EmbeddedPostgres server;

    @BeforeAll
    static void start(@TempDir Path folder) {
        server = EmbeddedPostgres.at(folder, FreePorts.tcp()).start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void close() {
        join(open(server.url())
                .pool()
                .query("DROP SCHEMA IF EXISTS example CASCADE")
                .execute());
        join(vertx.close());
    }

    @Test
    void createsTheSchemaAndKeepsCommittedRowsAfterACrash() {
        Database database = open(server.url());
        join(database.migrate("example"));
        join(database.pool()
                .preparedQuery("INSERT INTO example.thing VALUES ($1, $2)")
                .execute(Tuple.of(7, "seven")));

        server.kill();
        server.start();

        Database again = open(server.url());
        join(again.migrate("example"));
        assertThat(join(again.pool()
                                .query("SELECT name FROM example.thing WHERE id = 7")
                                .execute())
                        .iterator()
                        .next()
                        .getString(0))
                .isEqualTo("seven");
    }

    @Test
    void saysWhyTheDatabaseRefuses() {
        join(open(server.url()).migrate("example"));
        Database stranger = open(server.url().replaceFirst(":[0-9a-f]{48}@", ":wrong@"));

        assertThatThrownBy(() -> join(stranger.migrate("example")))
                .hasMessageContaining("password authentication failed")
                .hasMessageNotContaining("wrong");
    }

    @Test
    void tablesOfANewerProgramAreNotTouched() {
        Database database = open(server.url());
        join(database.migrate("example"));
        join(database.pool()
                .query("INSERT INTO example.flyway_schema_history (installed_rank, version, description, type,"
                        + " script, installed_by, execution_time, success)"
                        + " VALUES (99, '7', 'newer', 'SQL', 'V7__newer.sql', 'bourse', 1, true)")
                .execute());

        assertThatThrownBy(() -> join(database.migrate("example")))
                .hasMessageContaining("has refused the tables of example")
                .hasMessageContaining("a newer program has changed them to version 7");
    }

    private Database open(String url) {
        Settings settings = Settings.of(Map.of("database.url", url));
        DatabaseOptions options = DatabaseOptions.from(settings);
        assertThat(settings.faults()).isEmpty();
        return Database.of(vertx, options);
    }

    private static <T> T join(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }
}
