package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.ApiKey;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Corporate actions by REST. Ann has bought a share of ACMEUSD at 10.00. Its tick is 0.05. */
class CorporateActionsIT {
    private static final String ACTIONS = "/v1/corporateActions";
    private static final String SPLIT = "'type':'split','newShares':2,'oldShares':1";

    private TestGateway gateway;
    private String operator;
    private String ann;
    private String bob;

    @BeforeEach
    void start() throws Exception {
        gateway = TestGateway.inMemory(TestGateway.UNLIMITED);
        operator = gateway.operator();
        gateway.openMarket(operator);
        ann = gateway.user(operator, "ann", "trader");
        bob = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, ann);
        gateway.openAccount(operator, bob);
        place(bob, order("sell", "10.00", "1"));
        place(ann, order("buy", "10.00", "1"));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void ordersEventsPositionsAndKeysFollowEachKindOfAction() {
        String bid = "/v1/orders/" + place(ann, order("buy", "9.90", "5"));
        ApiKey key = gateway.key(ann, json("'symbols':['ACMEUSD']"));
        String value = fields(position(), "marketValue", "unrealisedProfit", "dayProfit");

        String split = now(SPLIT).getString("id");
        assertThat(fields(lastEvent(), "event", "corporateAction", "reason", "price", "remainingQuantity"))
                .isEqualTo("replaced " + split + " split 4.95 10.0");
        assertThat(fields(position(), "quantity", "markPrice")).isEqualTo("2002.0 5.00");
        assertThat(fields(position(), "marketValue", "unrealisedProfit", "dayProfit"))
                .isEqualTo(value);

        now("'type':'dividend','amount':'0.10'");
        assertThat(fields(lastEvent(), "reason", "price")).isEqualTo("dividend 4.85");
        assertThat(position().getString("dividends")).isEqualTo("200.200");

        now("'type':'symbol-change','newSymbol':'APEX'");
        assertThat(fields(get(bid), "symbol", "status", "price", "quantity")).isEqualTo("APEX new 4.85 10.0");
        for (String symbol : List.of("ACMEUSD", "APEX")) {
            expect(
                    201,
                    gateway.signed(
                            key, "POST", "/v1/order", order("sell", "6.00", "1").put("symbol", symbol)));
        }

        now("'type':'split','newShares':1,'oldShares':8");
        assertThat(fields(lastEvent(), "event", "symbol", "reason")).isEqualTo("cancelled APEX corporate-action");
        assertThat(get("/v1/orders").getJsonArray("orders")).isEmpty();
        assertThat(fields(position(), "symbol", "quantity", "markPrice")).isEqualTo("APEX 250.2 39.20");
    }

    @Test
    void aSuspendedExitSaysSoInTheEventOfASplit() {
        String offer = place(ann, order("sell", "10.40", "1001"));
        String exit = place(ann, order("sell", "10.50", "1").put("reduceOnly", true));

        now(SPLIT);
        expect(200, gateway.call("DELETE", "/v1/orders/" + offer, ann, null));

        assertThat(get("/v1/events?after=0").getJsonArray("events").stream()
                        .map(JsonObject.class::cast)
                        .filter(event -> exit.equals(event.getString("orderId")))
                        .map(event -> fields(event, "event", "price", "suspended")))
                .containsExactly("accepted 10.50 true", "replaced 5.25 true", "replaced 5.25 null");
    }

    @Test
    void aScheduledActionIsListedAndCanBeCancelledButNotRepeated() {
        JsonObject later = json("'symbol':'ACMEUSD','exDate':'2099-01-05'," + SPLIT);
        JsonObject action =
                expect(201, gateway.call("POST", ACTIONS, operator, later)).json();

        assertThat(gateway.call("POST", ACTIONS, operator, later).status()).isEqualTo(409);
        assertThat(gateway.call("POST", ACTIONS, ann, later).status()).isEqualTo(403);
        assertThat(gateway.call("POST", ACTIONS, operator, json("'symbol':'ACMEUSD'," + SPLIT))
                        .field())
                .isEqualTo("exDate");
        long time = action.getLong("updateTime");
        assertThat(get(ACTIONS + "?status=scheduled&startTime=" + time).getJsonArray("actions"))
                .containsExactly(action);
        assertThat(get(ACTIONS + "?startTime=" + (time + 1)).getJsonArray("actions"))
                .isEmpty();
        assertThat(gateway.call("DELETE", ACTIONS + "/" + action.getString("id"), operator, null)
                        .json()
                        .getString("status"))
                .isEqualTo("cancelled");
    }

    @Test
    void noInstrumentGetsASymbolThatTheAnalysisOrAPathCannotHave() {
        JsonObject change = json("'symbol':'ACMEUSD','type':'symbol-change','now':true");
        JsonObject listing = json("'base':'ACME','quote':'USD','tickSize':'0.01','lotSize':'1'");
        for (String symbol : List.of("A,B", "A\"B", "A\\B", "^INDEX", "..")) {
            assertThat(expect(400, gateway.call("POST", ACTIONS, operator, change.put("newSymbol", symbol)))
                            .field())
                    .isEqualTo("newSymbol");
            assertThat(expect(400, gateway.call("POST", "/v1/instruments", operator, listing.put("symbol", symbol)))
                            .field())
                    .isEqualTo("symbol");
        }
    }

    @Test
    void aSplitEndsAnAlgorithmWhichCountsItsFillsInTheOldShares() {
        JsonObject iceberg =
                json("'symbol':'ACMEUSD','side':'buy','quantity':'100','price':'9.90','algorithm':'iceberg',"
                        + "'displayQuantity':'10','durationSeconds':600");
        String parent = "/v1/routing/orders/"
                + expect(201, gateway.call("POST", "/v1/routing/orders", ann, iceberg))
                        .json()
                        .getString("id");
        await().until(() -> get("/v1/orders").getJsonArray("orders").size(), equalTo(1));
        place(bob, order("sell", "9.90", "3"));

        now(SPLIT);

        await().untilAsserted(() -> {
            gateway.nowNanos.addAndGet(1_000_000_000);
            assertThat(fields(get(parent), "status", "reason", "filledQuantity"))
                    .isEqualTo("cancelled corporate-action 3.0");
        });
        assertThat(get("/v1/orders").getJsonArray("orders")).isEmpty();
    }

    private JsonObject now(String terms) {
        return expect(201, gateway.call("POST", ACTIONS, operator, json("'symbol':'ACMEUSD','now':true," + terms)))
                .json();
    }

    private JsonObject position() {
        return get("/v1/positions").getJsonArray("positions").getJsonObject(0);
    }

    private JsonObject lastEvent() {
        return (JsonObject) get("/v1/events?after=0").getJsonArray("events").stream()
                .toList()
                .getLast();
    }

    private JsonObject get(String path) {
        return expect(200, gateway.call("GET", path, ann, null)).json();
    }

    private String place(String token, JsonObject order) {
        return expect(201, gateway.call("POST", "/v1/order", token, order))
                .json()
                .getString("id");
    }

    private static JsonObject json(String fields) {
        return new JsonObject("{" + fields.replace('\'', '"') + "}");
    }

    private static String fields(JsonObject json, String... names) {
        return Arrays.stream(names).map(json::getString).collect(Collectors.joining(" "));
    }
}
