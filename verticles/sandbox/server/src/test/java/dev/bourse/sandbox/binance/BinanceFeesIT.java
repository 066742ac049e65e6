package dev.bourse.sandbox.binance;

import static dev.bourse.sandbox.binance.BinanceCaller.fields;
import static dev.bourse.sandbox.binance.BinanceCaller.objects;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.binance.BinanceCaller.Messages;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Alice has 3,000 USDT and nothing else, and Bob offers 2 ETH at that price. */
class BinanceFeesIT {
    private static final String ETH = "symbol=ETHUSDT&";
    private static final String LIMIT = "type=LIMIT&timeInForce=GTC&price=3000&quantity=";
    private static final String SCENARIO = """
        instruments:
          - {symbol: ETHUSDT, quote: USDT, price: 3000, lot: 0.0001, feeAsset: received, filters: {}}
        traders:
          - {name: alice, balances: {USDT: 3000}}
          - {name: bob, balances: {ETH: 2}}
        """;

    private static Sandbox sandbox;

    private final BinanceCaller alice = BinanceCaller.of(sandbox, 0);

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(SandboxScenario.parse("fees", SCENARIO))
                        .withEmptyMarket()
                        .withPaused(true))
                .await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @BeforeEach
    void offer() {
        sandbox.reset().await();
        BinanceCaller.of(sandbox, 1)
                .signed("POST", "order", ETH + "side=SELL&" + LIMIT + 2)
                .json();
    }

    @ParameterizedTest
    @ValueSource(strings = {LIMIT + 1, "type=MARKET&quantity=1", "type=MARKET&quoteOrderQty=3000"})
    void theWholeBalanceBuysOneEtherOfWhichTheFeeLeavesTooLittleToSellOne(String terms) {
        Messages stream = alice.userData();

        JsonObject order =
                alice.signed("POST", "order", ETH + "side=BUY&" + terms).json();

        assertThat(each(objects(order.getJsonArray("fills")), "qty commission commissionAsset"))
                .containsExactly("1 0.001 ETH");
        assertThat(each(objects(alice.signed("GET", "account", "").json().getJsonArray("balances")), "asset free"))
                .containsExactlyInAnyOrder("ETH 0.999", "USDT 0");
        List<JsonObject> events = stream.events();
        assertThat(events)
                .filteredOn(event -> "TRADE".equals(event.getValue("x")))
                .extracting(event -> fields(event, "n N"))
                .containsExactly("0.001 ETH");
        assertThat(each(objects(events.getLast().getJsonArray("B")), "a f")).contains("ETH 0.999");
        assertThat(alice.signed("POST", "order", ETH + "side=SELL&" + LIMIT + 1).text())
                .contains("-2010");
    }

    @Test
    void theOwnApiShowsTheRuleTheFeeAndThePosition() {
        String token = alice.own("POST", "/v1/sandbox/session", sandbox.token(), "{'trader':'alice'}")
                .json()
                .getString("accessToken");
        String buy = "{'symbol':'ETHUSDT','orderType':'limit','side':'buy','price':3000,'quantity':'0.0001'}";

        for (String path : List.of("/v1/orders/preview", "/v1/order")) {
            assertThat(fields(alice.own("POST", path, token, buy).json(), "fee baseFee"))
                    .isEqualTo("0 0.0000001");
        }
        assertThat(alice.own("GET", "/v1/positions", token, "").text())
                .contains("\"quantity\":\"0.0000999\"", "\"cost\":\"0.30000000\"");
        assertThat(alice.own("GET", "/v1/instruments", token, "").text()).contains("\"feeAsset\":\"received\"");
    }

    private static List<String> each(List<JsonObject> objects, String names) {
        return objects.stream().map(json -> fields(json, names)).toList();
    }
}
