package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders by REST, with the real core. */
class OrdersIT {
    private static TestGateway gateway;
    private static String operator;
    private static String ann;
    private static String bob;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.inMemory(Map.of());
        operator = gateway.operator();
        gateway.openMarket(operator);
        // The tests use different prices, so there is no price band.
        expect(
                200,
                gateway.call(
                        "PUT",
                        "/v1/instruments/ACMEUSD/priceBand",
                        operator,
                        new JsonObject("{\"bandBps\":null,\"collarBps\":null}")));
        ann = gateway.user(operator, "ann", "trader");
        bob = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, ann);
        gateway.openAccount(operator, bob);
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void anOrderRestsAndTradesAndOnlyItsOwnerSeesIt() {
        JsonObject sell = expect(201, place(bob, order("sell", "10.05", "3"))).json();
        assertThat(sell.getString("status")).isEqualTo("new");
        assertThat(sell.getString("remainingQuantity")).isEqualTo("3.0");
        JsonObject buy = expect(201, place(ann, order("buy", "10.10", "2.5"))).json();
        assertThat(buy.getString("status")).isEqualTo("filled");
        assertThat(buy.getString("filledQuantity")).isEqualTo("2.5");
        JsonArray executions = gateway.call("GET", "/v1/execution?orderId=" + buy.getString("id"), ann, null)
                .json()
                .getJsonArray("executions");
        assertThat(executions).hasSize(1);
        JsonObject execution = executions.getJsonObject(0);
        assertThat(execution.getString("price")).isEqualTo("10.05");
        assertThat(execution.getString("quantity")).isEqualTo("2.5");
        assertThat(execution.getString("value")).isEqualTo("25.125");
        assertThat(execution.getString("fee")).isEqualTo("0.051");
        assertThat(execution.getString("liquidity")).isEqualTo("taker");
        JsonObject rest = gateway.call("GET", "/v1/orders/" + sell.getString("id"), bob, null)
                .json();
        assertThat(rest.getString("filledQuantity")).isEqualTo("2.5");
        assertThat(gateway.call("GET", "/v1/orders/" + sell.getString("id"), ann, null)
                        .code())
                .isEqualTo("unknown-order");
        assertThat(gateway.call("DELETE", "/v1/orders/" + sell.getString("id"), ann, null)
                        .code())
                .isEqualTo("unknown-order");
        expect(200, gateway.call("DELETE", "/v1/orders/" + sell.getString("id"), bob, null));
        assertThat(gateway.call("GET", "/v1/orders?status=open", bob, null)
                        .json()
                        .getJsonArray("orders"))
                .isEmpty();
    }

    @Test
    void anOrderThatIsSentTwiceWithItsClientOrderIdIsPlacedOnce() {
        JsonObject body = order("buy", "1.00", "1").put("clientOrderId", "100");
        JsonObject first = expect(201, place(ann, body)).json();
        JsonObject again = expect(200, place(ann, body)).json();
        assertThat(again.getString("id")).isEqualTo(first.getString("id"));
        assertThat(again.getBoolean("repeated")).isTrue();
        Answer other = place(ann, order("buy", "1.00", "2").put("clientOrderId", "100"));
        assertThat(other.status()).isEqualTo(409);
        assertThat(other.code()).isEqualTo("duplicate-client-order-id");
        expect(200, gateway.call("DELETE", "/v1/orders?symbol=ACMEUSD", ann, null));
    }

    @Test
    void anOrderWithAUsedIdIsARepetitionOnlyIfAllFieldsAreEqual() {
        JsonObject body = order("buy", "1.00", "2").put("clientOrderId", "every field");
        expect(201, place(ann, body));
        for (String change : List.of(
                "{\"timeInForce\":\"gtd\",\"expireTime\":4102444800000000}",
                "{\"minimumQuantity\":\"1\"}",
                "{\"displayQuantity\":\"1\"}",
                "{\"selfTradePrevention\":\"cancel-both\"}",
                "{\"postOnly\":true}",
                "{\"side\":\"sell\"}",
                "{\"price\":\"1.05\"}")) {
            Answer other = place(ann, body.copy().mergeIn(new JsonObject(change)));
            assertThat(other.code()).as(change).isEqualTo("duplicate-client-order-id");
        }
        expect(200, place(ann, body));
        expect(200, gateway.call("DELETE", "/v1/orders/client:every%20field", ann, null));
    }

    @Test
    void anOrderIsFoundChangedAndCancelledByItsClientOrderId() {
        String uuid = "6f1c2b9e-6a0b-4c9e-9d3e-1b2a3c4d5e6f";
        String path = "/v1/orders/client:" + uuid;
        for (String id : List.of("9223372036854775807", "1", uuid)) {
            expect(201, place(ann, order("buy", "1.00", "2").put("clientOrderId", id)));
        }
        JsonObject found = expect(200, gateway.call("GET", path, ann, null)).json();
        assertThat(found.getString("clientOrderId")).isEqualTo(uuid);
        JsonObject changed = expect(200, gateway.call("PUT", path, ann, new JsonObject().put("quantity", "3")))
                .json();
        assertThat(changed.getString("id")).isEqualTo(found.getString("id"));
        Answer zero = gateway.call(
                "PUT", path, ann, new JsonObject().put("quantity", 0).put("price", "1.05"));
        assertThat(zero.field()).isEqualTo("quantity");
        assertThat(gateway.call("GET", path, bob, null).code()).isEqualTo("unknown-order");
        JsonObject cancelled =
                expect(200, gateway.call("DELETE", path, ann, null)).json();
        assertThat(cancelled.getString("id")).isEqualTo(found.getString("id"));
        assertThat(cancelled.getString("cancelledQuantity")).isEqualTo("3.0");
        assertThat(gateway.call("DELETE", path, ann, null).code()).isEqualTo("unknown-order");
        expect(200, gateway.call("DELETE", "/v1/orders?symbol=ACMEUSD", ann, null));
    }

    @Test
    void anAnswerHasTheAveragePriceTheValueAndTheFee() {
        // Given a sale of 3 at two prices
        expect(201, place(bob, order("sell", "30.00", "1")));
        expect(201, place(bob, order("sell", "30.05", "2")));

        // When 4 are bought
        JsonObject bought = expect(201, place(ann, order("buy", "30.05", "4"))).json();

        // Then the answer has the totals, and the cancellation has the executed quantity
        assertThat(bought.getString("filledQuantity")).isEqualTo("3.0");
        assertThat(bought.getString("value")).isEqualTo("90.100");
        assertThat(bought.getString("averagePrice")).isEqualTo("30.03333333");
        assertThat(bought.getString("fee")).isEqualTo("0.181");
        String path = "/v1/orders/" + bought.getString("id");
        assertThat(gateway.call("GET", path, ann, null).json().getString("averagePrice"))
                .isEqualTo("30.03333333");
        JsonObject cancelled =
                expect(200, gateway.call("DELETE", path, ann, null)).json();
        assertThat(cancelled.getString("filledQuantity")).isEqualTo("3.0");
        assertThat(cancelled.getString("cancelledQuantity")).isEqualTo("1.0");
    }

    @Test
    void anOrderIsChangedAndAllOrdersAreCancelled() {
        String id = expect(201, place(ann, order("buy", "2.00", "5"))).json().getString("id");
        JsonObject changed = expect(
                        200,
                        gateway.call(
                                "PUT",
                                "/v1/orders/" + id,
                                ann,
                                new JsonObject().put("price", 2.05).put("quantity", "4")))
                .json();
        assertThat(changed.getString("quantity")).isEqualTo("4.0");
        assertThat(gateway.call("GET", "/v1/orders/" + id, ann, null).json().getString("price"))
                .isEqualTo("2.05");
        expect(201, place(ann, order("buy", "2.00", "5")));
        assertThat(expect(200, gateway.call("DELETE", "/v1/orders/all", ann, null))
                        .json()
                        .getInteger("cancelledOrders"))
                .isEqualTo(2);
    }

    @Test
    void onlyTheCallForAllOrdersCancelsAllOrders() throws Exception {
        String eve = gateway.user(operator, "eve", "trader");
        gateway.openAccount(operator, eve);
        expect(201, place(eve, order("buy", "1.00", "1")));
        expect(201, place(eve, order("buy", "1.05", "1")));
        for (String path : List.of(
                "/v1/order",
                "/v1/orders/",
                "/v1/orders//",
                "/v1/orders/%20",
                "/v1/orders/0",
                "/v1/orders/x/..",
                "/v1/orders",
                "/v1/orders/",
                "/v1/orders?symbol=",
                "/v1/orders?symbol=NOTHING",
                "/v1/orders?symbl=ACMEUSD",
                "/v1/orders/all?symbol=ACMEUSD",
                "/v1/orders/all/")) {
            assertThat(gateway.call("DELETE", path, eve, null).status())
                    .as(path)
                    .isBetween(400, 405);
        }
        assertThat(gateway.call("DELETE", "/v1/orders/", eve, null).code()).isEqualTo("unknown-path");
        JsonObject one = new JsonObject().put("symbol", "ACMEUSD");
        assertThat(gateway.call("DELETE", "/v1/orders/all", eve, one).code()).isEqualTo("unexpected-body");
        try (SocketClient client = new SocketClient(gateway).logIn(eve)) {
            for (String mistake : List.of(
                    "'cancelAll','parameters':null",
                    "'cancelAll','parameters':{'symbol':null}",
                    "'cancelAll','parameters':{'symbl':'ACMEUSD'}",
                    "'cancelAll','body':{'symbol':'ACMEUSD'}",
                    "'cancelAll','parameter':{'symbol':'ACMEUSD'}",
                    "'cancelOrders'",
                    "'cancelOrders','parameters':{'symbol':''}",
                    "'cancelOrder','parameters':{'id':null}")) {
                client.send("{'type':'call','call':%s}".formatted(mistake).replace('\'', '"'));
                assertThat(client.next().getString("type")).as(mistake).isEqualTo("problem");
            }
        }
        assertThat(gateway.call("GET", "/v1/orders", eve, null).json().getJsonArray("orders"))
                .hasSize(2);

        assertThat(expect(200, gateway.call("DELETE", "/v1/orders?symbol=ACMEUSD", eve, null))
                        .json()
                        .getInteger("cancelledOrders"))
                .isEqualTo(2);
    }

    @Test
    void anUnknownSymbolIsRejected() {
        for (String list : List.of("/v1/orders", "/v1/execution")) {
            assertThat(gateway.call("GET", list + "?symbol=NOTHING", ann, null).code())
                    .isEqualTo("unknown-instrument");
        }
    }

    @Test
    void aZeroInAReplacementIsRejected() {
        String id = expect(201, place(ann, order("buy", "2.00", "5"))).json().getString("id");
        for (String field : List.of("price", "quantity", "stopPrice")) {
            JsonObject change = new JsonObject().put("price", "2.05").put(field, 0);
            assertThat(gateway.call("PUT", "/v1/orders/" + id, ann, change).field())
                    .isEqualTo(field);
        }
        assertThat(gateway.call("GET", "/v1/orders/" + id, ann, null).json().getString("price"))
                .isEqualTo("2.00");
        expect(200, gateway.call("DELETE", "/v1/orders/" + id, ann, null));
    }

    @Test
    void numbersAreReadExactlyAndNeverRounded() {
        String exact =
                "{\"symbol\":\"ACMEUSD\",\"side\":\"buy\",\"orderType\":\"limit\",\"price\":0.30000000000000000001,"
                        + "\"quantity\":1}";
        Answer rounded = gateway.call("POST", "/v1/order", Map.of("Authorization", "Bearer " + ann), exact);
        assertThat(rounded.status()).isEqualTo(400);
        assertThat(rounded.field()).isEqualTo("price");
        String wide = exact.replace("0.30000000000000000001", "0.15").replace("\"quantity\":1", "\"quantity\":1e1");
        assertThat(expect(201, gateway.call("POST", "/v1/order", Map.of("Authorization", "Bearer " + ann), wide))
                        .json()
                        .getString("quantity"))
                .isEqualTo("10.0");
        expect(200, gateway.call("DELETE", "/v1/orders/all", ann, null));
    }

    @ParameterizedTest
    @CsvSource({
        "price, 0.07, 400, price",
        "price, -1, 400, price",
        "price, 1e400, 400, price",
        "price, NaN, 400, price",
        "quantity, 0.05, 400, quantity",
        "price, 0, 400, price",
        "quantity, 0, 400, quantity",
        "quantity, 0.0, 400, quantity",
        "funds, 0, 400, funds",
        "stopPrice, 0, 400, stopPrice",
        "minimumQuantity, 0, 400, minimumQuantity",
        "displayQuantity, 0, 400, displayQuantity",
        "side, both, 400, side",
        "orderType, iceberg, 400, orderType",
        "timeInForce, gtx, 400, timeInForce",
        "symbol, NOTHING, 404, symbol",
        "clientOrderId, \u00e4, 400, clientOrderId",
        "clientOrderId, 1234567890123456789012345678901234567, 400, clientOrderId",
        "expireTime, 0, 400, expireTime",
        "stopPrice, 1.00, 400, stopPrice",
        "displayQuantity, 99, 400, displayQuantity",
        "quantity, 900000000, 422, ''",
        "colour, red, 400, colour",
    })
    void anErrorNamesTheInvalidField(String field, String value, int status, String named) {
        Answer answer = place(ann, order("buy", "1.00", "1").put(field, value));
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(status);
        assertThat(answer.field()).isEqualTo(named);
        assertThat(answer.json().getString("code")).isNotEmpty();
        assertThat(answer.headers().get("content-type")).isEqualTo("application/problem+json");
    }

    @Test
    void anErrorNamesTheMissingField() {
        JsonObject body = order("buy", "1.00", "1");
        body.remove("quantity");
        assertThat(place(ann, body).field()).isEqualTo("quantity");
        JsonObject withoutPrice = order("buy", "1.00", "1");
        withoutPrice.remove("price");
        assertThat(place(ann, withoutPrice).field()).isEqualTo("price");
    }

    @Test
    void ordersAreListedInPages() {
        String erin = gateway.user(operator, "erin", "trader");
        gateway.openAccount(operator, erin);
        for (int i = 0; i < 5; i++) {
            expect(201, place(erin, order("buy", "0.05", "1")));
        }
        JsonObject first = gateway.call("GET", "/v1/orders?limit=3", erin, null).json();
        assertThat(first.getJsonArray("orders")).hasSize(3);
        JsonObject second = gateway.call("GET", "/v1/orders?limit=3&after=" + first.getString("next"), erin, null)
                .json();
        assertThat(second.getJsonArray("orders")).hasSize(2);
        assertThat(second.containsKey("next")).isFalse();
    }

    @Test
    void anAccountDoesNotTradeWithItself() {
        String gina = gateway.user(operator, "gina", "trader");
        gateway.openAccount(operator, gina);
        String resting =
                expect(201, place(gina, order("sell", "900.00", "1"))).json().getString("id");
        expect(201, place(gina, order("buy", "900.00", "1")));
        assertThat(gateway.call("GET", "/v1/orders/" + resting, gina, null)
                        .json()
                        .getString("cancelReason"))
                .isEqualTo("self-trade");
        assertThat(place(gina, order("buy", "900.00", "1").put("selfTradePrevention", "none"))
                        .field())
                .isEqualTo("selfTradePrevention");
        expect(200, gateway.call("DELETE", "/v1/orders/all", gina, null));
    }

    @Test
    void aMarketOrderForTheCloseWaitsCanShrinkAndTradesInTheClosingAuction() {
        JsonObject buy = JsonObject.of(
                "symbol", "ACMEUSD", "side", "buy", "orderType", "market", "quantity", "3", "timeInForce", "cls");
        expect(201, place(bob, order("sell", "10.05", "1")));
        expect(201, place(ann, order("buy", "10.05", "1")));
        expect(200, gateway.call("DELETE", "/v1/orders?symbol=ACMEUSD", ann, null));
        expect(200, gateway.call("DELETE", "/v1/orders?symbol=ACMEUSD", bob, null));
        String path = "/v1/orders/" + expect(201, place(ann, buy)).json().getString("id");
        expect(200, gateway.call("PUT", path, ann, JsonObject.of("quantity", "2")));
        expect(201, place(bob, order("sell", "9.00", "1.5").put("timeInForce", "gfa")));

        for (String phase : List.of("closing-auction", "closed", "continuous")) {
            expect(200, gateway.call("PUT", "/v1/instruments/ACMEUSD/phase", operator, JsonObject.of("phase", phase)));
        }

        assertThat(gateway.call("GET", path, ann, null).json().getMap())
                .containsEntry("timeInForce", "cls")
                .containsEntry("filledQuantity", "1.5")
                .containsEntry("cancelReason", "unfilled")
                .doesNotContainKey("price");
    }

    private static Answer place(String token, JsonObject body) {
        return gateway.call("POST", "/v1/order", token, body);
    }
}
