package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.ApiKey;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.Program;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Routing and algorithms by REST, with the real database and a stand-in for the books of the analysis. */
@ExtendWith(VertxExtension.class)
class RoutingIT {
    private static final String ORDERS = "/v1/routing/orders";

    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;
    private static volatile long age;
    private static int traders;

    private String trader;
    private int account;

    @BeforeAll
    static void start(Vertx analysis) throws Exception {
        int port = analysis.createHttpServer()
                .requestHandler(RoutingIT::serveBook)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Map<String, String> settings = new HashMap<>(TestGateway.UNLIMITED);
        settings.put("routing.web", "http://127.0.0.1:" + port);
        settings.put("routing.markets", "ACMEUSD=kraken:ACME/USD,ACMEUSD=coinbase:ACME-USD");
        settings.put("routing.fees", "kraken=40,coinbase=60");
        settings.put("routing.max-orders", "4");
        settings.put("routing.book-timeout", "1m");
        settings.put("gateway.command-timeout", "1m");
        gateway = TestGateway.start(folder, settings);
        operator = gateway.operator();
        gateway.openMarket(operator);
        String seller = gateway.user(operator, "seller", "trader");
        gateway.openAccount(operator, seller);
        expect(201, gateway.call("POST", "/v1/order", seller, TestGateway.order("sell", "30.00", "500")));
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @BeforeEach
    void newTraderAndFreshBooks() {
        trader = gateway.user(operator, "trader-" + traders++, "trader");
        account = gateway.openAccount(operator, trader);
        setAge(40_000);
    }

    @Test
    void theExamplesOfTheDocumentsWork() throws Exception {
        Files.writeString(
                folder.resolve("prove.py"),
                DocumentExamples.of("guides/routing.md", "python").getFirst());
        String script = String.join("", DocumentExamples.of("guides/routing.md", "bash")) + "python3 prove.py\n"
                + String.join("", DocumentExamples.of("guides/algorithms.md", "bash"));
        ProcessBuilder shell = new ProcessBuilder("bash", "-ec", script).directory(folder.toFile());
        shell.environment()
                .putAll(Map.of(
                        "API",
                        "http://127.0.0.1:" + gateway.port() + "/v1",
                        "TOKEN",
                        trader,
                        "SYMBOL",
                        "ACMEUSD",
                        "no_proxy",
                        "*"));

        String output = Program.run(shell).text();

        assertThat(output.replace("\"", ""))
                .doesNotContain("code:")
                .containsSubsequence(
                        "asks:[{price:29.90,quantity:2,venue:kraken,ageMicros:40000}",
                        "venue:coinbase,access:unavailable",
                        "paper:true",
                        "status:filled",
                        "decision 1 is right: kraken bourse",
                        "algorithm:vwap",
                        "filledQuantity:1.5",
                        "algorithm:pov",
                        "algorithm:iceberg",
                        "working:true",
                        "status:paused",
                        "quantity:90.0",
                        "status:running",
                        "status:cancelled",
                        "{cancelledOrders:3}",
                        "{orders:[]}");
    }

    @Test
    void aPaperOrderUsesAllVenuesAndLeavesTheCoreUntouched() {
        JsonObject before = get("/v1/account");

        JsonObject order = place(buy().put("paper", true));

        assertThat(children(order)).containsExactly("kraken 2.0", "bourse 3.0");
        assertThat(order.getMap()).containsEntry("value", "149.8").containsEntry("fee", "0.4192");
        assertThat(get("/v1/account").getJsonArray("balances")).isEqualTo(before.getJsonArray("balances"));
    }

    @Test
    void aStaleVenueGetsNothing() {
        setAge(5_000_001);

        assertThat(children(place(buy().put("paper", true)))).containsExactly("bourse 5.0");
    }

    @Test
    void aRealOrderTradesOnlyAtBourseAndOnceIfItIsRepeated() {
        JsonObject order = buy().put("clientOrderId", "once");

        assertThat(children(place(order))).containsExactly("bourse 5.0");
        expect(200, gateway.call("POST", ORDERS, trader, order));
        expect(409, gateway.call("POST", ORDERS, trader, order.put("quantity", "6")));
        assertThat(get("/v1/execution").getJsonArray("executions")).hasSize(1);
    }

    @Test
    void otherTradersCannotSeeAnOrderAndAuditorsCan() {
        String path = ORDERS + "/" + place(buy()).getString("id");
        String other = gateway.logIn("seller", TestGateway.PASSWORD);

        expect(404, gateway.call("GET", path + "/decisions", other, null));
        expect(404, gateway.call("DELETE", path, other, null));
        expect(403, gateway.call("POST", ORDERS, other, buy().put("account", account)));
        expect(200, gateway.call("GET", path + "/decisions", gateway.user(operator, "auditor", "auditor"), null));
    }

    @Test
    void algorithmsAreLimitedInNumberAndEndWithTheirKeyOrTheKillSwitch() {
        JsonObject twap =
                buy().put("algorithm", "twap").put("durationSeconds", 50).put("intervalSeconds", 1);
        TestGateway.ApiKey key = gateway.key(trader);
        expect(201, gateway.signed(key, "POST", ORDERS, twap));
        IntStream.range(0, 3).forEach(each -> place(twap));
        assertThat(gateway.call("POST", ORDERS, trader, twap).code()).isEqualTo("too-many-parent-orders");

        expect(200, gateway.call("DELETE", "/v1/keys/" + key.id(), trader, null));
        expect(
                200,
                gateway.call(
                        "PUT", "/v1/accounts/" + account + "/killSwitch", operator, JsonObject.of("engaged", true)));
        gateway.nowNanos.addAndGet(1_000_000_000);

        await().until(
                        this::reasons,
                        equalTo(List.of("not-allowed", "account-killed", "account-killed", "account-killed")));
    }

    @Test
    void aMassCancelAndTheDeadMansSwitchEndEarlierAlgorithmsButALostConnectionDoesNot() throws Exception {
        JsonObject twap =
                buy().put("algorithm", "twap").put("durationSeconds", 600).put("intervalSeconds", 60);
        place(twap);
        expect(200, gateway.call("DELETE", "/v1/orders/all", trader, null));
        String later = ORDERS + "/" + place(twap).getString("id");
        try (SocketClient client = new SocketClient(gateway).logIn(trader)) {
            client.placeUntilDisconnect(300, TestGateway.order("buy", "29.00", "1"));
            client.socket.close();
            await().until(() -> get("/v1/orders").getJsonArray("orders").size(), equalTo(0));
        }
        assertThat(gateway.call("PUT", later, trader, JsonObject.of("paused", true))
                        .json()
                        .getString("status"))
                .isEqualTo("paused");

        expect(200, gateway.call("POST", "/v1/orders/cancelAfter", trader, JsonObject.of("seconds", 1)));
        gateway.nowNanos.addAndGet(1_000_000_000);
        place(buy());
        gateway.nowNanos.addAndGet(5_000_000_000L);

        await().until(this::reasons, equalTo(List.of("mass-cancelled", "mass-cancelled", "")));
    }

    @Test
    void aRiskManagerCancelsTheAlgorithmsOfAllAccountsOfTheFirmButChangesNone() {
        String firm = "/v1/firms/"
                + gateway.call("PUT", "/v1/firms", operator, JsonObject.of("name", "North", "maxAccounts", 20))
                        .json()
                        .getInteger("firm");
        for (String role : List.of("admin", "risk")) {
            expect(
                    201,
                    gateway.call(
                            "POST",
                            firm + "/members",
                            operator,
                            JsonObject.of("user", "north-" + role, "role", role, "password", TestGateway.PASSWORD)));
        }
        trader = gateway.logIn("north-admin", TestGateway.PASSWORD);
        List<JsonObject> names = IntStream.range(0, 9)
                .mapToObj(each -> JsonObject.of("name", "c" + each))
                .toList();
        expect(200, gateway.call("POST", firm + "/accounts", trader, JsonObject.of("accounts", names)));
        JsonArray customers = get("/v1/accounts").getJsonArray("accounts");
        JsonObject pov =
                buy().put("algorithm", "pov").put("durationSeconds", 600).put("participationBps", 1);
        List<String> ids = IntStream.range(0, 33)
                .mapToObj(each -> customers.getJsonObject(each % 9).getInteger("account"))
                .map(customer -> place(pov.put("account", customer)).getString("id"))
                .toList();
        String risk = gateway.logIn("north-risk", TestGateway.PASSWORD);

        expect(403, gateway.call("PUT", ORDERS + "/" + ids.getFirst(), risk, JsonObject.of("quantity", "9")));
        assertThat(gateway.call("DELETE", ORDERS, risk, null).json()).isEqualTo(JsonObject.of("cancelledOrders", 33));
        assertThat(get(ORDERS + "?status=open").getJsonArray("orders")).isEmpty();
    }

    @Test
    void aSliceBelowTheSmallestValueIsAddedToTheNextOne() {
        String bounds = "/v1/instruments/ACMEUSD/bounds";
        expect(200, gateway.call("PUT", bounds, operator, JsonObject.of("minOrderValue", "50")));
        try {
            JsonObject twap =
                    buy().put("algorithm", "twap").put("durationSeconds", 10).put("intervalSeconds", 2);
            String order = ORDERS + "/" + place(twap).getString("id");
            await().until(this::reasons, equalTo(List.of("min-order-value")));

            gateway.nowNanos.addAndGet(2_500_000_000L);

            await().until(() -> get(order).getString("filledQuantity"), equalTo("2.0"));
            expect(200, gateway.call("DELETE", order, trader, null));
        } finally {
            expect(200, gateway.call("PUT", bounds, operator, new JsonObject().putNull("minOrderValue")));
        }
    }

    @Test
    void aFieldThatDoesNotFitTheAlgorithmIsNamed() {
        assertThat(gateway.call("POST", ORDERS, trader, buy().put("participationBps", 5))
                        .field())
                .isEqualTo("participationBps");
        assertThat(gateway.call("POST", ORDERS, trader, buy().put("algorithm", "twap"))
                        .field())
                .isEqualTo("durationSeconds");
    }

    @Test
    void theLimitsOfAKeyBindItsParentOrdersAndTheirChildren() {
        ApiKey key = gateway.key(trader, JsonObject.of("maxOrderValue", "200.00", "maxDayValue", "250.00"));
        JsonObject order = buy().put("price", "30.00");

        assertThat(gateway.signed(key, "POST", ORDERS, order.copy().put("quantity", "7"))
                        .code())
                .isEqualTo("key-max-order-value");
        expect(201, gateway.signed(key, "POST", ORDERS, order));
        expect(201, gateway.signed(key, "POST", ORDERS, order));
        await().until(this::reasons, equalTo(List.of("", "key-max-day-value")));

        String ofSession = place(order.put("algorithm", "twap").put("durationSeconds", 600))
                .getString("id");
        assertThat(gateway.signed(key, "PUT", ORDERS + "/" + ofSession, JsonObject.of("price", "31.00"))
                        .code())
                .isEqualTo("key-restricted");
        expect(200, gateway.signed(key, "DELETE", ORDERS + "/" + ofSession, null));
    }

    /** Also lets the books that the gateway has fetched expire. */
    private static void setAge(long micros) {
        age = micros;
        gateway.nowNanos.addAndGet(100_000_000);
    }

    private static void serveBook(HttpServerRequest request) {
        request.response()
                .setStatusCode(request.path().equals("/v1/analysis/books/ACME%2FUSD") ? 200 : 503)
                .end("""
                    {"books":[{"venue":"kraken","time":%d,"latencyMicros":25000,"bids":[],
                     "asks":[{"price":"29.90","quantity":"2"},{"price":"29.99","quantity":"9"}]}]}
                    """.formatted(gateway.clock.nanos() / 1_000 - age));
    }

    private static JsonObject buy() {
        return JsonObject.of("symbol", "ACMEUSD", "side", "buy", "quantity", "5");
    }

    private JsonObject place(JsonObject order) {
        return expect(201, gateway.call("POST", ORDERS, trader, order)).json();
    }

    private JsonObject get(String path) {
        return expect(200, gateway.call("GET", path, trader, null)).json();
    }

    private List<String> reasons() {
        return get(ORDERS).getJsonArray("orders").stream()
                .map(order -> ((JsonObject) order).getString("reason", ""))
                .toList();
    }

    private List<String> children(JsonObject order) {
        JsonObject decision = get(ORDERS + "/" + order.getString("id") + "/decisions")
                .getJsonArray("decisions")
                .getJsonObject(0);
        assertThat(decision.getBoolean("verified")).isTrue();
        return decision.getJsonArray("children").stream()
                .map(JsonObject.class::cast)
                .map(child -> child.getString("venue") + " " + child.getString("quantity"))
                .toList();
    }
}
