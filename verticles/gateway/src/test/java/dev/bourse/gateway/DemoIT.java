package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.platform.config.Settings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One call creates a trader with play money, only for clients on the exchange's own machine. */
class DemoIT {
    @Test
    @DisplayName("One call creates a verified trader with a session and 100,000 USD")
    void aDemoAccountHasMoney(@TempDir Path folder) throws Exception {
        try (TestGateway gateway = TestGateway.start(folder, Map.of("gateway.demo", "true"))) {
            gateway.openMarket(gateway.operator());
            JsonObject demo =
                    expect(201, gateway.call("POST", "/v1/demo", Map.of(), "")).json();
            JsonObject account = expect(200, gateway.call("GET", "/v1/account", demo.getString("accessToken"), null))
                    .json();
            assertThat(account.getString("verification")).isEqualTo("verified");
            assertThat(account.getJsonArray("balances").getJsonObject(0).getString("available"))
                    .isEqualTo("100000.000");
        }
    }

    @Test
    @DisplayName("The call is rejected if it is disabled, from other machines, and after ten accounts at once")
    void demoAccountsAreLimited(@TempDir Path folder, @TempDir Path other) throws Exception {
        try (TestGateway closed = TestGateway.start(folder, Map.of())) {
            assertThat(demo(closed, Map.of()).code()).isEqualTo("demo-closed");
        }
        try (TestGateway gateway = TestGateway.start(other, Map.of("gateway.demo", "true"))) {
            assertThat(demo(gateway, Map.of("X-Forwarded-For", "203.0.113.7")).code())
                    .isEqualTo("demo-closed");
            Answer last = demo(gateway, Map.of());
            for (int more = 0; more < 10; more++) {
                last = demo(gateway, Map.of());
            }
            assertThat(last.status()).isEqualTo(429);
            assertThat(last.headers()).containsEntry("ratelimit-remaining", "0").doesNotContainKey("ratelimit-limit");
        }
    }

    @Test
    @DisplayName("A gateway that other machines can reach does not start with demo accounts")
    void demoAccountsNeedLoopback() {
        Map<String, String> values = new HashMap<>(Map.of(
                "gateway.host",
                "0.0.0.0",
                "gateway.plain",
                "true",
                "database.url",
                "postgresql://bourse:secret@127.0.0.1:5432/bourse"));
        assertThat(faults(values)).isEmpty();
        values.put("gateway.demo", "true");
        assertThat(faults(values)).contains("gateway.demo: 'true' is allowed only if gateway.host is loopback");
    }

    private static Answer demo(TestGateway gateway, Map<String, String> headers) {
        return gateway.call("POST", "/v1/demo", headers, "");
    }

    private static String faults(Map<String, String> values) {
        Settings settings = Settings.of(values);
        new GatewayGroup().check(settings);
        return String.join("\n", settings.faults());
    }
}
