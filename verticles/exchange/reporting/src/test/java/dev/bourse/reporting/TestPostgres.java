package dev.bourse.reporting;

import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.agrona.IoUtil;

/** A PostgreSQL server for all tests of this JVM, because a new database costs far less than a new server. */
final class TestPostgres {
    /** A test that kills it starts it again. */
    static final EmbeddedPostgres SERVER = start();

    private static int databases;

    private TestPostgres() {}

    /** The URL of a new database without tables, with the login of reporting. */
    static synchronized String create() {
        String name = "reporting_" + ++databases;
        DatabaseOptions other = new DatabaseOptions(SERVER.url().replaceFirst("bourse$", "postgres"), 1);
        try (Connection connection = other.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name + " TEMPLATE bourse");
        } catch (SQLException failed) {
            throw new IllegalStateException("cannot create a database", failed);
        }
        return SERVER.url("reporting").replaceFirst("bourse$", name);
    }

    private static EmbeddedPostgres start() {
        try {
            Path folder = Files.createTempDirectory("bourse-postgres");
            EmbeddedPostgres server =
                    EmbeddedPostgres.at(folder, FreePorts.tcp()).start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                server.close();
                IoUtil.delete(folder.toFile(), true);
            }));
            return server;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
