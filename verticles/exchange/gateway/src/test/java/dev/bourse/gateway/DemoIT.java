package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One call creates a trader with play money, only for clients on the exchange's own machine. */
class DemoIT {
    @Test
    @DisplayName("One call creates a verified trader with a session and 100,000 USD, who can get a name once")
    void aDemoAccountHasMoney(@TempDir Path folder) throws Exception {
        try (TestGateway gateway = TestGateway.start(folder, Map.of())) {
            gateway.openMarket(gateway.operator());
            JsonObject demo =
                    expect(201, gateway.call("POST", "/v1/demo", Map.of(), "")).json();
            JsonObject account = expect(200, gateway.call("GET", "/v1/account", demo.getString("accessToken"), null))
                    .json();
            assertThat(account.getString("verification")).isEqualTo("verified");
            assertThat(account.getJsonArray("balances").getJsonObject(0).getString("available"))
                    .isEqualTo("100000.000");
            assertThat(account.getJsonObject("margin").getString("creditLimit")).isEqualTo("200000.000");
            assertKeptWithAName(gateway, demo);
        }
    }

    private static void assertKeptWithAName(TestGateway gateway, JsonObject demo) {
        String token = demo.getString("accessToken");
        TestGateway.ApiKey key = gateway.key(token);
        assertThat(gateway.call("PUT", "/v1/demo", token, credentials("operator"))
                        .code())
                .isEqualTo("user-exists");

        expect(200, gateway.call("PUT", "/v1/demo", token, credentials("dora")));

        JsonObject again = expect(201, gateway.call("POST", "/v1/session", (String) null, credentials("dora")))
                .json();
        assertThat(again.getString("user")).isEqualTo(demo.getString("user"));
        assertThat(again.getString("signInName")).isEqualTo("dora");
        expect(200, gateway.signed(key, "GET", "/v1/account", null));
        assertThat(gateway.call("PUT", "/v1/demo", token, credentials("twice")).code())
                .isEqualTo("conflict");
        assertThat(gateway.call("POST", "/v1/user", (String) null, credentials("dora"))
                        .code())
                .isEqualTo("user-exists");
        expect(201, gateway.call("POST", "/v1/user", (String) null, credentials("demo-fake")));
        String registered = gateway.logIn("demo-fake", TestGateway.PASSWORD);
        assertThat(gateway.call("PUT", "/v1/demo", registered, credentials("real"))
                        .code())
                .isEqualTo("conflict");
    }

    @Test
    void theCookieOfADemoOutlastsTheBrowserAndTheGateway(@TempDir Path folder) throws Exception {
        String cookie;
        try (TestGateway gateway = TestGateway.start(folder, Map.of())) {
            gateway.openMarket(gateway.operator());
            cookie = expect(201, demo(gateway, Map.of("Bourse-Page", "http://localhost")))
                    .headers()
                    .getOrDefault("set-cookie", "");
            assertThat(cookie).contains("Max-Age=31536000");
        }
        try (TestGateway gateway = TestGateway.start(folder, Map.of())) {
            Map<String, String> page =
                    Map.of("Bourse-Page", "http://localhost", "Cookie", cookie.substring(0, cookie.indexOf(';')));
            Answer resumed = expect(200, gateway.call("PUT", "/v1/session", page, "{}"));
            expect(200, gateway.call("GET", "/v1/keys", resumed.json().getString("accessToken"), null));
        }
    }

    private static JsonObject credentials(String name) {
        return JsonObject.of("user", name, "password", TestGateway.PASSWORD);
    }

    @Test
    @DisplayName("The call is rejected in a real market, from other machines, and after ten accounts at once")
    void demoAccountsAreLimited(@TempDir Path folder, @TempDir Path other) throws Exception {
        try (TestGateway closed = TestGateway.start(folder, Map.of("market.simulated", "false"))) {
            assertThat(demo(closed, Map.of()).code()).isEqualTo("demo-closed");
        }
        try (TestGateway gateway = TestGateway.start(other, Map.of())) {
            assertThat(demo(gateway, Map.of("X-Forwarded-For", "203.0.113.7"))
                            .json()
                            .getMap())
                    .containsEntry("code", "demo-closed")
                    .containsEntry(
                            "detail", "Demo accounts are only available to clients on the same machine as the server");
            Answer last = demo(gateway, Map.of());
            for (int more = 0; more < 10; more++) {
                last = demo(gateway, Map.of());
            }
            assertThat(last.status()).isEqualTo(429);
            assertThat(last.headers()).containsEntry("ratelimit-remaining", "0").doesNotContainKey("ratelimit-limit");
        }
    }

    private static Answer demo(TestGateway gateway, Map<String, String> headers) {
        return gateway.call("POST", "/v1/demo", headers, "");
    }
}
