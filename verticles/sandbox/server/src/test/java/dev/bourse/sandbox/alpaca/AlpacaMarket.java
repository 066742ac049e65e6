package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.alpaca.AlpacaCaller.Answer;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A paused market without a crowd, on Monday 3 March 2025 at 10:00 in New York. ACME is at 100 and has fractions, and
 * ROUND has none. Alice has 10,000 dollars and credit. Bob is her counterparty at Bourse's own API.
 */
final class AlpacaMarket implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {
    private static final String SCENARIO = """
            calendar: us-equities
            start: 2025-03-03T15:00:00Z
            instruments:
              - {symbol: ACME, price: 100, lot: 0.001, makerFeeBps: 0, takerFeeBps: 0}
              - {symbol: ROUND, price: 20, lot: 1, makerFeeBps: 10, takerFeeBps: 10}
              - {symbol: SOLEUR, base: SOL, quote: EUR, price: 140, lot: 0.01}
            traders:
              - {name: alice, balances: {USD: 10000}}
              - {name: bob, balances: {USD: 1000000, ACME: 10000, ROUND: 10000}}
            """;

    private @Nullable Sandbox started;

    @Override
    public void beforeAll(ExtensionContext context) {
        started = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(SandboxScenario.parse("stocks", SCENARIO))
                        .withEmptyMarket()
                        .withPaused(true))
                .await();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        sandbox().reset().await();
        trade("100");
        drive("credit", "{'trader':'alice','asset':'USD','amount':'100000'}");
    }

    @Override
    public void afterAll(ExtensionContext context) {
        sandbox().stop().await();
    }

    Sandbox sandbox() {
        return Objects.requireNonNull(started);
    }

    AlpacaCaller alice() {
        return AlpacaCaller.of(sandbox(), 0);
    }

    void drive(String call, String body) {
        AlpacaCaller.drive(sandbox(), call, body);
    }

    /** A call of Bourse's own API by a trader or the operator. */
    Answer own(String user, String method, String path, String body) {
        String token = AlpacaCaller.drive(sandbox(), "session", "{'trader':'" + user + "'}")
                .getString("accessToken");
        return AlpacaCaller.own(sandbox(), token, method, path, body);
    }

    void bob(String side, String quantity, String price) {
        bob("ACME", side, quantity, price);
    }

    void bob(String symbol, String side, String quantity, String price) {
        String order = "{'symbol':'%s','orderType':'limit','side':'%s','quantity':'%s','price':'%s'}"
                .formatted(symbol, side, quantity, price);
        own("bob", "POST", "/v1/order", order).json();
    }

    /** Moves the last price of ACME, through all orders that are in the way. */
    void trade(String price) {
        JsonObject state = own("bob", "GET", "/v1/positions", "").json();
        BigDecimal last = AlpacaCaller.objects(state.getJsonArray("positions")).stream()
                .filter(position -> position.getString("symbol").equals("ACME"))
                .map(position -> new BigDecimal(position.getString("markPrice", "100")))
                .findAny()
                .orElse(BigDecimal.valueOf(100));
        BigDecimal percent =
                new BigDecimal(price).subtract(last).movePointRight(2).divide(last, 6, RoundingMode.CEILING);
        drive("jump", "{'symbol':'ACME','percent':'" + percent.toPlainString() + "'}");
    }

    /** Alice sends an order for the day in ACME, unless the fields say otherwise. */
    Answer order(String fields) {
        JsonObject order = JsonObject.of("symbol", "ACME", "time_in_force", "day", "type", "market")
                .mergeIn(new JsonObject("{" + fields.replace('\'', '"') + "}"));
        return alice().send("POST", "/v2/orders", order.encode());
    }

    /** Alice trades at the market, at a price that Bob quotes. */
    void fill(String side, String quantity, String price) {
        bob(side.equals("buy") ? "sell" : "buy", quantity, price);
        order("'side':'" + side + "','qty':'" + quantity + "'").json();
    }

    JsonObject present(JsonObject order) {
        return alice().get("/v2/orders/" + order.getString("id")).json();
    }

    /** Alice's stream, once it listens. */
    AlpacaCaller.Socket updates() {
        return updates(alice());
    }

    static AlpacaCaller.Socket updates(AlpacaCaller caller) {
        AlpacaCaller.Socket socket = caller.socket("/stream");
        socket.send("{'action':'auth','key':'%s','secret':'%s'}".formatted(caller.key(), caller.secret()))
                .next();
        socket.send("{'action':'listen','data':{'streams':['trade_updates']}}").next();
        return socket;
    }

    /** The next updates, each as its event and some fields of its order. */
    static List<String> next(AlpacaCaller.Socket updates, int count, String names) {
        return Stream.generate(() -> new JsonObject(updates.next()).getJsonObject("data"))
                .limit(count)
                .map(data -> data.getString("event") + " " + fields(data.getJsonObject("order"), names))
                .toList();
    }
}
