package dev.bourse.gateway;

import dev.bourse.admin.store.database.AdminDatabase;
import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL server for all tests of this JVM. Each gateway's folder has a database of its own. */
public final class TestDatabase {
    private static final Map<Path, String> URLS = new HashMap<>();
    private static @Nullable EmbeddedPostgres template;
    private static int copies;

    private TestDatabase() {}

    /** The URL of the database that belongs to a folder. It has the gateway's tables. */
    public static synchronized String of(Path folder) {
        return URLS.computeIfAbsent(folder.toAbsolutePath(), added -> create("gateway_" + URLS.size()));
    }

    /** Gives another folder the same database, for a second gateway. */
    static synchronized void share(Path folder, Path other) {
        URLS.put(other.toAbsolutePath(), of(folder));
    }

    /** The URL of a copy of a database that nobody is using. */
    static synchronized String copy(String url) throws SQLException {
        String name = "copy_" + ++copies;
        String other = Objects.requireNonNull(template).url().replaceFirst("/bourse$", "/postgres");
        int slash = url.lastIndexOf('/') + 1;
        run(other, "CREATE DATABASE " + name + " TEMPLATE " + url.substring(slash));
        return url.substring(0, slash) + name;
    }

    /** Runs statements as the owner of all tables. */
    public static void run(String url, String... statements) throws SQLException {
        try (Connection connection = connect(url);
                Statement statement = connection.createStatement()) {
            for (String sql : List.of(statements)) {
                statement.execute(sql);
            }
        }
    }

    /** The first column of all rows. */
    public static List<String> texts(String url, String query) {
        List<String> texts = new ArrayList<>();
        try (Connection connection = connect(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
        return texts;
    }

    private static Connection connect(String url) throws SQLException {
        String address = url.substring(url.lastIndexOf('@') + 1);
        String[] login =
                url.substring("postgresql://".length(), url.lastIndexOf('@')).split(":");
        return DriverManager.getConnection("jdbc:postgresql://" + address, login[0], login[1]);
    }

    private static String create(String name) {
        try {
            if (template == null) {
                template = start();
            }
            String url = template.url("gateway");
            String other = template.url().replaceFirst("/bourse$", "/postgres");
            run(other, "CREATE DATABASE " + name + " TEMPLATE bourse");
            return url.replaceFirst("/bourse$", "/" + name);
        } catch (SQLException | IOException | TimeoutException failed) {
            throw new IllegalStateException("cannot create a database", failed);
        }
    }

    private static EmbeddedPostgres start() throws IOException, TimeoutException {
        Path folder = Files.createTempDirectory("bourse-postgres");
        EmbeddedPostgres server = EmbeddedPostgres.at(folder, FreePorts.tcp()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.close();
            delete(folder);
        }));
        Vertx vertx = Vertx.vertx();
        Database.of(vertx, new DatabaseOptions(server.url("gateway"), 1))
                .migrate(AdminDatabase.SCHEMA)
                .await(60, TimeUnit.SECONDS);
        vertx.close().await(60, TimeUnit.SECONDS);
        return server;
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
