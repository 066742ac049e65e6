package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.PASSWORD;
import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.TestGateway.ApiKey;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gateway while PostgreSQL is killed, and afterwards. */
class DatabaseOutageIT {
    private static final JsonObject DISABLED = new JsonObject().put("enabled", false);
    private static final String SPENT =
            "SELECT json_array_length(content -> 'secondFactor' -> 'spent') FROM gateway.users WHERE name = 'night'";

    @TempDir
    Path folder;

    @Test
    void usersTradeAndSignInWithoutTheDatabaseAndChangesAreRefused() throws Exception {
        try (EmbeddedPostgres server = EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp())
                        .start();
                TestGateway gateway =
                        TestGateway.start(folder.resolve("gateway"), Map.of("database.url", server.url()))) {
            String operator = gateway.operator();
            String auditor = gateway.user(operator, "auditor", "auditor");
            gateway.openMarket(operator);
            String ann = gateway.user(operator, "ann", "trader");
            int account = gateway.openAccount(operator, ann);
            ApiKey key = gateway.key(ann);
            JsonObject session = expect(201, logIn(gateway, "ann")).json();
            Authenticator app = new Authenticator(gateway, gateway.user(operator, "night", "operator"), PASSWORD);

            server.kill();

            String night = signInWithEachCodeOnce(gateway, app);
            expect(201, gateway.call("POST", "/v1/order", ann, order("buy", "1.00", "1")));
            expect(201, gateway.signed(key, "POST", "/v1/order", order("buy", "1.00", "1")));
            String during = expect(201, logIn(gateway, "ann")).json().getString("accessToken");
            JsonObject refresh = new JsonObject().put("refreshToken", session.getString("refreshToken"));
            expect(200, gateway.call("PUT", "/v1/session", (String) null, refresh));
            assertThat(gateway.call("PUT", "/v1/session", (String) null, refresh)
                            .code())
                    .isEqualTo("invalid-refresh-token");
            assertRefused(gateway.call("POST", "/v1/keys", ann, new JsonObject()));
            assertRefused(gateway.call("PUT", "/v1/users/ann", operator, DISABLED));
            JsonObject newcomer = new JsonObject().put("user", "newcomer").put("password", PASSWORD);
            assertRefused(gateway.call("POST", "/v1/user", (String) null, newcomer));
            JsonObject read = JsonObject.of("call", "turnover", "parameters", new JsonObject());
            assertRefused(gateway.call("POST", "/v1/audit/reads", ann, read));
            expect(200, gateway.call("POST", "/v1/audit/reads", auditor, read));
            String killSwitch = "/v1/accounts/" + account + "/killSwitch";
            expect(200, gateway.call("PUT", killSwitch, operator, new JsonObject().put("engaged", true)));
            expect(200, gateway.call("PUT", "/v1/market", night, new JsonObject().put("halted", true)));

            server.start();

            await().until(() -> gateway.call("GET", "/v1/audit", auditor, null).status(), equalTo(200));
            JsonObject check = expect(200, gateway.call("GET", "/v1/audit/check", auditor, null))
                    .json();
            assertThat(check.getBoolean("intact")).as(check.encode()).isTrue();
            assertThat(entries(gateway, auditor, "logIn", "ann")).isEqualTo(3);
            assertThat(entries(gateway, auditor, "killSwitch", "operator")).isEqualTo(1);
            assertCodesStayUsed(gateway, app, server.url());
            assertThat(entries(gateway, auditor, "turnover", "auditor")).isEqualTo(1);
            expect(200, gateway.call("GET", "/v1/keys", during, null));
            expect(201, gateway.call("POST", "/v1/user", (String) null, newcomer));
            expect(200, gateway.call("PUT", "/v1/users/ann", operator, DISABLED));
            assertThat(logIn(gateway, "ann").code()).isEqualTo("user-disabled");
        }
    }

    @Test
    void signInsWithoutTheDatabaseAreAuditedOnceAlthoughTheGatewayStopsBeforeItReturns() throws Exception {
        try (EmbeddedPostgres server =
                EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp()).start()) {
            Map<String, String> settings = Map.of("database.url", server.url());
            try (TestGateway gateway = TestGateway.start(folder.resolve("gateway"), settings)) {
                gateway.user(gateway.operator(), "auditor", "auditor");
                gateway.user(gateway.operator(), "ann", "trader");
                server.kill();
                expect(201, logIn(gateway, "ann"));
            }
            server.start();

            for (int start = 0; start < 2; start++) {
                try (TestGateway gateway = TestGateway.start(folder.resolve("gateway"), settings)) {
                    String auditor =
                            expect(201, logIn(gateway, "auditor")).json().getString("accessToken");
                    assertThat(entries(gateway, auditor, "logIn", "ann")).isEqualTo(2);
                    assertThat(expect(200, gateway.call("GET", "/v1/audit/check", auditor, null))
                                    .json()
                                    .getBoolean("intact"))
                            .isTrue();
                }
            }
        }
    }

    private static String signInWithEachCodeOnce(TestGateway gateway, Authenticator app) {
        String code = app.next();
        String recoveryCode = app.recoveryCode();
        expect(201, SecondFactorIT.signIn(gateway, "night", recoveryCode));
        Answer session = expect(201, SecondFactorIT.signIn(gateway, "night", code));
        for (String refused : List.of(code, recoveryCode, app.wrong())) {
            assertThat(SecondFactorIT.signIn(gateway, "night", refused).code()).isEqualTo("wrong-code");
        }
        return session.json().getString("accessToken");
    }

    private static void assertCodesStayUsed(TestGateway gateway, Authenticator app, String url) {
        await().until(() -> TestDatabase.texts(url, SPENT), equalTo(List.of("1")));
        assertThat(SecondFactorIT.signIn(gateway, "night", app.code(app.secret, 0))
                        .code())
                .isEqualTo("wrong-code");
    }

    private static void assertRefused(Answer answer) {
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(503);
        assertThat(answer.code()).isIn("database-unavailable", "audit-unavailable");
        assertThat(answer.headers()).containsKey("retry-after");
    }

    private static int entries(TestGateway gateway, String auditor, String call, String user) {
        return expect(200, gateway.call("GET", "/v1/audit?call=" + call + "&user=" + user, auditor, null))
                .json()
                .getJsonArray("entries")
                .size();
    }

    private static Answer logIn(TestGateway gateway, String user) {
        JsonObject body = new JsonObject().put("user", user).put("password", PASSWORD);
        return gateway.call("POST", "/v1/session", (String) null, body);
    }
}
