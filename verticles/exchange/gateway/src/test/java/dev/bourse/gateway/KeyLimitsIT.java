package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.TestGateway.ApiKey;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits of an API key by REST. The last price is 30.00, and so is the best ask. */
class KeyLimitsIT {
    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;
    private static int traders;

    private String trader;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(folder, TestGateway.UNLIMITED);
        operator = gateway.operator();
        gateway.openMarket(operator);
        expect(201, gateway.call("POST", "/v1/assets", operator, JsonObject.of("symbol", "EUR", "decimals", 2)));
        JsonObject listing = JsonObject.of("symbol", "ACMEEUR", "base", "ACME", "quote", "EUR", "tickSize", "0.01");
        listing.put("lotSize", "1").put("makerFeeBps", 0).put("takerFeeBps", 0);
        expect(201, gateway.call("POST", "/v1/instruments", operator, listing));
        expect(201, gateway.call("POST", "/v1/order", newTrader(), order("sell", "30.00", "500")));
        expect(201, gateway.call("POST", "/v1/order", newTrader(), order("buy", "30.00", "1")));
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @BeforeEach
    void signIn() {
        trader = newTrader();
    }

    @Test
    void ordersBatchesAndChangesShareTheValueOfTheDayAndTheOwnerIsNotLimited() {
        ApiKey key = gateway.key(trader, JsonObject.of("asset", "USD", "maxDayValue", "100"));
        JsonObject place = JsonObject.of("place", order("buy", "30.00", "2"));

        JsonArray results = gateway.signed(
                        key, "POST", "/v1/orders/batch", JsonObject.of("commands", JsonArray.of(place, place)))
                .json()
                .getJsonArray("results");

        assertThat(results.getJsonObject(0).getInteger("status")).isEqualTo(201);
        assertThat(results.getJsonObject(1).encode()).contains("key-max-day-value", "expected at most 40.00");
        String own = expect(201, gateway.call("POST", "/v1/order", trader, order("sell", "40.00", "10")))
                .json()
                .getString("id");
        assertThat(gateway.signed(key, "PUT", "/v1/orders/" + own, JsonObject.of("price", "31.00"))
                        .code())
                .isEqualTo("key-max-day-value");
        expect(200, gateway.signed(key, "PUT", "/v1/orders/" + own, JsonObject.of("quantity", "9")));
    }

    @Test
    void anErrorNamesWhatTheKeyAllows() {
        JsonObject limits =
                JsonObject.of("symbols", JsonArray.of("ACMEUSD"), "maxOrderValue", "100.000", "collarBps", 100);
        ApiKey key = gateway.key(trader, limits);

        assertThat(detail(place(key, order("buy", "30.35", "1")))).endsWith("expected at most 30.30");
        assertThat(detail(place(key, order("buy", "30.00", "4")))).endsWith("expected at most 100.000");
        assertThat(detail(place(key, order("buy", "30.00", "1").put("symbol", "ACMEEUR"))))
                .isEqualTo("The API key may not trade ACMEEUR, only [ACMEUSD]");
        assertThat(gateway.signed(key, "GET", "/v1/keys", null)
                        .json()
                        .getJsonArray("keys")
                        .getJsonObject(0)
                        .getJsonObject("limits"))
                .isEqualTo(limits.put("asset", "USD"));
    }

    @Test
    void aKeyHasNoWayAroundItsLimits() {
        JsonObject limits = JsonObject.of("asset", "USD", "maxDayValue", "100");
        ApiKey key = gateway.key(trader, limits);

        assertThat(place(key, order("buy", "30.00", "1").put("symbol", "ACMEEUR"))
                        .code())
                .isEqualTo("key-restricted");
        assertThat(gateway.signed(key, "POST", "/v1/allocations", new JsonObject())
                        .code())
                .isEqualTo("key-restricted");
        assertThat(gateway.signed(key, "POST", "/v1/keys", new JsonObject()).code())
                .isEqualTo("scope-missing");
        assertThat(create(JsonObject.of("limits", limits, "scopes", JsonArray.of("trade", "withdraw"))))
                .isEqualTo("scopes");
    }

    @Test
    void aLimitThatCannotBeObeyedIsRefused() {
        assertThat(create(JsonObject.of("limits", new JsonObject()))).isEqualTo("limits");
        assertThat(create(JsonObject.of("limits", JsonObject.of("maxDayValue", "1"))))
                .isEqualTo("asset");
        assertThat(create(JsonObject.of("limits", JsonObject.of("asset", "USD", "maxDayValue", "0.0001"))))
                .isEqualTo("maxDayValue");
        assertThat(create(JsonObject.of("limits", JsonObject.of("symbols", JsonArray.of("NONE")))))
                .isEqualTo("symbols");
    }

    private static String newTrader() {
        String token = gateway.user(operator, "trader-" + traders++, "trader");
        gateway.openAccount(operator, token);
        return token;
    }

    /** Returns the field that is refused. */
    private String create(JsonObject key) {
        return gateway.call("POST", "/v1/keys", trader, key).field();
    }

    private static Answer place(ApiKey key, JsonObject order) {
        return gateway.signed(key, "POST", "/v1/order", order);
    }

    private static String detail(Answer answer) {
        return answer.json().getString("detail");
    }
}
