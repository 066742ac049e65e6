package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code docs/concepts/orders.md} describes, by REST and WebSocket with the real core. */
class OrderOptionsIT {
    private static TestGateway gateway;
    private static String ann;
    private static String bob;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.inMemory(TestGateway.UNLIMITED);
        String operator = gateway.operator();
        gateway.openMarket(operator);
        ann = gateway.user(operator, "ann", "trader");
        bob = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, ann);
        gateway.openAccount(operator, bob);
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @BeforeEach
    void emptyTheBook() {
        expect(200, gateway.call("DELETE", "/v1/orders/all", ann, null));
        expect(200, gateway.call("DELETE", "/v1/orders/all", bob, null));
        trade("100");
    }

    @Test
    void anExitSaysThatItIsSuspendedWhileAnotherOrderHasItsShares() throws Exception {
        String all = expect(200, gateway.call("GET", "/v1/account", ann, null)).json().getJsonArray("balances").stream()
                .map(JsonObject.class::cast)
                .filter(balance -> !balance.getString("asset").equals("USD"))
                .findFirst()
                .orElseThrow()
                .getString("available");
        String exit = place(ann, order("sell", "105", all).put("reduceOnly", true));
        try (SocketClient client = new SocketClient(gateway).logIn(ann)) {
            client.send("{\"type\":\"subscribe\"}");
            client.next();

            String sale = place(ann, order("sell", "103", "1"));
            assertThat(fields(client.next(), "orderId", "event", "suspended")).isEqualTo(exit + " replaced true");
            assertThat(read(exit).getBoolean("suspended")).isTrue();

            expect(200, gateway.call("DELETE", "/v1/orders/" + sale, ann, null));
            assertThat(read(exit).fieldNames()).doesNotContain("suspended");
        }
    }

    @Test
    void aSaleIsAnsweredWithItsOwnOrderHoweverManyExitsItSuspends() throws Exception {
        String operator = gateway.operator();
        String cleo = gateway.user(operator, "cleo", "trader");
        gateway.openAccount(operator, cleo);
        for (int i = 0; i < 100; i++) {
            place(cleo, order("sell", "105", "10").put("reduceOnly", true));
        }

        String sale = place(cleo, order("sell", "103", "1000"));

        JsonObject open = expect(200, gateway.call("GET", "/v1/orders/" + sale, cleo, null))
                .json();
        assertThat(fields(open, "price", "quantity")).isEqualTo("103.00 1000.0");
        expect(200, gateway.call("DELETE", "/v1/orders/all", cleo, null));
    }

    @Test
    void theExitOfABracketIsAnOcoOrderThatCanBeChanged() throws Exception {
        try (SocketClient client = new SocketClient(gateway).logIn(ann)) {
            String entry = place(
                    ann,
                    order("buy", "100", "2")
                            .put("takeProfitPrice", "105")
                            .put("stopLossPrice", "97")
                            .put("stopLossLimitPrice", "96"));
            assertThat(fields(read(entry), "takeProfitPrice", "stopLossPrice")).isEqualTo("105.00 97.00");
            client.send("{\"type\":\"subscribe\"}");
            client.next();

            place(bob, order("sell", "100", "2"));

            assertThat(client.next().getString("event")).isEqualTo("executed");
            JsonObject exit = client.next();
            assertThat(fields(
                            exit, "event", "orderType", "quantity", "price", "stopPrice", "stopLimitPrice", "parentId"))
                    .isEqualTo("accepted oco 2.0 105.00 97.00 96.00 " + entry);
            expect(
                    200,
                    gateway.call(
                            "PUT", "/v1/orders/" + exit.getString("orderId"), ann, JsonObject.of("stopPrice", "99")));
            assertThat(fields(client.next(), "event", "stopPrice", "stopLimitPrice"))
                    .isEqualTo("replaced 99.00 98.00");

            trade("99");

            assertThat(fields(read(exit.getString("orderId")), "price", "triggered"))
                    .isEqualTo("98.00 true");
        }
    }

    @Test
    void aTrailingStopForAnAmountShowsItsStopPriceAndIsPlacedOnce() {
        JsonObject order = JsonObject.of("symbol", "ACMEUSD", "side", "sell", "orderType", "stop")
                .put("amount", "200")
                .put("trailingDistance", "2")
                .put("clientOrderId", "trail");
        String id = place(ann, order);

        trade("103");

        assertThat(fields(read(id), "quantity", "stopPrice", "trailingDistance"))
                .isEqualTo("2.0 101.00 2.00");
        assertThat(fields(post("/v1/order", order), "id", "repeated")).isEqualTo(id + " true");
        assertThat(gateway.call("POST", "/v1/order", ann, order.put("trailingDistance", "3"))
                        .code())
                .isEqualTo("duplicate-client-order-id");
    }

    @Test
    void aReplaceChangesTheTermsAndAMassCancelObeysItsSide() throws Exception {
        String buy =
                place(ann, order("buy", "99", "10").put("displayQuantity", "2").put("takeProfitPrice", "105"));
        String stop = place(
                ann, order("sell", "95", "1").put("orderType", "stop-limit").put("trailingDistance", "4"));
        try (SocketClient client = new SocketClient(gateway).logIn(ann)) {
            client.send("{\"type\":\"subscribe\"}");
            client.next();

            expect(
                    200,
                    gateway.call(
                            "PUT",
                            "/v1/orders/" + buy,
                            ann,
                            JsonObject.of("displayQuantity", "3", "stopLossPrice", "97")));
            post(
                    "/v1/orders/batch",
                    JsonObject.of(
                            "commands",
                            JsonArray.of(JsonObject.of("replace", JsonObject.of("id", stop, "trailingBps", 200)))));

            assertThat(fields(client.next(), "event", "displayQuantity", "stopLossPrice", "keptPriority"))
                    .isEqualTo("replaced 3.0 97.00 false");
        }
        assertThat(fields(read(buy), "displayQuantity", "takeProfitPrice", "stopLossPrice"))
                .isEqualTo("3.0 105.00 97.00");
        assertThat(read(stop).getMap())
                .containsEntry("stopPrice", "98.00")
                .containsEntry("trailingBps", 200)
                .doesNotContainKey("trailingDistance");
        assertThat(gateway.call("PUT", "/v1/orders/" + stop, ann, JsonObject.of("stopPrice", "100"))
                        .code())
                .isEqualTo("stop-would-trigger");

        expect(200, gateway.call("DELETE", "/v1/orders/all?side=sell", ann, null));
        assertThat(read(stop).getString("status")).isEqualTo("cancelled");
        assertThat(read(buy).getString("status")).isEqualTo("new");
    }

    @Test
    void aDryRunHasTheCostOrTheReasonForARejection() {
        place(bob, order("sell", "100", "1"));
        place(bob, order("sell", "101", "1"));

        JsonObject accepted = post("/v1/orders/preview", order("buy", "101", "3"));
        JsonObject rejected = post("/v1/orders/preview", order("buy", "200", "3"));

        assertThat(fields(accepted, "accepted", "filledQuantity", "remainingQuantity", "fee", "total", "held"))
                .isEqualTo("true 2.0 1.0 0.402 201.402 303.606");
        assertThat(accepted.getJsonArray("fills"))
                .containsExactly(
                        JsonObject.of("price", "100.00", "quantity", "1.0"),
                        JsonObject.of("price", "101.00", "quantity", "1.0"));
        assertThat(fields(rejected.getJsonObject("problem"), "code", "field")).isEqualTo("price-collar price");
    }

    @Test
    void eachCommandOfABatchHasItsOwnResult() {
        String id = place(ann, order("buy", "95", "1"));
        JsonArray commands = JsonArray.of(
                JsonObject.of("place", order("buy", "96", "1").put("clientOrderId", "brief")),
                JsonObject.of("place", order("buy", "96.01", "1")),
                JsonObject.of("place", order("sell", "101", "99999")),
                JsonObject.of("replace", JsonObject.of("id", id, "price", "94")),
                JsonObject.of("cancel", JsonObject.of("id", "client:brief")));

        JsonArray results =
                post("/v1/orders/batch", JsonObject.of("commands", commands)).getJsonArray("results");

        assertThat(results)
                .map(result -> ((JsonObject) result).getInteger("status"))
                .containsExactly(201, 400, 422, 200, 200);
        assertThat(read(id).getString("price")).isEqualTo("94.00");
    }

    @Test
    void theDeadMansSwitchCancelsAllOrders() {
        String id = place(ann, order("buy", "100", "1"));
        JsonObject set = post("/v1/orders/cancelAfter", JsonObject.of("seconds", 2));
        assertThat(set.getLong("cancelTime") - set.getLong("time")).isEqualTo(2_000_000);

        gateway.nowNanos.addAndGet(2_000_000_000L);

        assertThat(place(bob, order("sell", "100", "1"))).isNotEqualTo(id);
        assertThat(read(id).getString("cancelReason")).isEqualTo("dead-mans-switch");
    }

    @Test
    void aClosedConnectionCancelsOnlyItsOwnOrders() throws Exception {
        String other = place(ann, order("buy", "95", "1"));
        SocketClient client = new SocketClient(gateway).logIn(ann);
        String id = client.placeUntilDisconnect(5, order("buy", "96", "1"));
        assertThat(fields(read(id), "status", "cancelOnDisconnect")).isEqualTo("new true");

        client.close();

        await().until(() -> fields(read(id), "cancelReason"), equalTo("disconnected"));
        assertThat(read(other).getString("status")).isEqualTo("new");
    }

    @Test
    void aSilentClientCountsAsDisconnected() throws Exception {
        try (SocketClient client = new SocketClient(gateway).logIn(ann)) {
            String id = client.placeUntilDisconnect(5, order("buy", "96", "1"));

            gateway.nowNanos.addAndGet(6_000_000_000L);

            assertThat(client.closed.get(60, TimeUnit.SECONDS)).startsWith("4009 ");
            await().until(() -> fields(read(id), "cancelReason"), equalTo("disconnected"));
        }
    }

    private static void trade(String price) {
        place(bob, order("buy", price, "1"));
        place(ann, order("sell", price, "1"));
    }

    private static String place(String token, JsonObject order) {
        return expect(201, gateway.call("POST", "/v1/order", token, order))
                .json()
                .getString("id");
    }

    private static JsonObject post(String path, JsonObject body) {
        return expect(200, gateway.call("POST", path, ann, body)).json();
    }

    private static JsonObject read(String id) {
        return expect(200, gateway.call("GET", "/v1/orders/" + id, ann, null)).json();
    }

    private static String fields(JsonObject json, String... names) {
        return Stream.of(names).map(name -> String.valueOf(json.getValue(name))).collect(Collectors.joining(" "));
    }
}
