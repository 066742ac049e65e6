package dev.bourse.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.OpenApiLibrary;
import dev.bourse.platform.http.TestSessions;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.reporting.rest.ReportingApi;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Live reports by REST, from a process that cannot reach PostgreSQL")
@ExtendWith(VertxExtension.class)
class LiveReportsIT {
    private static final TestSessions SESSIONS = TestSessions.standingStill();
    private static final List<byte[]> OUTPUTS = new ArrayList<>();
    private static final AtomicInteger FAILURES = new AtomicInteger(2);
    private static Vertx vertx;
    private static HttpClientAgent http;
    private static final ReportingGroup GROUP =
            new ReportingGroup(settings -> Recorded::new, Optional.of(SESSIONS.local(Optional::empty)));
    private static final TestNode NODE = TestNode.alone();

    @TempDir
    private static Path folder = Path.of("");

    private record Answer(int status, String type, Buffer body) {
        JsonObject json() {
            return new JsonObject(body);
        }
    }

    /** Recorded outputs over a connection that fails twice. */
    private static final class Recorded implements FollowedOutputs {
        private long next;

        Recorded(long from) {
            next = from;
        }

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            int left = 100;
            while (left > 0 && next <= OUTPUTS.size()) {
                byte[] output = OUTPUTS.get((int) next - 1);
                consumer.onOutput(next++, new UnsafeBuffer(output), 0, output.length);
                left--;
            }
            if (left == 0 && FAILURES.getAndDecrement() > 0) {
                throw new IllegalStateException("connection lost");
            }
            return 100 - left;
        }

        @Override
        public long time() {
            return NODE.node().clock().millis() * 1_000;
        }

        @Override
        public String state() {
            return "reading a recorded session";
        }

        @Override
        public void close() {}
    }

    @BeforeAll
    static void start(Vertx started) throws Exception {
        vertx = started;
        http = vertx.createHttpClient();
        ExchangeCore core = new ExchangeCore(64);
        SimulatedSession session = new SimulatedSession(new SimulatedSession.Settings(5, 3, 40, 100, false));
        for (int left = 2_000; left > 0; left -= session.isSettingUp() ? 0 : 1) {
            int length = session.next();
            core.apply(session.buffer(), 0, length, core.commandNumber() * 1_000, (buffer, offset, size) -> {
                session.onOutput(buffer, offset, size);
                byte[] copy = new byte[size];
                buffer.getBytes(offset, copy);
                OUTPUTS.add(copy);
            });
        }
        Settings settings = Settings.of(Map.of(
                "reporting.port",
                "0",
                "reporting.snapshot-folder",
                folder.toString(),
                "database.url",
                "postgresql://nobody:secret@127.0.0.1:1/away"));
        GROUP.check(settings);
        assertThat(settings.faults()).isEmpty();
        GROUP.deploy(SESSIONS.withClock(NODE.node()), settings).mapEmpty().await();
        await().until(
                        () -> get("/v1/reports/live/turnover", token(Role.AUDITOR))
                                .json()
                                .getLong("sequence"),
                        equalTo((long) OUTPUTS.size()));
    }

    @AfterAll
    static void stop() {
        GROUP.stop().mapEmpty().await();
        NODE.close();
    }

    private static String token(Role role) {
        return "Bearer " + SESSIONS.token(role, "session");
    }

    private static Answer get(String path, String authorization) {
        return get(GROUP, path, authorization);
    }

    private static Answer get(ReportingGroup group, String path, String authorization) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setHost("127.0.0.1")
                .setPort(group.port())
                .setURI(path);
        if (!authorization.isEmpty()) {
            options.putHeader("Authorization", authorization);
        }
        // Runs on a context of the client, so that no part of a response arrives before its handler is set.
        Promise<Answer> answered = Promise.promise();
        vertx.runOnContext(run -> http.request(options)
                .compose(request -> request.send())
                .compose(response -> response.body()
                        .map(body -> new Answer(
                                response.statusCode(), String.valueOf(response.getHeader("Content-Type")), body)))
                .onComplete(answered));
        return answered.future().await();
    }

    private static JsonObject valid(String operation, Answer answer) {
        assertThat(answer.status).as(answer.body.toString()).isEqualTo(200);
        OpenApiLibrary.check(vertx, ReportingApi.GROUP, operation, answer.body).await();
        return answer.json();
    }

    @Test
    @DisplayName("the top 20 accounts by risk and the turnover by instrument are valid by the contract")
    void answers() {
        JsonObject top = valid("accountsByRisk", get("/v1/reports/live/accounts", token(Role.OPERATOR)));
        assertThat(top.getString("asset")).isEqualTo("USD");
        assertThat(top.getJsonArray("accounts")).hasSize(20);
        assertThat(top.getJsonArray("accounts").stream()
                        .map(row -> Double.parseDouble(((JsonObject) row).getString("risk"))))
                .isSortedAccordingTo((one, other) -> Double.compare(other, one));
        JsonObject turnover =
                valid("turnover", get("/v1/reports/live/turnover?period=all&limit=2", token(Role.AUDITOR)));
        assertThat(turnover.getJsonArray("instruments")).hasSize(2);
        assertThat(turnover.getJsonArray("instruments").getJsonObject(0).getString("symbol"))
                .matches("S[123]/USD");
    }

    @ParameterizedTest
    @CsvSource({
        "accounts, , 401, not-authenticated",
        "turnover, , 401, not-authenticated",
        "accounts, TRADER, 403, not-allowed",
        "turnover, TRADER, 403, not-allowed",
        "nothing, , 404, unknown-path",
        "nothing, OPERATOR, 404, unknown-path",
        "accounts?limit=0, OPERATOR, 400, invalid-parameter",
        "accounts?colour=red, OPERATOR, 400, unknown-parameter",
        "accounts?asset=NONE, AUDITOR, 404, unknown-asset",
        "turnover?period=year, AUDITOR, 400, invalid-parameter",
    })
    @DisplayName("requests without access and invalid requests get a problem document")
    void problems(String call, @Nullable String role, int status, String code) {
        Answer answer = get("/v1/reports/live/" + call, role == null ? "" : token(Role.valueOf(role)));

        assertThat(answer.type).isEqualTo("application/problem+json");
        assertThat(answer.status).isEqualTo(status);
        assertThat(answer.json().getString("code")).isEqualTo(code);
    }

    @Test
    @DisplayName("the process is ready, although its stored reports are not available")
    void withoutTheDatabase() {
        await().until(() ->
                NODE.telemetry().health().readiness().values().stream().allMatch(Health.Status::up));

        assertThat(NODE.telemetry().health().readiness()).containsKeys("reporting", ReportingGroup.LIVE);
        assertThat(get("/v1/reports/trades", token(Role.AUDITOR)).json().getString("code"))
                .isEqualTo("unavailable");
    }

    @Test
    @DisplayName("a restored exchange needs no database.url, and says that it has the live reports only")
    void liveOnly() {
        ReportingGroup restored = ReportingGroup.liveOnly(Recorded::new, SESSIONS);
        Settings settings = Settings.of(Map.of("reporting.port", "0", "reporting.snapshot-interval", "0s"));
        restored.check(settings);
        assertThat(settings.faults()).isEmpty();
        restored.deploy(SESSIONS.withClock(NODE.node()), settings).await();
        try {
            String auditor = token(Role.AUDITOR);
            await().until(
                            () -> get(restored, "/v1/reports/live/turnover", auditor)
                                    .json()
                                    .getLong("sequence"),
                            equalTo((long) OUTPUTS.size()));
            assertThat(get(restored, "/v1/reports/trades", auditor).json().getString("code"))
                    .isEqualTo("not-configured");
            await().until(() ->
                    NODE.telemetry().health().readiness().values().stream().allMatch(Health.Status::up));
        } finally {
            restored.stop().await();
        }
    }

    @Test
    @DisplayName("forged, expired and malformed tokens are rejected")
    void tokens() {
        String good = token(Role.OPERATOR);
        List<String> bad = List.of(
                "Bearer " + SESSIONS.expired(Role.OPERATOR),
                "Bearer " + SESSIONS.forged(Role.OPERATOR),
                good.substring(0, good.length() - 2),
                good.replace("Bearer", "Basic"),
                "Bearer " + good.split("\\.")[1],
                "Bearer ");
        assertThat(get("/v1/reports/live/accounts", good).status).isEqualTo(200);
        for (String token : bad) {
            assertThat(get("/v1/reports/live/accounts", token).status).as(token).isEqualTo(401);
        }
    }

    @Test
    @DisplayName("the token of a session that ended at the gateway is rejected")
    void endedSession() {
        String token = "Bearer " + SESSIONS.token(Role.OPERATOR, "ends");
        assertThat(get("/v1/reports/live/accounts", token).status).isEqualTo(200);

        SESSIONS.end("ends");

        await().until(() -> get("/v1/reports/live/accounts", token).status, equalTo(401));
        assertThat(get("/v1/reports/live/accounts", token(Role.OPERATOR)).status)
                .isEqualTo(200);
    }
}
