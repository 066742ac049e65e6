package dev.bourse.sandbox.binance;

import static dev.bourse.sandbox.binance.BinanceCaller.fields;
import static dev.bourse.sandbox.binance.BinanceCaller.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.binance.BinanceCaller.Response;
import dev.bourse.sandbox.scenario.PairFilters;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Binance's filters in a paused market. SOL has a crowd, and costs about 100. */
class BinanceFiltersIT {
    private static final SandboxScenario SCENARIO = SandboxScenario.parse("filters", """
            instruments:
              - symbol: SOLUSDT
                quote: USDT
                price: 100
                lot: 0.001
                filters:
                  PRICE_FILTER: {minPrice: 1, maxPrice: 10000, tickSize: 0.01}
                  LOT_SIZE: {minQty: 0.002, maxQty: 50, stepSize: 0.001}
                  MARKET_LOT_SIZE: {minQty: 0, maxQty: 2, stepSize: 0}
                  ICEBERG_PARTS: {limit: 10}
                  TRAILING_DELTA: {minTrailingAboveDelta: 10, maxTrailingBelowDelta: 2000}
                  PERCENT_PRICE_BY_SIDE: {bidMultiplierUp: 1.2, bidMultiplierDown: 0.2, askMultiplierUp: 5,
                    askMultiplierDown: 0.8, avgPriceMins: 5}
                  NOTIONAL: {minNotional: 5, applyMinToMarket: true, maxNotional: 1000, avgPriceMins: 5}
                  MAX_POSITION: {maxPosition: 40}
                  MAX_NUM_ORDERS: {maxNumOrders: 6}
                  MAX_NUM_ALGO_ORDERS: {maxNumAlgoOrders: 2}
                  MAX_NUM_ORDER_LISTS: {maxNumOrderLists: 1}
                  MAX_NUM_ICEBERG_ORDERS: {maxNumIcebergOrders: 1}
                  MAX_NUM_ORDER_AMENDS: {maxNumOrderAmends: 2}
              - symbol: OLDUSDT
                quote: USDT
                price: 100
                lot: 0.001
                filters:
                  PERCENT_PRICE: {multiplierUp: 1.3, multiplierDown: 0.7, avgPriceMins: 0}
                  MIN_NOTIONAL: {minNotional: 10, applyToMarket: false, avgPriceMins: 5}
            traders:
              - {name: alice, balances: {USDT: 100000, SOL: 20}}
            """);
    private static final String SOL = "symbol=SOLUSDT&";
    private static final String BID = SOL + "side=BUY&type=LIMIT_MAKER&price=50&quantity=";
    private static final String STOP = SOL + "side=SELL&type=STOP_LOSS&quantity=1&stopPrice=50";
    private static final String OCO =
            SOL + "side=SELL&quantity=1&aboveType=LIMIT_MAKER&abovePrice=200&belowType=STOP_LOSS&belowStopPrice=50";

    private static Sandbox sandbox;

    private final BinanceCaller alice = BinanceCaller.of(sandbox, 0);

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS.withScenario(SCENARIO).withPaused(true))
                .await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @AfterEach
    void cancelAll() {
        alice.signed("DELETE", "openOrders", "symbol=SOLUSDT");
    }

    @Test
    void exchangeInfoHasEachFilterOfTheScenarioWithAllItsFields() {
        for (String symbol : List.of("SOLUSDT", "OLDUSDT")) {
            List<JsonObject> published = objects(alice.get("exchangeInfo?symbol=" + symbol)
                    .json()
                    .getJsonArray("symbols")
                    .getJsonObject(0)
                    .getJsonArray("filters"));
            Map<String, JsonObject> given =
                    SCENARIO.terms().get(symbol).filters().byType();
            assertThat(published)
                    .extracting(each -> each.getString("filterType"))
                    .containsAll(given.keySet());
            for (JsonObject filter : published) {
                String type = String.valueOf(filter.remove("filterType"));
                assertThat(filter.fieldNames()).containsExactlyInAnyOrderElementsOf(PairFilters.FIELDS.get(type));
                JsonObject wanted = given.getOrDefault(type, new JsonObject());
                wanted.fieldNames()
                        .forEach(name -> assertThat(fields(filter, name)).isEqualTo(fields(wanted, name)));
            }
        }
    }

    @Test
    void anOrderAndItsTestPassOrFailAlike() {
        """
        SOL BUY LIMIT_MAKER price=50&quantity=0.1 ok
        SOL BUY LIMIT_MAKER price=49.99&quantity=0.1 NOTIONAL
        SOL BUY LIMIT_MAKER price=50&quantity=20 ok
        SOL BUY LIMIT_MAKER price=50.01&quantity=20 NOTIONAL
        SOL BUY LIMIT_MAKER price=25&quantity=25 MAX_POSITION
        SOL BUY LIMIT_MAKER price=50&quantity=0.5&icebergQty=0.05 NOTIONAL
        SOL BUY LIMIT_MAKER price=50&quantity=5&icebergQty=0.5 ok
        SOL BUY LIMIT_MAKER price=50&quantity=5&icebergQty=0.499 ICEBERG_PARTS
        SOL BUY LIMIT_MAKER price=0.99&quantity=10 PRICE_FILTER
        SOL BUY LIMIT_MAKER price=10&quantity=0.1 PERCENT_PRICE_BY_SIDE
        SOL BUY LIMIT_MAKER price=200&quantity=1 PERCENT_PRICE_BY_SIDE
        SOL SELL LIMIT_MAKER price=200&quantity=1 ok
        SOL SELL LIMIT_MAKER price=5000&quantity=1 PERCENT_PRICE_BY_SIDE
        SOL SELL LIMIT_MAKER price=200&quantity=0.001 LOT_SIZE
        SOL SELL LIMIT_MAKER price=200&quantity=50.001 LOT_SIZE
        SOL SELL STOP_LOSS stopPrice=10&quantity=1 ok
        SOL SELL STOP_LOSS trailingDelta=2000&quantity=1 ok
        SOL SELL STOP_LOSS trailingDelta=2001&quantity=1 TRAILING_DELTA
        SOL BUY STOP_LOSS trailingDelta=9&quantity=1 TRAILING_DELTA
        SOL SELL MARKET quantity=0.003 NOTIONAL
        SOL SELL MARKET quantity=2.001 MARKET_LOT_SIZE
        SOL SELL MARKET quoteOrderQty=500 MARKET_LOT_SIZE
        SOL SELL MARKET quoteOrderQty=4.99 NOTIONAL
        SOL SELL MARKET quoteOrderQty=5 ok
        OLD BUY LIMIT_MAKER price=50&quantity=1 PERCENT_PRICE
        OLD BUY LIMIT_MAKER price=90&quantity=0.1 MIN_NOTIONAL
        OLD BUY MARKET quantity=0.001 ok
        """.lines().map(line -> line.split(" ")).forEach(row -> {
            String order = "symbol=%sUSDT&side=%s&type=%s&%s".formatted(row[0], row[1], row[2], row[3]);
            assertThat(verdict("order/test", order)).as(order).isEqualTo(row[4]);
            assertThat(verdict("order", order)).as(order).isEqualTo(row[4]);
            cancelAll();
        });
    }

    @Test
    void aLimitIsComparedWithTheAveragePriceAlsoAfterAJump() {
        alice.own("POST", "/v1/sandbox/jump", sandbox.token(), "{'symbol':'SOLUSDT','percent':'10'}")
                .json();
        BigDecimal highest = new BigDecimal(
                        alice.get("avgPrice?symbol=SOLUSDT").json().getString("price"))
                .multiply(BigDecimal.valueOf(500))
                .divideToIntegralValue(BigDecimal.ONE);
        String order = SOL + "side=SELL&type=LIMIT_MAKER&quantity=1&price=";

        assertThat(verdict("order", order + highest.movePointLeft(2))).isEqualTo("ok");
        assertThat(verdict("order", order + highest.add(BigDecimal.ONE).movePointLeft(2)))
                .isEqualTo("PERCENT_PRICE_BY_SIDE");
        sandbox.reset().await();
    }

    @Test
    void openOrdersAreCountedByKindAndAReplaceNeedsAPlaceBeforeItCancels() {
        assertThat(twice("orderList/oco", OCO)).containsExactly("ok", "MAX_NUM_ORDER_LISTS");
        assertThat(twice("order", STOP)).containsExactly("ok", "MAX_NUM_ALGO_ORDERS");
        assertThat(verdict("order/test", STOP)).isEqualTo("MAX_NUM_ALGO_ORDERS");
        assertThat(twice("order", BID + "2&icebergQty=1")).containsExactly("ok", "MAX_NUM_ICEBERG_ORDERS");
        assertThat(verdict("order", BID + "1&newClientOrderId=fifth")).isEqualTo("ok");
        assertThat(twice("order", BID + "1")).containsExactly("ok", "MAX_NUM_ORDERS");

        String replace = BID + "1&cancelReplaceMode=ALLOW_FAILURE&cancelOrigClientOrderId=fifth";
        assertThat(verdict("order/cancelReplace", replace)).isEqualTo("MAX_NUM_ORDERS");
        alice.signed("DELETE", "order", SOL + "origClientOrderId=fifth").json();
        assertThat(verdict("order", BID + "1")).isEqualTo("ok");
    }

    @Test
    void anAmendKeepsTheSmallestValueAndIsCounted() {
        String order = SOL + "orderId="
                + alice.signed("POST", "order", BID + "1").json().getLong("orderId");

        assertThat(List.of("0.099", "0.9", "0.8", "0.7"))
                .extracting(lots -> verdict(alice.signed("PUT", "order/amend/keepPriority", order + "&newQty=" + lots)))
                .containsExactly("NOTIONAL", "ok", "ok", "400 -2038 Filter failure: MAX_NUM_ORDER_AMENDS");
    }

    @Test
    void theCrowdIsExempt() {
        JsonObject book = alice.get("depth?symbol=SOLUSDT").json();

        assertThat(book.getJsonArray("bids")).hasSizeGreaterThan(6);
    }

    @Test
    void aScenarioNamesTheFaultsOfItsFilters() {
        String text = "instruments: [{symbol: ACME, price: 5, filters: {LOT_SIZE: {stepSize: 2}, NOTIONAL: {min: 5}}}]";

        assertThatThrownBy(() -> SandboxScenario.parse("faulty", text))
                .hasMessageContainingAll("stepSize must be that of the instrument, 1, but is 2", "the field min is");
    }

    private List<String> twice(String path, String order) {
        return IntStream.range(0, 2).mapToObj(each -> verdict(path, order)).toList();
    }

    private String verdict(String path, String order) {
        return verdict(alice.signed("POST", path, order));
    }

    private static String verdict(Response response) {
        return response.status() == 200 ? "ok" : response.error().replace("400 -1013 Filter failure: ", "");
    }
}
