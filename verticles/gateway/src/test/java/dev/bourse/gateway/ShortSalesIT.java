package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A demo account sells short, is marked, may only reduce, and covers from its collateral. */
class ShortSalesIT {

    @Test
    void theAccountAndItsEventsShowTheCollateral() throws Exception {
        try (TestGateway gateway = TestGateway.inMemory(TestGateway.UNLIMITED)) {
            String operator = gateway.operator();
            gateway.openMarket(operator);
            String ann = gateway.user(operator, "ann", "trader");
            gateway.openAccount(operator, ann);
            String sam = expect(201, gateway.call("POST", "/v1/demo", Map.of(), ""))
                    .json()
                    .getString("accessToken");
            String limit = "/v1/accounts/" + get(gateway, sam, "/v1/account").getInteger("account") + "/shortLimit";
            JsonObject sale = order("sell", "2000", "100").put("sellShort", true);
            JsonObject low = JsonObject.of("asset", "USD", "maxShortValue", "10");

            expect(403, gateway.call("PUT", limit, sam, low));
            assertThat(gateway.call("PUT", limit, operator, low.copy().put("maxShortValue", "2000000000000000"))
                            .json()
                            .getString("detail"))
                    .isEqualTo("maxShortValue is at most 1152921504606846.976");
            assertThat(expect(200, gateway.call("PUT", limit, operator, low))
                            .json()
                            .getJsonObject("before"))
                    .isEqualTo(JsonObject.of("maxShortValue", "200000.000"));
            assertThat(gateway.call("POST", "/v1/order", sam, sale).json().getString("detail"))
                    .endsWith("at most 10.000");
            expect(200, gateway.call("PUT", limit, operator, low.put("maxShortValue", "200000")));
            assertThat(gateway.call("POST", "/v1/orders/preview", sam, sale)
                            .json()
                            .getString("collateral"))
                    .isEqualTo("100000.000");
            expect(201, gateway.call("POST", "/v1/order", sam, sale));
            expect(201, gateway.call("POST", "/v1/order", ann, order("buy", "2000", "100")));
            set(gateway, operator, "priceBand", JsonObject.of("referencePrice", "2400"));
            long before = get(gateway, sam, "/v1/account").getLong("sequence");
            set(gateway, operator, "phase", JsonObject.of("phase", "closed"));

            assertUncovered(gateway, sam, before);

            set(gateway, operator, "phase", JsonObject.of("phase", "continuous"));
            assertThat(gateway.call("POST", "/v1/order", sam, sale.put("price", "2400"))
                            .code())
                    .isEqualTo("reduce-only");
            expect(201, gateway.call("POST", "/v1/order", ann, order("sell", "2400", "100")));
            expect(201, gateway.call("POST", "/v1/order", sam, order("buy", "2400", "100")));
            assertThat(get(gateway, sam, "/v1/account").getBoolean("reduceOnly"))
                    .isFalse();

            assertBracket(gateway, sam, ann);
            assertThatAnExitThatBuysIsSuspendedLikeOneThatSells(gateway, sam);
        }
    }

    private static void assertBracket(TestGateway gateway, String sam, String ann) {
        JsonObject sale = order("sell", "2400", "10").put("sellShort", true).put("stopLossPrice", "2500");
        assertThat(gateway.call("POST", "/v1/order", sam, sale).json().getString("detail"))
                .isEqualTo("The stop loss of a short sale needs a limit");
        String id = expect(201, gateway.call("POST", "/v1/order", sam, sale.put("stopLossLimitPrice", "2550")))
                .json()
                .getString("id");
        expect(201, gateway.call("POST", "/v1/order", ann, order("buy", "2400", "10")));

        JsonObject exit = get(gateway, sam, "/v1/orders").getJsonArray("orders").getJsonObject(0);
        assertThat(fields(exit, "side", "orderType", "quantity", "stopPrice", "price", "parentId"))
                .isEqualTo("buy stop-limit 10.0 2500.00 2550.00 " + id);
    }

    private static void assertThatAnExitThatBuysIsSuspendedLikeOneThatSells(TestGateway gateway, String sam) {
        expect(200, gateway.call("DELETE", "/v1/orders/all", sam, null));
        JsonObject target = order("buy", "2300", "1").put("reduceOnly", true);
        String exit = place(gateway, sam, target);
        long before = get(gateway, sam, "/v1/account").getLong("sequence");

        String cover = place(gateway, sam, order("buy", "2350", "10"));
        String second = place(gateway, sam, target);
        assertThat(get(gateway, sam, exit).getBoolean("suspended")).isTrue();
        assertThat(get(gateway, sam, second).getBoolean("suspended")).isTrue();
        expect(200, gateway.call("DELETE", cover, sam, null));

        assertThat(get(gateway, sam, exit).fieldNames()).doesNotContain("suspended");
        assertThat(get(gateway, sam, "/v1/events?after=" + before).getJsonArray("events").stream()
                        .map(event -> fields((JsonObject) event, "event", "suspended")))
                .containsExactly(
                        "replaced true",
                        "accepted null",
                        "accepted true",
                        "cancelled null",
                        "replaced null",
                        "replaced null");
    }

    /** Returns the path of the order. */
    private static String place(TestGateway gateway, String token, JsonObject order) {
        return "/v1/orders/"
                + expect(201, gateway.call("POST", "/v1/order", token, order))
                        .json()
                        .getString("id");
    }

    private static void assertUncovered(TestGateway gateway, String sam, long before) {
        JsonObject account = get(gateway, sam, "/v1/account");
        assertThat(account.getBoolean("reduceOnly")).isTrue();
        JsonObject shortSales = account.getJsonArray("shortSales").getJsonObject(0);
        assertThat(fields(shortSales, "shortValue", "requiredCollateral", "collateral", "shortfall"))
                .isEqualTo("240000.000 360000.000 299800.000 12200.000");
        List<JsonObject> events =
                get(gateway, sam, "/v1/events?balances=true&after=" + before).getJsonArray("events").stream()
                        .map(JsonObject.class::cast)
                        .toList();
        assertThat(fields(events.getFirst(), "event", "symbol", "quantity", "price", "value"))
                .isEqualTo("marked ACMEUSD 100.0 2400.00 240000.000");
        assertThat(fields(events.getLast(), "event", "reduceOnly", "shortSales"))
                .isEqualTo("collateral true " + shortSales);
    }

    private static void set(TestGateway gateway, String operator, String rule, JsonObject body) {
        expect(200, gateway.call("PUT", "/v1/instruments/ACMEUSD/" + rule, operator, body));
    }

    private static JsonObject get(TestGateway gateway, String token, String path) {
        return expect(200, gateway.call("GET", path, token, null)).json();
    }

    private static String fields(JsonObject json, String... names) {
        return Stream.of(names).map(name -> String.valueOf(json.getValue(name))).collect(Collectors.joining(" "));
    }
}
