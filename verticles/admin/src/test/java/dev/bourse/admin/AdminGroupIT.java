package dev.bourse.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.bourse.admin.store.database.DatabaseIdentity;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The admin group with PostgreSQL, and without an exchange or its journal. */
class AdminGroupIT {
    private static final String PASSWORD = "nine tulips in a row";
    private static final String REPLACE = "UPDATE gateway.market SET id = id + 1";
    private static final String ROLL_BACK = "ALTER TABLE gateway.audit DISABLE TRIGGER USER;"
            + " DELETE FROM gateway.audit WHERE number = (SELECT max(number) FROM gateway.audit)";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static EmbeddedPostgres postgres;
    private static DatabaseOptions database;

    @TempDir
    private Path folder;

    private final TestNode node = TestNode.alone();
    private AdminGroup admin = new AdminGroup();

    @BeforeAll
    static void startDatabase(@TempDir Path data) {
        postgres = EmbeddedPostgres.at(data, FreePorts.tcp()).start();
        database = new DatabaseOptions(postgres.url(), 1);
    }

    @AfterAll
    static void stopDatabase() {
        postgres.close();
    }

    @AfterEach
    void stop() throws SQLException {
        stopAdmin();
        node.close();
        execute("DROP SCHEMA gateway CASCADE");
    }

    @ParameterizedTest
    @ValueSource(strings = {REPLACE, ROLL_BACK, "DROP SCHEMA gateway CASCADE"})
    void aLostOrOlderDatabaseFailsStartupUntilItIsAccepted(String damage) throws SQLException {
        start("");
        logIn();
        stopAdmin();
        execute(damage);

        Throwable rejection = catchThrowable(() -> start(""));
        assertThat(rejection).hasMessageContaining("the user database");
        String code = String.valueOf(rejection.getMessage()).replaceFirst(".*--gateway.accept=", "");
        start(code);
        logIn();

        stopAdmin();
        execute(damage);
        assertThatThrownBy(() -> start(code)).hasMessageContaining("the user database");
    }

    @Test
    void aRestoredDatabaseIsAcceptedAndReusesNoAuditNumber() throws SQLException {
        start("");
        logIn();
        stopAdmin();
        execute(ROLL_BACK);
        DatabaseIdentity.markRestored(database);

        start("");
        JsonObject check = new JsonObject(send("GET", "audit/check", "", "Authorization", "Bearer " + logIn())
                .body());

        assertThat(check.getBoolean("intact")).isTrue();
        assertThat(check.getLong("last")).isGreaterThan(1_000_000_000_000L);
    }

    @Test
    void aDatabaseThatIsReplacedWhileRunningFailsTheLivenessCheck() throws SQLException {
        start("");
        execute(REPLACE);

        await().until(() -> node.telemetry().health().liveness().values().stream()
                .anyMatch(status -> !status.up() && status.reason().contains("replaced")));
    }

    @Test
    void aLocalServiceRejectsForwardedRequests() throws IOException {
        start("");

        assertThat(send("GET", "time", "", "Accept", "*/*").statusCode()).isEqualTo(200);
        for (String header : List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Real-IP", "Via")) {
            assertThat(send("GET", "time", "", header, "127.0.0.1").body()).contains("http.access");
        }
        URI url = URI.create(admin.local().origin().get().orElseThrow().text());
        try (Socket proxy = new Socket(InetAddress.getLoopbackAddress(), url.getPort())) {
            proxy.getOutputStream()
                    .write("GET /v1/time HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(proxy.getInputStream().readNBytes(12)).asString().endsWith("403");
        }
        for (AccessPolicy.Mode claimed : AccessPolicy.Mode.values()) {
            assertThat(send("GET", "time", "", "X-Forwarded-For", "192.0.2.1", AccessPolicy.HEADER, claimed.name())
                            .statusCode())
                    .isIn(401, 403);
        }
    }

    @Test
    void anOperatorCompletesARegistrationBecauseThereIsNoKyc() {
        start("");
        String[] json = {"Content-Type", "application/json"};
        String[] operator = {"Content-Type", "application/json", "Authorization", "Bearer " + logIn()};
        send("POST", "user", JsonObject.of("user", "ann", "password", PASSWORD).encode(), json);

        assertThat(send("GET", "users/ann", "", operator).body()).contains("selfRegistered");
        assertThat(send("PUT", "users/ann", "{\"enabled\":true}", operator).body())
                .contains("creationTime")
                .doesNotContain("selfRegistered");
    }

    private void start(String accepted) {
        stopAdmin();
        admin.deploy(
                        node.node(),
                        Settings.of(Map.of(
                                "trading.enabled",
                                "false",
                                "database.url",
                                database.url(),
                                "gateway.port",
                                "0",
                                "gateway.folder",
                                folder.resolve("admin").toString(),
                                "gateway.operator-password",
                                PASSWORD,
                                "gateway.password-memory",
                                "64",
                                "gateway.accept",
                                accepted)))
                .await();
    }

    private void stopAdmin() {
        admin.stop().await();
        admin = new AdminGroup();
    }

    private String logIn() {
        HttpResponse<String> session = send(
                "POST",
                "session",
                JsonObject.of("user", "operator", "password", PASSWORD).encode(),
                "Content-Type",
                "application/json");
        assertThat(session.statusCode()).isEqualTo(201);
        return new JsonObject(session.body()).getString("accessToken");
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers) {
        URI url = URI.create(admin.local().origin().get().orElseThrow() + "/v1/" + path);
        return HTTP.sendAsync(
                        HttpRequest.newBuilder(url)
                                .headers(headers)
                                .method(method, HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
