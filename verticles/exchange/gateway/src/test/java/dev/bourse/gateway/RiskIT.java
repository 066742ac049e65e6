package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators set limits, fees and price bands while the exchange runs. They apply from the next order on. */
class RiskIT {
    private static final String MARKET = "/v1/instruments/ACMEUSD";

    private TestGateway gateway;
    private String operator;
    private String ann;
    private String bob;
    private int annsAccount;

    @BeforeEach
    void start() throws Exception {
        gateway = TestGateway.inMemory(Map.of());
        operator = gateway.operator();
        gateway.openMarket(operator);
        ann = gateway.user(operator, "ann", "trader");
        bob = gateway.user(operator, "bob", "trader");
        annsAccount = gateway.openAccountWithDestination(operator, ann);
        gateway.openAccountWithDestination(operator, bob);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private JsonObject set(String path, String body) {
        return expect(200, gateway.call("PUT", path, operator, new JsonObject(body)))
                .json();
    }

    private Answer place(String token, JsonObject order) {
        return gateway.call("POST", "/v1/order", token, order);
    }

    @Test
    void anInstrumentThatQueuesOrdersTakesThemWhileItIsClosedButNoMarketOrderInAHalt() {
        JsonObject market = JsonObject.of("symbol", "ACMEUSD", "side", "buy", "orderType", "market", "quantity", "1");
        set(MARKET + "/priceBand", "{\"referencePrice\":\"1.00\"}");
        set(MARKET + "/phase", "{\"phase\":\"closed\"}");
        assertThat(place(ann, market).code()).isEqualTo("phase-refuses-orders");

        JsonObject changed = set(MARKET + "/bounds", "{\"queueOrders\":true}");

        assertThat(changed.getJsonObject("after").getBoolean("queueOrders")).isTrue();
        assertThat(expect(201, place(ann, market)).json().getString("status")).isEqualTo("new");
        set(MARKET + "/phase", "{\"phase\":\"halted\"}");
        assertThat(place(ann, market).json().getString("detail"))
                .isEqualTo("Market orders are not accepted while the instrument is halted");
        expect(201, place(ann, order("buy", "1.00", "4")));
    }

    @Test
    void boundsRefuseTinyOrdersAndPeaksAndCannotBeRemoved() {
        String path = MARKET + "/bounds";
        JsonObject changed = set(path, "{\"minOrderValue\":\"5\",\"maxIcebergParts\":\"4\"}");
        assertThat(changed.getJsonObject("before").getInteger("maxIcebergParts"))
                .isEqualTo(100);
        assertThat(gateway.call("GET", MARKET + "/rules", (String) null, null)
                        .json()
                        .getJsonObject("bounds"))
                .isEqualTo(changed.getJsonObject("after"));

        assertThat(place(ann, order("buy", "1.00", "4")).json().getString("detail"))
                .endsWith("minOrderValue, expected at least 5.000");
        Answer iceberg = place(ann, order("buy", "1.00", "40").put("displayQuantity", "9"));
        assertThat(iceberg.code()).isEqualTo("min-display-quantity");
        assertThat(iceberg.json().getString("detail")).endsWith("expected at least 10.0");

        set(path, "{\"maxOpenOrders\":1}");
        assertThat(place(ann, order("buy", "1.00", "5")).status()).isEqualTo(201);
        assertThat(place(ann, order("buy", "1.00", "5")).code()).isEqualTo("max-instrument-orders");
        set(path, "{\"maxOpenOrders\":null}");
        assertThat(place(ann, order("buy", "1.00", "5")).status()).isEqualTo(201);

        assertThat(gateway.call("PUT", path, operator, new JsonObject("{\"maxTrades\":null}"))
                        .status())
                .isEqualTo(400);
        assertThat(gateway.call("PUT", path, operator, JsonObject.of("maxTrades", 9))
                        .json()
                        .getString("detail"))
                .contains("maxTrades", "10");
        set(path, "{\"minOrderValue\":null}");
        expect(201, place(ann, order("buy", "1.00", "4")));
    }

    @Test
    void anOrderThatSpendsItsBudgetIsFilledWithoutAFurtherCommand() {
        set(MARKET + "/bounds", "{\"maxTrades\":10}");
        expect(201, place(bob, order("sell", "1.00", "35").put("displayQuantity", "1")));

        String id = expect(201, place(ann, order("buy", "1.00", "35"))).json().getString("id");

        await().until(
                        () -> gateway.call("GET", "/v1/orders/" + id, ann, null)
                                .json()
                                .getString("status"),
                        equalTo("filled"));
    }

    @Test
    void anAbsentLimitIsKeptNullRemovesItAndZeroAllowsNothing() {
        String path = MARKET + "/limits";
        JsonObject first = set(path, "{\"maxOrderQuantity\":\"10\",\"maxOrderValue\":500}");
        assertThat(first.getJsonObject("before").getValue("maxOrderQuantity")).isNull();
        assertThat(first.getJsonObject("after").getString("maxOrderQuantity")).isEqualTo("10.0");
        Answer refused = place(ann, order("buy", "1.00", "11"));
        assertThat(refused.code()).isEqualTo("max-order-quantity");
        assertThat(refused.json().getString("detail")).endsWith("expected at most 10.0");

        JsonObject second = set(path, "{\"maxOrderQuantity\":null}");
        assertThat(second.getJsonObject("before").getString("maxOrderQuantity")).isEqualTo("10.0");
        assertThat(second.getJsonObject("after").getValue("maxOrderQuantity")).isNull();
        assertThat(second.getJsonObject("after").getString("maxOrderValue")).isEqualTo("500.000");
        expect(201, place(ann, order("buy", "1.00", "11")));

        set(path, "{\"maxPosition\":0}");
        assertThat(place(ann, order("buy", "1.00", "1")).code()).isEqualTo("max-position");
        expect(201, place(ann, order("sell", "1.00", "1")));
        assertThat(gateway.call("PUT", path, operator, new JsonObject()).status())
                .isEqualTo(400);
        assertThat(gateway.call("GET", MARKET + "/rules", (String) null, null)
                        .json()
                        .getJsonObject("limits"))
                .isEqualTo(new JsonObject("{\"maxOrderQuantity\":null,\"maxOrderValue\":\"500.000\","
                        + "\"maxPosition\":\"0.0\",\"maxDayVolume\":null}"));
    }

    @Test
    void anAccountHasItsOwnLimitsAndItsOwnerCanReadThem() {
        String path = "/v1/accounts/" + annsAccount + "/limits";
        set(path, "{\"maxOpenOrders\":1}");
        expect(201, place(ann, order("buy", "1.00", "1")));
        assertThat(place(ann, order("buy", "1.00", "1")).code()).isEqualTo("max-open-orders");
        expect(201, place(bob, order("buy", "1.00", "1")));
        assertThat(gateway.call("GET", path, ann, null)
                        .json()
                        .getJsonObject("limits")
                        .getString("maxOpenOrders"))
                .isEqualTo("1");
        assertThat(gateway.call("GET", path, bob, null).status()).isEqualTo(403);
        JsonObject free = set(path, "{\"maxOpenOrders\":null}");
        assertThat(free.getJsonObject("before").getString("maxOpenOrders")).isEqualTo("1");
        expect(201, place(ann, order("buy", "1.00", "1")));
    }

    @Test
    void aNewInstrumentHasACollarAndABandAndARejectionHasTheAllowedPrice() {
        expect(201, place(bob, order("sell", "22.00", "1")));
        Answer refused = place(ann, order("buy", "900.00", "1"));
        assertThat(refused.code()).isEqualTo("price-collar");
        assertThat(refused.field()).isEqualTo("price");
        assertThat(refused.json().getString("detail")).endsWith("expected at most 24.20");
        expect(201, place(bob, order("sell", "900.00", "1")));
        JsonObject market = order("buy", "1.00", "2").put("orderType", "market");
        market.remove("price");
        JsonObject filled = expect(201, place(ann, market)).json();
        assertThat(filled.getString("filledQuantity")).isEqualTo("1.0");
        assertThat(filled.getString("cancelReason")).isEqualTo("price-collar");

        JsonObject wider = set(MARKET + "/priceBand", "{\"collarBps\":null,\"bandBps\":null}");
        assertThat(wider.getJsonObject("before"))
                .isEqualTo(new JsonObject("{\"bandBps\":2000,\"collarBps\":1000,\"referencePrice\":\"22.00\"}"));
        assertThat(expect(201, place(ann, order("buy", "900.00", "1"))).json().getString("status"))
                .isEqualTo("filled");
        assertThat(gateway.call("PUT", MARKET + "/priceBand", operator, new JsonObject("{\"collarBps\":0}"))
                        .field())
                .isEqualTo("collarBps");
    }

    @Test
    void anInstrumentCanStartWithAReferencePrice() {
        JsonObject other = new JsonObject("{\"symbol\":\"OTHER\",\"base\":\"ACME\",\"quote\":\"USD\","
                + "\"tickSize\":\"0.05\",\"lotSize\":\"0.1\",\"referencePrice\":\"50.00\"}");
        Answer added =
                gateway.call("POST", "/v1/instruments", operator, other.put("matchingPolicy", "price-size-time"));
        assertThat(expect(201, added).json().getString("matchingPolicy")).isEqualTo("price-size-time");
        JsonObject continuous = new JsonObject("{\"phase\":\"continuous\"}");
        expect(200, gateway.call("PUT", "/v1/instruments/OTHER/phase", operator, continuous));
        Answer refused = place(ann, order("buy", "55.05", "1").put("symbol", "OTHER"));
        assertThat(refused.json().getString("detail")).endsWith("expected at most 55.00");
    }

    @Test
    void aNewMatchingPolicyAppliesToOpenOrders() {
        expect(201, place(bob, order("sell", "10.00", "10")));
        expect(201, place(bob, order("sell", "10.00", "30")));

        JsonObject changed = set(MARKET + "/matchingPolicy", "{\"matchingPolicy\":\"pro-rata\"}");
        expect(201, place(ann, order("buy", "10.00", "8")));

        assertThat(changed.getJsonObject("before")).isEqualTo(JsonObject.of("matchingPolicy", "price-time"));
        assertThat(changed.getJsonObject("after")).isEqualTo(JsonObject.of("matchingPolicy", "pro-rata"));
        assertThat(gateway.call("GET", "/v1/execution", bob, null).json().getJsonArray("executions"))
                .map(execution -> Double.valueOf(((JsonObject) execution).getString("quantity")))
                .containsExactlyInAnyOrder(2.0, 6.0);
        Answer unknown =
                gateway.call("PUT", MARKET + "/matchingPolicy", operator, JsonObject.of("matchingPolicy", "fifo"));
        assertThat(unknown.json().getString("detail")).contains("fifo", "price-size-time");
    }

    @Test
    void newFeesApplyToTheNextOrder() {
        JsonObject changed = set(MARKET + "/fees", "{\"takerFeeBps\":100}");
        assertThat(changed.getJsonObject("before"))
                .isEqualTo(new JsonObject("{\"makerFeeBps\":10,\"takerFeeBps\":20,\"feeAsset\":\"quote\"}"));
        assertThat(changed.getJsonObject("after"))
                .isEqualTo(new JsonObject("{\"makerFeeBps\":10,\"takerFeeBps\":100,\"feeAsset\":\"quote\"}"));
        expect(201, place(bob, order("sell", "10.00", "1")));
        expect(201, place(ann, order("buy", "10.00", "1")));
        assertThat(gateway.call("GET", "/v1/execution", ann, null)
                        .json()
                        .getJsonArray("executions")
                        .getJsonObject(0)
                        .getString("fee"))
                .isEqualTo("0.100");
    }

    @Test
    void capacitiesAreSetAndAbsentOnesAreKept() {
        JsonObject set = set("/v1/market/capacities", "{\"ordersPerAccount\":5000,\"accounts\":200000}");
        assertThat(set.getInteger("ordersPerAccount")).isEqualTo(5_000);
        assertThat(set.getInteger("accounts")).isEqualTo(200_000);
        assertThat(set.getInteger("orders")).isPositive();
        Answer none = gateway.call("PUT", "/v1/market/capacities", operator, new JsonObject("{\"orders\":0}"));
        assertThat(none.field()).isEqualTo("orders");

        JsonObject before = read("/v1/market/capacities");
        for (int reads = 0; reads < 20; reads++) {
            assertThat(read("/v1/market/capacities").getLong("sequence"))
                    .as("reads add nothing to the journal")
                    .isLessThan(before.getLong("sequence") + 20);
        }
        expect(201, place(ann, order("buy", "1.00", "1")));
        JsonObject after = read("/v1/market/capacities");
        assertThat(after.getInteger("ordersPerAccount")).isEqualTo(5_000);
        assertThat(after.getJsonObject("used").getInteger("orders"))
                .isEqualTo(before.getJsonObject("used").getInteger("orders") + 1);
    }

    @Test
    void theOverviewCountsAKillSwitchAndSumsTheDepositsThatWait() {
        int account = gateway.call("GET", "/v1/account", ann, null).json().getInteger("account");
        for (String reference : List.of("first", "second")) {
            JsonObject deposit = JsonObject.of("asset", "USD", "amount", "70000", "reference", reference);
            gateway.call("POST", "/v1/deposits/requests", ann, deposit);
        }
        set("/v1/accounts/" + account + "/killSwitch", "{\"engaged\":true}");

        JsonObject overview = read("/v1/overview");

        assertThat(overview.getJsonObject("accounts").getInteger("killed")).isEqualTo(1);
        assertThat(overview.getJsonArray("transfers").getJsonObject(0).getMap())
                .containsEntry("type", "deposit")
                .containsEntry("status", "requested")
                .containsEntry("count", 2)
                .hasEntrySatisfying("amount", sum -> assertThat((String) sum).startsWith("140000."));
        assertThat(read("/v1/restrictedAccounts")
                        .getJsonArray("accounts")
                        .getJsonObject(0)
                        .getMap())
                .containsEntry("account", account)
                .containsEntry("killed", true);
        set("/v1/accounts/" + account + "/killSwitch", "{\"engaged\":false}");
    }

    private JsonObject read(String path) {
        return expect(200, gateway.call("GET", path, operator, null)).json();
    }

    @Test
    void theWholeMarketIsHaltedAndResumedAndAnInstrumentCancelledAndDelisted() {
        expect(201, place(ann, order("buy", "1.00", "1")));
        assertThat(set("/v1/market", "{\"halted\":true}").getInteger("instruments"))
                .isEqualTo(1);
        assertThat(place(ann, order("buy", "1.00", "1")).code()).isEqualTo("phase-refuses-orders");
        assertThat(gateway.call("PUT", MARKET + "/phase", operator, new JsonObject("{\"phase\":\"continuous\"}"))
                        .code())
                .isEqualTo("market-halted");
        assertThat(gateway.call("GET", "/v1/market", ann, null).json().getBoolean("halted"))
                .isTrue();
        set("/v1/market", "{\"halted\":false}");
        expect(201, place(ann, order("buy", "1.00", "1")));

        assertThat(expect(200, gateway.call("DELETE", MARKET + "/orders", operator, null))
                        .json()
                        .getInteger("cancelledOrders"))
                .isEqualTo(2);
        expect(201, place(ann, order("buy", "1.00", "1")));
        assertThat(expect(200, gateway.call("DELETE", MARKET, operator, null))
                        .json()
                        .getInteger("cancelledOrders"))
                .isEqualTo(1);
        assertThat(place(ann, order("buy", "1.00", "1")).code()).isEqualTo("instrument-delisted");
        assertThat(gateway.call("GET", "/v1/instruments", ann, null)
                        .json()
                        .getJsonArray("instruments")
                        .getJsonObject(0)
                        .getBoolean("delisted"))
                .isTrue();
        assertThat(gateway.call("GET", "/v1/orders?status=all", ann, null)
                        .json()
                        .getJsonArray("orders"))
                .hasSize(3);
    }

    @Test
    void theCircuitBreakerHaltsTheMarketAndSaysSoAndAnAuctionFollows() {
        set(MARKET + "/indexWeight", "{\"weight\":3}");
        set(MARKET + "/durations", "{\"reopeningSeconds\":\"3600\"}");
        set("/v1/market/circuitBreaker", "{\"level1Bps\":500}");
        for (String price : List.of("10.00", "9.50")) {
            expect(201, place(bob, order("buy", price, "1")));
            expect(201, place(ann, order("sell", price, "1")));
        }

        JsonObject breaker =
                gateway.call("GET", "/v1/market/circuitBreaker", ann, null).json();
        assertThat(breaker.encode())
                .contains(
                        "\"members\":[{\"symbol\":\"ACMEUSD\",\"weight\":3}]",
                        "\"changeBps\":-500,\"level\":1,\"halting\":true,\"resumeTime\"");
        assertThat(gateway.call("GET", "/v1/market", ann, null).json().getString("haltReason"))
                .isEqualTo("circuit-breaker");
        assertThat(place(ann, order("buy", "9.50", "1")).json().getString("detail"))
                .contains("circuit breaker has halted the market at level 1 until");

        set("/v1/market", "{\"halted\":false}");
        assertThat(gateway.call("GET", "/v1/instruments", ann, null).json().encode())
                .contains("reopening-auction");
        set(MARKET + "/phase", "{\"phase\":\"halted\"}");
        assertThat(set(MARKET + "/phase", "{\"phase\":\"continuous\",\"immediately\":true}")
                        .getString("phase"))
                .isEqualTo("continuous");
        assertThat(gateway.call("PUT", "/v1/market", operator, JsonObject.of("halted", true, "immediately", true))
                        .field())
                .isEqualTo("immediately");
        assertThat(gateway.call("PUT", "/v1/market/circuitBreaker", operator, JsonObject.of("level1Bps", 1_300))
                        .code())
                .isEqualTo("invalid-circuit-breaker");
    }

    @Test
    void anAccountPaysItsFeeScheduleAndReadsIt() {
        String path = "/v1/accounts/" + annsAccount + "/fees";
        assertThat(set(MARKET + "/fees", "{\"takerFeeBps\":\"7.25\"}")
                        .getJsonObject("after")
                        .encode())
                .isEqualTo("{\"makerFeeBps\":10,\"takerFeeBps\":7.25,\"feeAsset\":\"quote\"}");
        JsonObject changed = set(
                path, "{\"makerFeeBps\":\"-2.5\",\"takerFeeBps\":1.5,\"minimumFee\":\"1\",\"minimumAsset\":\"USD\"}");
        assertThat(gateway.call("GET", path, ann, null).json().getJsonObject("feeSchedule"))
                .isEqualTo(changed.getJsonObject("after"));
        expect(403, gateway.call("GET", path, bob, null));

        String made = place(ann, order("sell", "10.00", "10")).json().getString("id");
        assertThat(place(bob, order("buy", "10.00", "10")).json().getString("fee"))
                .isEqualTo("0.073");
        assertThat(gateway.call("GET", "/v1/orders/" + made, ann, null).json().getString("fee"))
                .isEqualTo("-0.025");
        place(bob, order("sell", "10.00", "2"));
        assertThat(gateway.call("POST", "/v1/orders/preview", ann, order("buy", "10.00", "1"))
                        .json()
                        .getString("total"))
                .isEqualTo("11.000");

        assertThat(gateway.call("PUT", path, operator, JsonObject.of("makerFeeBps", "0.001", "takerFeeBps", 0))
                        .field())
                .isEqualTo("makerFeeBps");
        JsonObject huge = JsonObject.of(
                "makerFeeBps", 0, "takerFeeBps", 0, "minimumFee", "9000000000000000", "minimumAsset", "USD");
        assertThat(gateway.call("PUT", path, operator, huge).field()).isEqualTo("minimumFee");
        set(path, "{\"makerFeeBps\":0,\"takerFeeBps\":0,\"feePerShare\":\"0.0125\",\"minimumAsset\":\"USD\"}");
        assertThat(gateway.call("GET", path, ann, null).json().encode()).contains("\"feePerShare\":\"0.0125\"");
        assertThat(gateway.call("POST", "/v1/orders/preview", ann, order("buy", "10.00", "1"))
                        .json()
                        .getString("total"))
                .isEqualTo("10.013");
        expect(200, gateway.call("DELETE", path, operator, null));
        assertThat(place(ann, order("buy", "10.00", "1")).json().getString("fee"))
                .isEqualTo("0.008");
    }

    @Test
    void anOperatorListsTheOrdersOfAnAccountAndCancelsOne() {
        String path = "/v1/accounts/" + annsAccount + "/orders";
        String wrong = place(ann, order("buy", "1.00", "1")).json().getString("id");
        String right = place(ann, order("buy", "1.00", "2")).json().getString("id");
        String bobs = place(bob, order("buy", "1.00", "3")).json().getString("id");
        assertThat(orderIds(path, operator)).containsExactly(wrong, right);
        set("/v1/market", "{\"halted\":true}");

        expect(403, gateway.call("DELETE", path + "/" + wrong, bob, null));
        expect(200, gateway.call("DELETE", path + "/" + wrong, operator, null));
        expect(404, gateway.call("DELETE", path + "/" + bobs, operator, null));

        assertThat(orderIds("/v1/orders", ann)).containsExactly(right);
        assertThat(orderIds("/v1/orders", bob)).containsExactly(bobs);
        assertThat(orderIds(path + "?status=ended", operator)).containsExactly(wrong);
        JsonObject entry = gateway.call("GET", "/v1/audit?call=cancelAccountOrder", operator, null)
                .json()
                .getJsonArray("entries")
                .getJsonObject(0);
        assertThat(entry.getString("user")).isEqualTo("operator");
        assertThat(entry.getJsonObject("parameters"))
                .isEqualTo(JsonObject.of("account", String.valueOf(annsAccount), "id", wrong));
    }

    private List<String> orderIds(String path, String token) {
        return expect(200, gateway.call("GET", path, token, null)).json().getJsonArray("orders").stream()
                .map(order -> ((JsonObject) order).getString("id"))
                .toList();
    }

    @Test
    void onlyAnEmptyAccountCanBeClosed() {
        String path = "/v1/accounts/" + annsAccount;
        expect(201, place(ann, order("buy", "1.00", "1")));
        assertThat(gateway.call("DELETE", path, operator, null).code()).isEqualTo("account-has-orders");
        expect(200, gateway.call("DELETE", MARKET + "/orders", operator, null));
        assertThat(gateway.call("DELETE", path, operator, null).code()).isEqualTo("account-not-empty");
        for (String asset : new String[] {"USD", "ACME"}) {
            JsonObject withdrawal = new JsonObject()
                    .put("asset", asset)
                    .put("amount", asset.equals("USD") ? "1000000" : "1000")
                    .put("reference", asset + "-out");
            String id = expect(201, gateway.call("POST", "/v1/withdrawals", ann, withdrawal))
                    .json()
                    .getString("id");
            assertThat(gateway.call("DELETE", path, operator, null).code()).isEqualTo("account-has-transfers");
            for (String status : new String[] {"approved", "paid"}) {
                JsonObject change = new JsonObject().put("status", status);
                expect(200, gateway.call("PUT", "/v1/transfers/" + id, operator, change));
            }
        }
        expect(200, gateway.call("DELETE", path, operator, null));
        assertThat(place(ann, order("buy", "1.00", "1")).code()).isEqualTo("account-closed");
    }
}
