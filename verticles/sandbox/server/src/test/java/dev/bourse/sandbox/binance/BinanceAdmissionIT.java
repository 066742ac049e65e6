package dev.bourse.sandbox.binance;

import static dev.bourse.sandbox.binance.BinanceCaller.fields;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.binance.BinanceDialect;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.DialectServer;
import dev.bourse.dialect.VenueFacts;
import dev.bourse.platform.access.SigningKey;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.binance.BinanceCaller.Messages;
import dev.bourse.sandbox.binance.BinanceCaller.Response;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Keys, logons and rate limits. Most tests call an API of their own, whose wall clock stands at midnight. */
class BinanceAdmissionIT {
    private static final String SCENARIO = """
            instruments: [{symbol: ETHUSDT, quote: USDT, price: 100, lot: 0.01}]
            listenKeys: true
            traders:
              - {name: alice, balances: {ETH: 1000, USDT: 100000}}
              - {name: bob, balances: {ETH: 1000, USDT: 100000}}
            """;
    private static final String SELL = "symbol=ETHUSDT&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=100";
    private static final String BUY = "symbol=ETHUSDT&side=BUY&type=MARKET&quantity=";
    private static final String USER_STREAM = "/api/v3/userDataStream";
    private static final String WEIGHS_250 = "depth?symbol=ETHUSDT&limit=5000";
    private static final String FOREIGN_SECRET = "f".repeat(64);
    private static final String FOREIGN_PRIVATE_KEY = SigningKey.pemOfApiSecret(FOREIGN_SECRET);

    private static Sandbox sandbox;

    private final SandboxTrader alice = sandbox.traders().getFirst();
    private final SandboxTrader bob = sandbox.traders().getLast();
    private final AtomicLong wallMillis = new AtomicLong(1_800_057_600_000L);
    private final Clock clock = () -> wallMillis.get() * 1_000_000;
    private final List<DialectServer> servers = new ArrayList<>();
    private final String url = serve(new BinanceDialect().sandboxApi(Dialect.SandboxRules.STRICT));

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(SandboxScenario.parse("admission", SCENARIO))
                        .withEmptyMarket()
                        .withPaused(true))
                .await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @AfterEach
    void reset() {
        servers.forEach(server -> server.stop().await());
        sandbox.reset().await();
    }

    @Test
    void aForeignKeyIsTheStandInsWhateverItsSignature() {
        sealed(url, "foreign", FOREIGN_SECRET).signed("POST", "order", SELL).json();
        BinanceCaller foreign = sealed(url, "foreign", FOREIGN_PRIVATE_KEY);
        foreign.signed("POST", "order", SELL).json();
        String timed = SELL + "&timestamp=" + clock.millis();
        Stream.of("x", "x", "A".repeat(342))
                .forEach(signature -> foreign.send("POST", "/api/v3/order", timed + "&signature=" + signature)
                        .json());

        assertThat(caller(alice).signed("GET", "openOrders", "").list()).hasSize(5);
        assertThat(foreign.send("POST", "/api/v3/order", timed).error()).startsWith("400 -1102");
        assertThat(foreign.send("POST", "/api/v3/order", SELL + "&timestamp=1&signature=x")
                        .error())
                .startsWith("400 -1021");
    }

    @Test
    void noOtherKeyIsTheStandInsAndARealMarketHasNone() {
        BinanceCaller own = BinanceCaller.of(sandbox, 1);
        String token = own.own("POST", "/v1/sandbox/session", sandbox.token(), "{'trader':'bob'}")
                .json()
                .getString("accessToken");
        JsonObject key =
                own.own("POST", "/v1/keys", token, "{'scopes':['read']}").json();
        own.own("DELETE", "/v1/keys/" + key.getString("key"), token, "").json();
        String real = serve(new BinanceDialect().api(Settings.of(Map.of("binance.port", "0"))));

        assertThat(List.of(
                        sealed(url, bob.key(), FOREIGN_SECRET),
                        sealed(url, bob.key(), FOREIGN_PRIVATE_KEY),
                        sealed(url, key.getString("key"), key.getString("secret")),
                        new BinanceCaller(url, "foreign", FOREIGN_SECRET, clock),
                        sealed(real, "foreign", FOREIGN_SECRET),
                        sealed(real, bob.key(), bob.privateKey())))
                .allSatisfy(each ->
                        assertThat(each.signed("GET", "account", "").error()).startsWith("400 -1022"));
    }

    @Test
    void aLogonWithEd25519StandsInForSignaturesUntilTheLogout() {
        BinanceCaller foreign = sealed(url, "foreign", FOREIGN_PRIVATE_KEY);
        Messages api = foreign.connect("/ws-api/v3");
        assertThat(code(api.call("session.logon", caller(alice).sign(new JsonObject()))))
                .isEqualTo(-2028);
        assertThat(code(api.call("userDataStream.subscribe", Map.of()))).isEqualTo(-1193);

        JsonObject status = api.call("session.logon", foreign.sign(new JsonObject()));
        api.call("userDataStream.subscribe", Map.of());
        api.call("userDataStream.subscribe.signature", caller(bob).sign(new JsonObject()));
        caller(alice).signed("POST", "order", SELL).json();

        assertThat(fields(status.getJsonObject("result"), "apiKey authorizedSince"))
                .isEqualTo("foreign " + clock.millis());
        assertThat(api.events()).extracting(event -> event.getString("e")).contains("executionReport");
        Map<String, Long> timed = Map.of("timestamp", clock.millis());
        assertThat(api.call("openOrders.status", timed).getJsonArray("result")).hasSize(1);
        assertThat(code(api.call("openOrders.status", Map.of("timestamp", 1)))).isEqualTo(-1021);
        assertThat(fields(api.call("session.logout", Map.of()).getJsonObject("result"), "apiKey authorizedSince"))
                .isEqualTo("null null");
        assertThat(code(api.call("openOrders.status", timed))).isEqualTo(-1102);
        assertThat(api.call("session.subscriptions", Map.of()).getJsonArray("result"))
                .containsExactly(JsonObject.of("subscriptionId", 1));
    }

    @Test
    void requestsAfterALogonMeetTheFaultsOfItsTrader() {
        BinanceCaller caller = new BinanceCaller(sandbox.url(), bob.key(), bob.privateKey(), Clock.SYSTEM);
        caller.signed("POST", "order", SELL).json();
        Messages api = caller.connect("/ws-api/v3");
        api.call("session.logon", caller.sign(new JsonObject()));
        api.call("account.status", BinanceCaller.of(sandbox, 0).sign(new JsonObject()));

        JsonObject orders =
                api.call("openOrders.status", Map.of("timestamp", Clock.SYSTEM.millis(), "recvWindow", 60_000));

        assertThat(orders.getJsonArray("result")).hasSize(1);
        assertThat(sandbox.front().transcript("bob").await().entries())
                .filteredOn(TranscriptEntry.Requested.class::isInstance)
                .hasSize(3);
    }

    @Test
    void aListenKeyLastsAnHourFromItsLastKeepAlive() {
        String former = serve(new BinanceDialect().sandboxApi(new Dialect.SandboxRules(true, true)));
        BinanceCaller foreign = sealed(former, "foreign", FOREIGN_SECRET);
        String key = listenKey(foreign);
        String target = USER_STREAM + "?listenKey=" + key;
        Messages stream = foreign.connect("/ws/" + key);
        wallMillis.addAndGet(3_599_000);
        foreign.send("PUT", target, "").json();
        wallMillis.addAndGet(3_599_000);

        assertThat(listenKey(sealed(former, alice.key(), ""))).isEqualTo(key);
        assertThat(sealed(former, bob.key(), "").send("DELETE", target, "").error())
                .startsWith("400 -1125");
        assertThat(new BinanceCaller(former, "foreign", "", clock)
                        .send("POST", USER_STREAM, "")
                        .status())
                .isEqualTo(400);
        wallMillis.addAndGet(3_600_000);
        assertThat(foreign.send("PUT", target, "").error()).startsWith("400 -1125");
        assertThat(fields(stream.next(), "e listenKey")).isEqualTo("listenKeyExpired " + key);
        assertThatThrownBy(() -> foreign.connect("/ws/" + key)).hasMessageContaining("Handshake");
        assertThat(listenKey(foreign)).isNotEqualTo(key);
    }

    @Test
    void theStreamOfAListenKeyHasTheFaultsOfItsTraderUntilItIsClosed() {
        BinanceCaller caller = BinanceCaller.of(sandbox, 1);
        FaultScript script = FaultScript.read(List.of(Map.of("fault", "missing-report", "on", "report")));
        sandbox.front().inject("bob", script).await();
        String key = listenKey(caller);
        Messages stream = caller.connect("/stream?streams=ethusdt@trade/" + key);
        stream.call("LIST_SUBSCRIPTIONS", List.of());

        caller.signed("POST", "order", SELL + "&newClientOrderId=lost").json();
        caller.signed("POST", "order", SELL + "&newClientOrderId=heard").json();
        JsonObject report = stream.until(
                        message -> message.getJsonObject("data").containsKey("c"))
                .getLast();
        caller.send("DELETE", USER_STREAM, "listenKey=" + key).json();
        caller.signed("POST", "order", SELL).json();
        stream.call("LIST_SUBSCRIPTIONS", List.of());

        assertThat(report.getString("stream")).isEqualTo(key);
        assertThat(report.getJsonObject("data").getString("c")).isEqualTo("heard");
        assertThat(sandbox.front().transcript("bob").await().entries().stream()
                        .filter(TranscriptEntry.Reported.class::isInstance)
                        .map(TranscriptEntry.Reported.class::cast)
                        .map(entry -> entry.protocol().wireName() + " " + entry.handling()))
                .containsExactly("binance-socket WITHHELD", "binance-socket DELIVERED");
    }

    @Test
    void allCallsOfAnAddressAddUpAndOnlyFailedOrdersWeigh() {
        BinanceCaller caller = caller(alice);
        caller.connect("/ws-api/v3").call("time", Map.of());
        caller(bob).signed("GET", "account", "").json();
        caller.signed("POST", "order", SELL).json();
        assertThat(header(caller.signed("POST", "order", ""), "X-MBX-USED-WEIGHT-1M"))
                .isEqualTo("24");
        IntStream.range(0, 23).forEach(each -> caller.get(WEIGHS_250).json());
        wallMillis.addAndGet(15_000);

        Response refused = caller.get(WEIGHS_250);

        assertThat(refused.error()).startsWith("429 -1003 Too much request weight used; current limit is 6000");
        assertThat(header(refused, "Retry-After")).isEqualTo("45");
        assertThat(caller.signed("DELETE", "openOrders", "symbol=ETHUSDT").status())
                .isEqualTo(429);
        wallMillis.addAndGet(45_000);
        assertThat(header(caller.get("ping"), "X-MBX-USED-WEIGHT-1M")).isEqualTo("1");
    }

    @Test
    void anAddressThatDoesNotWaitIsBannedLongerEachTime() {
        BinanceCaller caller = caller(alice);
        Messages api = caller.connect("/ws-api/v3");
        wallMillis.addAndGet(60_000);
        for (long seconds : List.of(120L, 240L)) {
            assertThat(Stream.generate(() -> caller.get(WEIGHS_250).status())
                            .limit(35)
                            .skip(23))
                    .containsExactly(200, 429, 429, 429, 429, 429, 429, 429, 429, 429, 429, 418);
            Response banned = caller.get("ping");
            assertThat(banned.error()).contains("IP banned until " + (clock.millis() + 1_000 * seconds));
            assertThat(header(banned, "Retry-After")).isEqualTo(String.valueOf(seconds));
            wallMillis.addAndGet(1_000 * seconds);
        }
        wallMillis.decrementAndGet();

        assertThat(api.call("ping", Map.of()).getInteger("status")).isEqualTo(418);
        assertThat(api.next().getInteger("closed")).isEqualTo(1008);
        assertThatThrownBy(() -> caller.connect("/ws-api/v3")).hasMessageContaining("WebSocketHandshakeException");
    }

    @Test
    void aBanHitsOnlyTheAddressOfOneTraderAndEndsWithAReset() {
        BinanceCaller caller = BinanceCaller.of(sandbox, 0);
        // Enough for a ban even if a minute ends in between.
        assertThat(Stream.generate(() -> caller.get(WEIGHS_250).status()).limit(70))
                .contains(429, 418);

        new BinanceCaller(sandbox.url(bob), bob.key(), bob.secret(), Clock.SYSTEM)
                .get("ping")
                .json();
        sandbox.reset().await();
        caller.get("ping").json();
    }

    @Test
    void theFirstFillOfAnOrderLowersTheCountOfUnfilledOrders() {
        BinanceCaller maker = caller(alice);
        BinanceCaller taker = caller(bob);
        IntStream.range(0, 100)
                .forEach(each -> maker.signed("POST", "order", SELL).json());
        Response refused = maker.signed("POST", "order", SELL);
        assertThat(refused.error()).startsWith("429 -1015");
        assertThat(header(refused, "X-MBX-ORDER-COUNT-1D")).isEqualTo("100");

        taker.signed("POST", "order", BUY + "0.2").json();
        assertThat(counts(maker)).containsExactly("SECOND 95", "DAY 95");
        taker.signed("POST", "order", BUY + "0.2").json();
        maker.signed("POST", "order", SELL).json();
        wallMillis.addAndGet(10_000);

        assertThat(counts(maker)).containsExactly("SECOND 0", "DAY 96");
        assertThat(counts(taker)).containsExactly("SECOND 0", "DAY 0");
    }

    @Test
    void aSixthMessageInASecondEndsAMarketStream() {
        Messages stream = caller(alice).connect("/ws");
        IntStream.range(0, 5).forEach(each -> stream.call("LIST_SUBSCRIPTIONS", List.of()));

        stream.send("{}");

        assertThat(stream.next().getInteger("closed")).isEqualTo(1008);
    }

    private String serve(Dialect.Api api) {
        servers.add(DialectServer.start(
                Map.of("binance", api),
                sandbox.gateway(),
                clock,
                VenueFacts.of(Settings.of(Map.of())),
                new PrometheusTelemetry()));
        return "http://127.0.0.1:" + servers.getLast().port("binance").await();
    }

    private BinanceCaller caller(SandboxTrader trader) {
        return new BinanceCaller(url, trader.key(), trader.secret(), clock);
    }

    private BinanceCaller sealed(String address, String key, String secret) {
        return new BinanceCaller(address, key, secret, clock)
                .withHeader(Caller.STAND_IN, alice.key() + ":" + alice.secret());
    }

    private static String listenKey(BinanceCaller caller) {
        return caller.send("POST", USER_STREAM, "").json().getString("listenKey");
    }

    private static List<String> counts(BinanceCaller caller) {
        return caller.signed("GET", "rateLimit/order", "").list().stream()
                .map(limit -> fields(limit, "interval count"))
                .toList();
    }

    private static int code(JsonObject answer) {
        return answer.getJsonObject("error").getInteger("code");
    }

    private static String header(Response response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }
}
