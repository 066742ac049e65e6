package dev.bourse.sandbox.front;

import static dev.bourse.sandbox.front.FaultedProgram.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the page learns about a program. The two traders trade with each other, in an empty market. */
class ProgramCallsIT {
    private static Vertx vertx;
    private static Sandbox sandbox;
    private static FaultedJsonProgram http;

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
        SandboxScenario scenario = SandboxScenario.parse("test", """
                instruments: [{symbol: ETHUSDT, price: 3000}, {symbol: ACME, price: 100, takerFeeBps: 0}]
                traders: [{name: alice, key: key-of-alice}, {name: bob}]
                """);
        sandbox = await(Sandbox.start(SandboxOptions.DEFAULTS
                .withPaused(true)
                .withSeed(1)
                .withScenario(scenario)
                .withEmptyMarket()));
        http = new FaultedJsonProgram.OfBourse(vertx, sandbox, sandbox.traders().getFirst(), true);
    }

    @AfterAll
    static void stop() {
        await(vertx.close());
        await(sandbox.stop());
    }

    @BeforeEach
    void reset() {
        await(sandbox.reset());
    }

    @Test
    void theProfitIsThatOfOwnTradesAfterFeesAndComesBackWithASave() {
        trade("ETHUSDT", "web_1", "1", "3000");
        assertThat(profit()).isEmpty();

        trade("ETHUSDT", "own", "1", "3000");
        assertThat(profit()).isEqualTo(Map.of("USDT", "-3.00000000"));

        trade("ETHUSDT", "web_2", "0.1", "3100");
        await(sandbox.market().setBalance(1, "ETH", BigDecimal.TEN));
        await(sandbox.save("up").compose(_ -> sandbox.restore("up")));
        assertThat(profit()).isEqualTo(Map.of("USDT", "96.90000000"));

        await(sandbox.reset());
        assertThat(profit()).isEmpty();
    }

    @Test
    void aSplitChangesNoProfit() {
        trade("ACME", "own", "10", "100");
        trade("ACME", "web_1", "1", "110");

        JsonObject split = JsonObject.of("symbol", "ACME", "type", "split", "newShares", 2, "oldShares", 1);
        assertThat(post(
                        "operator",
                        "/v1/corporateActions",
                        split.put("now", true).encode()))
                .contains("applied");

        assertThat(profit()).isEqualTo(Map.of("USD", "100.00"));
        trade("ACME", "later", "1", "56");
        assertThat(profit()).isEqualTo(Map.of("USD", "120.00"));
    }

    @Test
    void credentialsInTheWrongFieldAreMasked() {
        SandboxTrader alice = sandbox.traders().getFirst();
        await(http.cancel(alice.key()));
        await(http.query(alice.secret()));

        assertThat(control("/program?trader=alice").encode())
                .contains("cancel order ***", "query order ***")
                .doesNotContain(alice.key(), alice.secret());
    }

    @Test
    void wrongParametersAreRefusedByName() {
        assertThat(control("/program?trader=carol").getString("field")).isEqualTo("trader");
        assertThat(control("/program?trader=bob&after=-1").getString("field")).isEqualTo("after");
    }

    /** Alice buys what Bob offers. */
    private static void trade(String symbol, String id, String quantity, String price) {
        JsonObject order = JsonObject.of("symbol", symbol, "orderType", "limit", "quantity", quantity, "price", price)
                .put("clientOrderId", id);
        post("bob", "/v1/order", order.put("side", "sell").encode());
        assertThat(post("alice", "/v1/order", order.put("side", "buy").encode()))
                .contains("\"status\":\"filled\"");
    }

    private static String post(String user, String path, String body) {
        String session = call("POST", "/v1/sandbox/session", sandbox.token(), "{\"trader\":\"" + user + "\"}");
        return call("POST", path, new JsonObject(session).getString("accessToken"), body);
    }

    private static Map<String, Object> profit() {
        return control("/program?trader=alice").getJsonObject("profit").getMap();
    }

    private static JsonObject control(String path) {
        return new JsonObject(call("GET", "/v1/sandbox" + path, sandbox.token(), ""));
    }

    private static String call(String method, String path, String token, String body) {
        Map<String, String> headers = Map.of("Authorization", "Bearer " + token, "Content-Type", "application/json");
        String answer = await(http.rest(method, path, headers, body));
        return answer.substring(answer.indexOf('{'));
    }
}
