package dev.bourse.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.process.FreePorts;
import dev.bourse.programs.Installer;
import dev.bourse.servers.EmbeddedPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a broken group, or a broken PostgreSQL, can reach. The data is below a folder that only this user can enter. */
class DatabaseRolesIT {
    private static final String NO_PRIVILEGE = "42501";

    private static Path folder;
    private static EmbeddedPostgres server;

    @BeforeAll
    static void start(@TempDir Path closed) throws IOException, SQLException {
        Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
        folder = closed.resolve("my exchange/postgres");
        server = EmbeddedPostgres.at(folder, FreePorts.tcp()).start();
        run(server.url("gateway"), "CREATE TABLE gateway.users (role text)");
        run(server.url("web"), "CREATE TABLE web.texts (id text)");
        run(server.url("reporting"), "CREATE TABLE reporting.orders (id text)");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM gateway.users",
                "UPDATE gateway.users SET role = 'operator'",
                "INSERT INTO gateway.users VALUES ('operator')",
                "CREATE TABLE gateway.own ()",
                "DROP SCHEMA gateway CASCADE",
                "SELECT * FROM web.texts",
                "CREATE TABLE public.own ()",
                "CREATE SCHEMA own",
                "CREATE DATABASE own",
                "CREATE ROLE own",
                "SET ROLE bourse_gateway",
                "GRANT bourse_gateway TO bourse_reporting",
                "ALTER ROLE bourse_gateway PASSWORD 'known'",
                "ALTER ROLE bourse_reporting CONNECTION LIMIT -1",
                "SELECT rolpassword FROM pg_authid",
                "COPY reporting.orders TO '/dev/null'",
                "COPY reporting.orders TO PROGRAM 'true'",
                "COPY reporting.orders FROM '/etc/passwd'",
                "SELECT pg_read_file('postgresql.conf')",
                "SELECT lo_import('/etc/passwd')",
                "ALTER SYSTEM SET fsync = off"
            })
    void reportingCanUseItsOwnSchemaOnly(String statement) {
        assertDenied(server.url("reporting"), statement);
    }

    @Test
    void theOtherGroupsAreConfinedToo() {
        assertDenied(server.url("web"), "SELECT * FROM gateway.users");
        assertDenied(server.url("gateway"), "SELECT * FROM reporting.orders");
        assertDenied(server.url("gateway"), "COPY gateway.users TO PROGRAM 'true'");
    }

    @Test
    void theAdministratorOfAHostedServerCanCreateTheRolesTwice() throws IOException, SQLException {
        String script;
        try (InputStream text = Objects.requireNonNull(EmbeddedPostgres.class.getResourceAsStream("roles.sql"))) {
            // Roles belong to the whole server, which has those of Bourse already.
            script = new String(text.readAllBytes(), StandardCharsets.UTF_8).replace("'bourse_'", "'hosted_'");
        }
        run(server.url(), "CREATE ROLE owner LOGIN CREATEROLE PASSWORD 'owner'");
        run(server.url(), "CREATE DATABASE hosted OWNER owner");
        String hosted = "@127.0.0.1:" + URI.create(server.url()).getPort() + "/hosted";

        run("postgresql://owner:owner" + hosted, script + script + "ALTER ROLE hosted_reporting PASSWORD 'own'");

        run("postgresql://hosted_reporting:own" + hosted, "CREATE TABLE reporting.orders ()");
        assertDenied("postgresql://hosted_reporting:own" + hosted, "CREATE TABLE gateway.users ()");
    }

    @Test
    void aServerThatRootHasStartedHasNoCapabilityAndCannotWriteRootsFiles(@TempDir Path other) throws IOException {
        assumeTrue(Installer.isRoot(), "this user is not root, and so has no capability to pass on");
        Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path file = Files.writeString(other.resolve("file"), "of root");

        assertDenied(server.url(), "COPY (SELECT 1) TO '" + file + "'");
        assertDenied(server.url(), "SELECT pg_read_file('" + folder.resolve("password") + "')");

        assertThat(file).hasContent("of root");
        assertThat(Files.readAllLines(Path.of("/proc/" + server.pid() + "/status")))
                .contains("Uid:\t65534\t65534\t65534\t65534", "NoNewPrivs:\t1")
                .filteredOn(line -> line.matches("Cap(Inh|Prm|Eff|Amb):\t0+"))
                .hasSize(4);
    }

    private static void assertDenied(String url, String statement) {
        assertThatThrownBy(() -> run(url, statement))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        denied -> assertThat(denied.getSQLState())
                                .as(denied.getMessage())
                                .isEqualTo(NO_PRIVILEGE));
    }

    private static void run(String url, String sql) throws SQLException {
        String[] login = URI.create(url).getUserInfo().split(":", 2);
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + new DatabaseOptions(url, 1).address(), login[0], login[1]);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
