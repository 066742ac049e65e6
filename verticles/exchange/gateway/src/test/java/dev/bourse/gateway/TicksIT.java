package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator changes the ticks of an instrument that has orders and trades. It was listed with a tick of 0.05. */
class TicksIT {
    private static final String MARKET = "/v1/instruments/ACMEUSD";

    private TestGateway gateway;
    private String operator;
    private String ann;
    private String bob;

    @BeforeEach
    void start() throws Exception {
        gateway = TestGateway.inMemory(Map.of());
        operator = gateway.operator();
        gateway.openMarket(operator);
        ann = gateway.user(operator, "ann", "trader");
        bob = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, ann);
        gateway.openAccount(operator, bob);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void aFinerTickChangesNoPriceAndNoBalance() {
        placed(bob, order("sell", "10.00", "1"));
        String filled = placed(ann, order("buy", "10.00", "1"));
        String resting = placed(ann, order("buy", "9.95", "2").put("takeProfitPrice", "10.50"));
        JsonObject balances = get("/v1/account", ann);
        JsonObject position =
                get("/v1/positions", ann).getJsonArray("positions").getJsonObject(0);

        assertThat(ticks("{'tickSize':'0.001'}").getInteger("cancelledOrders")).isZero();

        assertThat(instrument().getString("tickSize")).isEqualTo("0.001");
        assertThat(get("/v1/orders/" + filled, ann).getString("price")).isEqualTo("10.00");
        assertThat(get("/v1/orders/" + resting, ann).encode()).contains("\"9.950\"", "\"10.500\"");
        assertThat(get("/v1/account", ann).getValue("balances")).isEqualTo(balances.getValue("balances"));
        assertThat(get("/v1/positions", ann).getJsonArray("positions").getJsonObject(0))
                .isEqualTo(position.put("markPrice", "10.000"));
        JsonObject change = JsonObject.of("price", "9.951", "takeProfitPrice", "10.501");
        expect(200, gateway.call("PUT", "/v1/orders/" + resting, ann, change));
        assertThat(get("/v1/orders/" + resting, ann).encode()).contains("\"9.951\"", "\"10.501\"");
        String sell = placed(bob, order("sell", "9.951", "0.1"));
        assertThat(get("/v1/orders/" + sell, bob).encode()).contains("\"filled\"", "\"0.996\"");
    }

    @Test
    void aTableCancelsOrdersOffItsGridAndNamesTheStep() {
        String off = placed(ann, order("buy", "9.95", "1"));
        String on = placed(ann, order("buy", "9.90", "1"));

        JsonObject changed = ticks("{'tickTable':[{'from':'0','tickSize':'0.0001'},{'from':'1','tickSize':'0.1'}]}");

        assertThat(changed.getInteger("cancelledOrders")).isOne();
        assertThat(get("/v1/orders/" + off, ann).encode()).contains("\"tick-size\"", "\"9.95\"");
        assertThat(instrument().getJsonArray("tickTable")).hasSize(2);
        placed(ann, order("buy", "0.9999", "1"));
        Answer refused = gateway.call("POST", "/v1/order", ann, order("buy", "1.0001", "1"));
        assertThat(refused.json().getString("detail")).contains("price", "1.0001", "0.1");
        assertThat(gateway.call("PUT", "/v1/orders/" + on, ann, JsonObject.of("price", "9.95"))
                        .code())
                .isEqualTo(refused.code());
    }

    @Test
    void aMarketOrderInAnAuctionOutlivesAChange() {
        placed(bob, order("sell", "10.05", "1"));
        placed(ann, order("buy", "10.05", "1"));
        phase("opening-auction");
        String market =
                placed(ann, JsonObject.of("symbol", "ACMEUSD", "side", "buy", "orderType", "market", "quantity", "1"));

        assertThat(ticks("{'tickSize':'0.08'}").getInteger("cancelledOrders")).isZero();
        placed(bob, order("sell", "10.08", "1"));
        phase("continuous");

        assertThat(get("/v1/orders/" + market, ann).encode()).contains("\"filled\"", "\"10.080\"");
    }

    @Test
    void aWrongTableChangesNothing() {
        for (String body : new String[] {
            "{}",
            "{'tickSize':'0'}",
            "{'tickSize':'0.0000000000000001'}",
            "{'tickTable':[]}",
            "{'tickTable':[{'from':'1','tickSize':'0.01'}]}",
            "{'tickTable':[{'from':'0','tickSize':'0.03'},{'from':'1','tickSize':'0.1'}]}"
        }) {
            assertThat(put(body).status()).as(body).isEqualTo(400);
        }
        assertThat(instrument().getString("tickSize")).isEqualTo("0.05");
    }

    private JsonObject instrument() {
        return get("/v1/instruments", ann).getJsonArray("instruments").getJsonObject(0);
    }

    private void phase(String phase) {
        expect(200, gateway.call("PUT", MARKET + "/phase", operator, JsonObject.of("phase", phase)));
    }

    private JsonObject ticks(String body) {
        return expect(200, put(body)).json();
    }

    private Answer put(String body) {
        return gateway.call("PUT", MARKET + "/ticks", operator, new JsonObject(body.replace('\'', '"')));
    }

    private JsonObject get(String path, String token) {
        return expect(200, gateway.call("GET", path, token, null)).json();
    }

    private String placed(String token, JsonObject order) {
        return expect(201, gateway.call("POST", "/v1/order", token, order))
                .json()
                .getString("id");
    }
}
