package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.deposit;
import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.client.ApiCredentials;
import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sam has 1,000 and a credit limit of 5,000, Ann has plenty, and ACME costs 10. There are no fees. */
class MarginIT {
    private TestGateway gateway;
    private String operator;
    private String ann;
    private String sam;
    private String ofSam;

    @BeforeEach
    void start() throws Exception {
        gateway = TestGateway.inMemory(TestGateway.UNLIMITED);
        operator = gateway.operator();
        gateway.openMarket(operator);
        set("fees", JsonObject.of("makerFeeBps", 0, "takerFeeBps", 0));
        set(
                "priceBand",
                JsonObject.of("referencePrice", "10").putNull("bandBps").putNull("collarBps"));
        ann = gateway.user(operator, "ann", "trader");
        gateway.openAccountWithDestination(operator, ann);
        sam = gateway.user(operator, "sam", "trader");
        int account = expect(201, gateway.call("POST", "/v1/account", sam, TestGateway.documents()))
                .json()
                .getInteger("account");
        ofSam = "/v1/accounts/" + account;
        expect(
                200,
                gateway.call("PUT", "/v1/verifications/" + account, operator, JsonObject.of("decision", "verified")));
        expect(201, gateway.call("POST", "/v1/destinations", sam, TestGateway.destination("savings")));
        expect(201, gateway.call("POST", "/v1/deposits", operator, deposit(account, "USD", "1000", 1)));
        expect(200, limit(operator, "5000"));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void theExchangeLendsOnlySharesThatItHasAndCannotWithdrawThem() {
        assertThat(detail(sellShort("10", "100"), "nothing-to-borrow")).endsWith("It can lend 0.0 ACME");

        sellShortToAnn();

        assertThat(get(operator, "/v1/margin").getJsonArray("assets").getJsonObject(0))
                .isEqualTo(JsonObject.of("asset", "ACME", "own", "1000.0", "lent", "100.0", "lendable", "900.0"));
        JsonObject instrument =
                get(sam, "/v1/instruments").getJsonArray("instruments").getJsonObject(0);
        assertThat(fields(instrument.getJsonObject("margin"), "borrowable", "markPrice"))
                .isEqualTo("900.0 10.00");
        expect(201, gateway.call("POST", "/v1/destinations", operator, TestGateway.destination("treasury")));
        assertThat(withdraw("/v1/fees/withdrawals", operator, "ACME", "901").code())
                .isEqualTo("asset-lent");
        expect(201, withdraw("/v1/fees/withdrawals", operator, "ACME", "900"));
    }

    @Test
    void aPriceThatFriendsHaveWalkedDownGivesNoCredit() {
        lend();
        place(ann, order("sell", "0.05", "1"));
        place(sam, order("buy", "0.05", "1"));

        assertThat(detail(sellShort("0.05", "1000"), "credit-limit")).endsWith("The limit is 5000.000 USD");
        assertThat(detail(sellShort("0.05", "101"), "insufficient-margin")).endsWith("shortfall is 495.000 USD");
    }

    @Test
    void ownerAndOperatorSeeADebtWhichCannotLeaveAndOperatorsBuyItIn() {
        sellShortToAnn();
        place(ann, order("sell", "50", "100"));
        expect(201, gateway.call("POST", "/v1/deposits", operator, deposit(0, "USD", "3000", 2)));

        set("priceBand", JsonObject.of("referencePrice", "40"));

        assertThat(detail(withdraw("/v1/withdrawals", sam, "USD", "1"), "insufficient-margin"))
                .startsWith("amount must leave enough equity to cover the initial margin");
        JsonObject worst = get(operator, "/v1/margin").getJsonArray("accounts").getJsonObject(0);
        assertThat(worst.getJsonObject("margin")).isEqualTo(margin());
        assertThat(fields(margin(), "state", "equity", "borrowed")).isEqualTo("deficit -2000.000 4000.000");
        assertThat(get(operator, "/v1/overview").getJsonObject("accounts").getInteger("undermargined"))
                .isOne();
        await().until(() -> gateway.telemetry.scrape().contains("margin_deficit{asset=\"USD\"} 2000.0"));

        JsonObject buyIn = JsonObject.of("symbol", "ACMEUSD", "price", "49");
        assertThat(gateway.call("POST", ofSam + "/liquidation", operator, buyIn).code())
                .isEqualTo("liquidation-cannot-trade");
        JsonObject order = expect(200, gateway.call("POST", ofSam + "/liquidation", operator, buyIn.put("price", "50")))
                .json();
        assertThat(fields(order, "status", "value", "liquidation")).isEqualTo("filled 5000.000 true");
        assertThat(fields(margin(), "equity", "borrowed")).isEqualTo("-3000.000 3000.000");
    }

    @Test
    void anAccountBelowMaintenanceIsLiquidatedAlthoughNoCommandArrives() throws IOException {
        sellShortToAnn();
        place(ann, order("sell", "16", "100"));
        gateway.nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        long before = get(sam, "/v1/account").getLong("sequence");

        set("priceBand", JsonObject.of("referencePrice", "16"));

        await().untilAsserted(() -> assertThat(
                        get(sam, "/v1/events?balances=true&after=" + before).getJsonArray("events").stream()
                                .map(JsonObject.class::cast)
                                .map(event -> event.containsKey("margin")
                                        ? fields(event.getJsonObject("margin"), "state", "equity")
                                        : fields(event, "event", "quantity", "liquidation")))
                .containsSubsequence(
                        "liquidation 400.000", "accepted 20.0 true", "executed 20.0 true", "normal 400.000"));
        assertThat(gateway.telemetry.scrape()).contains("margin_reports_total{state=\"liquidation\"} 1.0");
        assertThat(binaryEventsUntilNormal(before))
                .containsSubsequence(
                        "liquidation with 400000 USD",
                        " accepted 200 at 320, liquidation",
                        " TAKER of 200, fee 0",
                        "normal with 400000 USD");
    }

    private List<String> binaryEventsUntilNormal(long after) throws IOException {
        JsonObject key = gateway.call(
                        "POST", "/v1/keys", sam, JsonObject.of("label", "binary", "scopes", List.of("read")))
                .json();
        ApiCredentials credentials = new ApiCredentials(key.getString("key"), key.getString("secret"));
        List<String> events = new ArrayList<>();
        try (BinaryMember member = new BinaryMember(gateway.binaryPort())) {
            member.client.logOn(logon -> credentials.sign(logon, gateway.clock.micros()));
            assertThat(member.answer()).isEqualTo("confirmed");
            member.client.subscribe(after, 0, true);
            while (events.stream().noneMatch(event -> event.startsWith("normal"))) {
                events.addAll(member.events(1));
            }
        }
        return events;
    }

    @Test
    void operatorsSetTermsAndLimitsAndAPreviewShowsTheMargin() {
        lend();
        expect(403, limit(sam, "9000"));
        assertThat(detail(change("margin", JsonObject.of("initialBps", 5000)), "invalid-margin-terms"))
                .isEqualTo("maintenanceBps must be at most initialBps, 5000, but is 10000");
        set("margin", JsonObject.of("shortInitialBps", 8000));

        JsonObject sale = order("sell", "10", "100").put("sellShort", true);
        assertThat(gateway.call("POST", "/v1/orders/preview", sam, sale).json().getString("margin"))
                .isEqualTo("800.000");
        String order = place(sam, sale);
        assertThat(margin().getString("buyingPower")).isEqualTo("200.000");
        assertThat(fields(limit(operator, "999").json(), "creditLimit", "borrowed"))
                .isEqualTo("999.000 0.000");
        assertThat(get(sam, order).getString("cancelReason")).isEqualTo("credit-limit");
        assertThat(get(ann, "/v1/account").fieldNames()).doesNotContain("margin");
    }

    @Test
    void aMarketFileSetsRatesThatDependOnEachOther(@TempDir Path folder) throws Exception {
        gateway.close();
        gateway = TestGateway.start(folder, Map.of());
        gateway.apply("""
                assets: [{symbol: USD, decimals: 3}, {symbol: BOLT, decimals: 0}]
                instruments:
                  - {symbol: BOLT, base: BOLT, quote: USD, tickSize: 0.01, lotSize: 1,
                     margin: {initialBps: 5000, maintenanceBps: 2500, minimumPerShare: 1}}
                """).await();

        JsonObject terms = get(gateway.operator(), "/v1/instruments/BOLT/rules").getJsonObject("margin");
        assertThat(fields(terms, "initialBps", "maintenanceBps", "shortInitialBps", "minimumPerShare"))
                .isEqualTo("5000 2500 5000 1.000");
    }

    @Test
    void aDemoAccountSellsShortAndBuysOnMarginWithoutAnOperator() {
        String demo = expect(201, gateway.call("POST", "/v1/demo", Map.of(), ""))
                .json()
                .getString("accessToken");

        place(demo, order("sell", "11", "1000").put("sellShort", true));
        place(demo, order("buy", "10", "15000"));

        assertThat(get(demo, "/v1/account").getJsonObject("margin").getString("borrowed"))
                .isEqualTo("60000.000");
    }

    @Test
    void theStopLossOfAShortSaleNeedsNoLimitAndBuysAfterAJump() {
        lend();
        place(sam, order("sell", "10", "100").put("sellShort", true).put("stopLossPrice", "11"));
        place(ann, order("buy", "10", "100"));
        JsonObject exit = get(sam, "/v1/orders").getJsonArray("orders").getJsonObject(0);
        assertThat(fields(exit, "side", "orderType", "stopPrice", "price")).isEqualTo("buy stop 11.00 null");

        place(ann, order("sell", "12", "101"));
        place(sam, order("buy", "12", "1"));

        assertThat(fields(margin(), "equity", "borrowed")).isEqualTo("800.000 0.000");
    }

    @Test
    void anExitThatBuysIsSuspendedLikeOneThatSells() {
        sellShortToAnn();
        JsonObject target = order("buy", "9", "1").put("reduceOnly", true);
        String exit = place(sam, target);
        long before = get(sam, "/v1/account").getLong("sequence");

        String cover = place(sam, order("buy", "9.50", "100"));
        String second = place(sam, target);
        assertThat(get(sam, exit).getBoolean("suspended")).isTrue();
        assertThat(get(sam, second).getBoolean("suspended")).isTrue();
        expect(200, gateway.call("DELETE", cover, sam, null));

        assertThat(get(sam, exit).fieldNames()).doesNotContain("suspended");
        assertThat(get(sam, "/v1/events?after=" + before).getJsonArray("events").stream()
                        .map(event -> fields((JsonObject) event, "event", "suspended")))
                .containsExactly(
                        "replaced true",
                        "accepted null",
                        "accepted true",
                        "cancelled null",
                        "replaced null",
                        "replaced null");
    }

    private void lend() {
        expect(201, gateway.call("POST", "/v1/deposits", operator, deposit(0, "ACME", "1000", 1)));
    }

    private void sellShortToAnn() {
        lend();
        expect(201, sellShort("10", "100"));
        place(ann, order("buy", "10", "100"));
    }

    private Answer sellShort(String price, String quantity) {
        return gateway.call(
                "POST", "/v1/order", sam, order("sell", price, quantity).put("sellShort", true));
    }

    private Answer withdraw(String path, String token, String asset, String amount) {
        return gateway.call("POST", path, token, JsonObject.of("asset", asset, "amount", amount, "reference", "out"));
    }

    private Answer limit(String token, String amount) {
        return gateway.call("PUT", ofSam + "/creditLimit", token, JsonObject.of("asset", "USD", "creditLimit", amount));
    }

    private JsonObject margin() {
        return get(sam, "/v1/account").getJsonObject("margin");
    }

    /** Returns the path of the order. */
    private String place(String token, JsonObject order) {
        return "/v1/orders/"
                + expect(201, gateway.call("POST", "/v1/order", token, order))
                        .json()
                        .getString("id");
    }

    private void set(String rule, JsonObject body) {
        expect(200, change(rule, body));
    }

    private Answer change(String rule, JsonObject body) {
        return gateway.call("PUT", "/v1/instruments/ACMEUSD/" + rule, operator, body);
    }

    private JsonObject get(String token, String path) {
        return expect(200, gateway.call("GET", path, token, null)).json();
    }

    private static String detail(Answer refused, String code) {
        assertThat(refused.code()).isEqualTo(code);
        return refused.json().getString("detail");
    }

    private static String fields(JsonObject json, String... names) {
        return Stream.of(names).map(name -> String.valueOf(json.getValue(name))).collect(Collectors.joining(" "));
    }
}
