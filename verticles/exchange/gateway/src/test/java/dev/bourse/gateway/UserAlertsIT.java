package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.access.WebhookSecret;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Polling;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts at two gateways with one database. One server plays the analysis and the receiver of webhooks. */
class UserAlertsIT {
    private static final JsonObject WAITING =
            JsonObject.of("status", "waiting", "price", "100.00", "nextTime", 1_000, "splitTime", 0);
    private static final JsonObject MET = JsonObject.of("status", "met", "time", 5_000, "price", "105.02");
    /** What the analysis says about a symbol and a price or an engine. */
    private static final Map<String, JsonObject> RESULTS = new ConcurrentHashMap<>();

    private static final Map<String, Integer> QUERIES = new ConcurrentHashMap<>();
    private static final List<Received> RECEIVED = new CopyOnWriteArrayList<>();
    private static final Vertx VERTX = Vertx.vertx();

    @TempDir
    static Path folder;

    private static String server;
    private static TestGateway first;
    private static TestGateway second;
    private static String operator;
    /** Each gateway here has an exchange of its own. So tests that change the market use one with its own database. */
    private static TestGateway alone;

    private static String aloneOperator;

    private record Received(MultiMap headers, String body) {}

    @BeforeAll
    static void start() throws Exception {
        server = "http://127.0.0.1:"
                + VERTX.createHttpServer()
                        .requestHandler(request -> request.body().onSuccess(body -> answer(request, body.toString())))
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        Map<String, String> settings = new HashMap<>(TestGateway.UNLIMITED);
        settings.putAll(Map.of("routing.web", server, "alerts.webhook-allowed", "127.0.0.1"));
        alone = TestGateway.start(folder.resolve("alone"), settings);
        aloneOperator = alone.operator();
        expect(201, alone.call("POST", "/v1/assets", aloneOperator, JsonObject.of("symbol", "USD", "decimals", 2)));
        first = TestGateway.start(folder.resolve("first"), settings);
        operator = first.operator();
        expect(201, first.call("POST", "/v1/assets", operator, JsonObject.of("symbol", "USD", "decimals", 2)));
        // It is older than the second gateway, which so has to find it at its start.
        set(first, operator, "early", "EARLY", "105.00");
        settings.putAll(SeveralGatewaysIT.sharedWith(first));
        second = TestGateway.start(folder.resolve("second"), settings);
    }

    @AfterAll
    static void stop() throws Exception {
        alone.close();
        first.close();
        second.close();
        VERTX.close().await();
    }

    private static void answer(HttpServerRequest request, String body) {
        if (request.path().startsWith("/hook")) {
            RECEIVED.add(new Received(request.headers(), body));
            request.response().end("an answer that nobody may see");
            return;
        }
        JsonArray results = new JsonArray();
        for (Object each : new JsonObject(body).getJsonArray("conditions")) {
            JsonObject condition = (JsonObject) each;
            String symbol = condition.getString("symbol", condition.getString("scan"));
            String key = symbol + " " + condition.getString("price", condition.getString("engine"));
            results.add(JsonObject.of("symbol", symbol).mergeIn(RESULTS.getOrDefault(key, WAITING)));
            QUERIES.merge(key, 1, Integer::sum);
        }
        request.response().end(JsonObject.of("results", results).encode());
    }

    @Test
    void eachAlertFiresOnceAndIsSentOnceThoughBothGatewaysSeeItsTrade() {
        String ann = user("ann");
        String secret = expect(
                        200, first.call("PUT", "/v1/webhook", ann, JsonObject.of("url", server + "/hook/hidden")))
                .json()
                .getString("secret");
        set(first, ann, "a", "ACME", "105.00");
        set(second, ann, "b", "ACME", "105.00");

        RESULTS.put("ACME 105.00", MET);

        await().pollInterval(Polling.SLOW)
                .until(
                        () -> items(second, ann, "firings").stream()
                                .map(firing -> firing.getJsonObject("delivery").getString("status"))
                                .toList(),
                        equalTo(List.of("delivered", "delivered")));
        assertThat(items(first, ann, "alerts")).isEmpty();
        assertThat(RECEIVED)
                .extracting(received -> received.headers().get("webhook-id"))
                .containsExactlyInAnyOrderElementsOf(items(first, ann, "firings").stream()
                        .map(firing -> firing.getString("id"))
                        .toList());
        MultiMap headers = RECEIVED.getFirst().headers();
        String time = headers.get("webhook-timestamp");
        assertThat(WebhookSecret.of(secret)
                        .orElseThrow()
                        .verifies(
                                headers.get("webhook-id"),
                                time,
                                headers.get("webhook-signature"),
                                RECEIVED.getFirst().body(),
                                Long.parseLong(time)))
                .isTrue();
        expect(200, first.call("POST", "/v1/webhook/test", ann, null));
        assertThat(first.call("GET", "/v1/alerts", ann, null).body().toString()
                        + first.call("GET", "/v1/audit?user=ann", operator, null)
                                .body())
                .contains("setWebhook", "Status 200")
                .doesNotContain("hidden", "nobody may see", secret);
    }

    @Test
    void aGatewayKnowsTheAlertsFromBeforeItsStart() {
        String version = first.call("GET", "/v1/alerts", operator, null).json().getString("version");

        await().pollInterval(Polling.SLOW)
                .until(
                        () -> second.call("GET", "/v1/alerts?version=" + version, operator, null)
                                .json(),
                        equalTo(JsonObject.of("version", version)));
    }

    @Test
    void anAlertFollowsASplitAndANewSymbolWithoutFiring() {
        String bob = user("bob");
        set(first, bob, "a", "OLD", "90.00");

        RESULTS.put("OLD 90.00", JsonObject.of("status", "split", "splitTime", 9_000, "newShares", 2, "oldShares", 1));
        RESULTS.put("OLD 45.00", WAITING.copy().put("symbol", "NEW"));

        JsonObject converted =
                JsonObject.of("id", "a", "symbol", "NEW", "type", "price", "direction", "falls", "price", "45.00");
        await().pollInterval(Polling.SLOW).until(() -> items(second, bob, "alerts"), equalTo(List.of(converted)));
        assertThat(items(first, bob, "firings")).isEmpty();
    }

    @Test
    void aSplitThatOnlyTheExchangeKnowsConvertsAnAlertInPlaceOfFiringIt() {
        String user = alone.user(aloneOperator, "sam", "trader");
        list(alone, aloneOperator, "HALF");
        set(alone, user, "a", "HALF", "40.00");
        JsonObject split =
                JsonObject.of("symbol", "HALF", "type", "split", "newShares", 2, "oldShares", 1, "now", true);
        long time = expect(201, alone.call("POST", "/v1/corporateActions", aloneOperator, split))
                .json()
                .getLong("updateTime");

        // The analysis has begun anew, with a trade in new shares.
        RESULTS.put(
                "HALF 40.00",
                JsonObject.of("status", "met", "time", time + 5_000, "price", "25.00", "searchTime", time + 5_000));

        await().pollInterval(Polling.SLOW)
                .until(() -> values(alone, user, "alerts", "price"), equalTo(List.of("20.00")));
        assertThat(items(alone, user, "firings")).isEmpty();
    }

    @Test
    void anAlertSaysThatItsEngineOrInstrumentIsGoneAndANewOneIsRefused() {
        String user = alone.user(aloneOperator, "joe", "trader");
        list(alone, aloneOperator, "END");
        JsonObject onEngine = JsonObject.of("symbol", "ACME", "type", "signal", "engine", "trend");
        JsonObject onPrice = JsonObject.of("symbol", "END", "type", "price", "price", "1");
        expect(200, alone.call("PUT", "/v1/alerts/a", user, onEngine));
        expect(200, alone.call("PUT", "/v1/alerts/b", user, onPrice));

        RESULTS.put("ACME trend", JsonObject.of("status", "unknown", "missing", "engine", "detail", "No such engine"));
        expect(200, alone.call("DELETE", "/v1/instruments/END", aloneOperator, null));

        await().pollInterval(Polling.SLOW)
                .until(() -> values(alone, user, "alerts", "missing"), equalTo(List.of("symbol", "engine")));
        assertThat(expect(400, alone.call("PUT", "/v1/alerts/c", user, onEngine))
                        .json()
                        .getMap())
                .containsEntry("field", "engine")
                .containsEntry("detail", "No such engine");
        assertThat(alone.call("PUT", "/v1/alerts/c", user, onPrice).code()).isEqualTo("instrument-delisted");
        RESULTS.remove("ACME trend");
        await().pollInterval(Polling.SLOW)
                .until(() -> values(alone, user, "alerts", "missing"), equalTo(List.of("symbol", "")));
    }

    @Test
    void aDatabaseThatLosesItsLastChangesGivesNoVersionAgainAndItsAlertsWaitAgain() throws Exception {
        String url = TestDatabase.of(first.folder);
        String kim = user("kim");
        set(first, kim, "a", "BACK", "105.00");
        TestDatabase.run(url, "CREATE TABLE gateway.saved AS SELECT * FROM gateway.alerts WHERE user_name = 'kim'");
        expect(200, first.call("DELETE", "/v1/alerts/a", kim, null));
        long lost = version(kim);

        TestDatabase.run(
                url,
                "BEGIN",
                "ALTER TABLE gateway.alerts DISABLE TRIGGER USER",
                "UPDATE gateway.alerts a SET version = s.version, content = s.content"
                        + " FROM gateway.saved s WHERE s.user_name = a.user_name",
                "UPDATE gateway.alerts_version SET last = (SELECT version FROM gateway.saved)",
                "ALTER TABLE gateway.alerts ENABLE TRIGGER USER",
                "COMMIT");
        RESULTS.put("BACK 105.00", MET);

        await().pollInterval(Polling.SLOW)
                .until(() -> values(first, kim, "firings", "price"), equalTo(List.of("105.02")));
        assertThat(version(kim)).isGreaterThan(lost);
    }

    @Test
    void whatIsMetWhileTheDatabaseIsAwayFiresOnceWhenItReturns() throws Exception {
        try (EmbeddedPostgres database = EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp())
                        .start();
                TestGateway gateway = TestGateway.start(
                        folder.resolve("third"), Map.of("database.url", database.url(), "routing.web", server))) {
            String user = gateway.operator();
            set(gateway, user, "a", "AWAY", "105.00");

            database.kill();
            RESULTS.put("AWAY 105.00", MET);
            QUERIES.remove("AWAY 105.00");
            await().pollInterval(Polling.SLOW).until(() -> QUERIES.getOrDefault("AWAY 105.00", 0) > 2);
            expect(503, gateway.call("DELETE", "/v1/alerts/a", user, null));
            database.start();

            await().pollInterval(Polling.SLOW)
                    .until(
                            () -> gateway.call("GET", "/v1/alerts", user, null)
                                    .json()
                                    .getJsonArray("firings", new JsonArray())
                                    .size(),
                            equalTo(1));
            assertThat(items(gateway, user, "alerts")).isEmpty();
        }
    }

    @Test
    void aWebhookIntoTheOwnNetworkAndAFieldOfTheOtherTypeAreRefused() {
        String eve = user("eve");
        for (String url : List.of("https://169.254.169.254/", "https://[::ffff:10.0.0.1]/", "https://127.0.0.2/")) {
            assertThat(first.call("PUT", "/v1/webhook", eve, JsonObject.of("url", url))
                            .json()
                            .getString("detail"))
                    .isEqualTo("The URL does not resolve to a public address");
        }
        assertThat(first.call("POST", "/v1/webhook/test", eve, null).code()).isEqualTo("no-webhook");
        JsonObject mixed = JsonObject.of("symbol", "ACME", "type", "price", "price", "1", "repeat", true);
        assertThat(first.call("PUT", "/v1/alerts/a", eve, mixed).json().getString("field"))
                .isEqualTo("repeat");
    }

    @Test
    void beforeTheFirstTradeTheReferencePriceGivesTheDirection() {
        list(first, operator, "IPO");
        JsonObject alert = JsonObject.of("symbol", "IPO", "type", "price", "price", "49.50");

        for (String status : List.of("unknown", "waiting")) {
            RESULTS.put("IPO null", JsonObject.of("status", status, "nextTime", 0, "splitTime", 0));

            assertThat(expect(200, first.call("PUT", "/v1/alerts/ipo", operator, alert))
                            .json()
                            .getString("direction"))
                    .isEqualTo("falls");
        }
    }

    @Test
    void aScanFiresOnceForWhatEntersItAndAWrongOneIsRefused() {
        String sam = user("sam");
        RESULTS.put("gap > 1 null", JsonObject.of("status", "waiting", "symbols", JsonArray.of("OLD")));
        RESULTS.put("gap null", JsonObject.of("status", "unknown", "missing", "scan", "detail", "At character 4"));
        assertThat(expect(400, first.call("PUT", "/v1/alerts/s", sam, JsonObject.of("type", "scan", "scan", "gap")))
                        .json()
                        .getString("detail"))
                .isEqualTo("At character 4");
        expect(200, first.call("PUT", "/v1/alerts/s", sam, JsonObject.of("type", "scan", "scan", "gap > 1")));

        RESULTS.put("gap > 1 null", JsonObject.of("status", "waiting", "symbols", JsonArray.of("NEW", "OLD")));

        await().pollInterval(Polling.SLOW)
                .until(() -> !items(second, sam, "firings").isEmpty());
        int asked = QUERIES.getOrDefault("gap > 1 null", 0);
        await().until(() -> QUERIES.getOrDefault("gap > 1 null", 0) > asked + 4);
        assertThat(items(first, sam, "firings"))
                .map(firing -> firing.getJsonArray("symbols"))
                .containsExactly(JsonArray.of("NEW"));
        assertThat(values(first, sam, "alerts", "scan")).containsExactly("gap > 1");
    }

    @Test
    void theAlertsOfARemovedUserEnd() throws Exception {
        set(first, user("gone"), "a", "ACME", "1");

        TestDatabase.run(TestDatabase.of(first.folder), "UPDATE gateway.users SET content = NULL WHERE name = 'gone'");

        assertThat(TestDatabase.texts(TestDatabase.of(first.folder), "SELECT user_name FROM gateway.alerts"))
                .contains("operator")
                .doesNotContain("gone");
    }

    private static void list(TestGateway gateway, String token, String symbol) {
        expect(201, gateway.call("POST", "/v1/assets", token, JsonObject.of("symbol", symbol, "decimals", 0)));
        JsonObject listing =
                JsonObject.of("symbol", symbol, "base", symbol, "quote", "USD", "tickSize", "0.01", "lotSize", "1");
        expect(201, gateway.call("POST", "/v1/instruments", token, listing.put("referencePrice", "50.00")));
    }

    private static long version(String user) {
        return Long.parseLong(first.call("GET", "/v1/alerts", user, null).json().getString("version"));
    }

    private static List<String> values(TestGateway gateway, String user, String list, String field) {
        return items(gateway, user, list).stream()
                .map(item -> item.getString(field, ""))
                .toList();
    }

    private static String user(String name) {
        String token = first.user(operator, name, "trader");
        await().until(() -> second.call("GET", "/v1/keys", token, null).status(), equalTo(200));
        return token;
    }

    private static void set(TestGateway gateway, String user, String id, String symbol, String price) {
        JsonObject alert = JsonObject.of("symbol", symbol, "type", "price", "price", price);
        expect(200, gateway.call("PUT", "/v1/alerts/" + id, user, alert));
    }

    private static List<JsonObject> items(TestGateway gateway, String user, String list) {
        return expect(200, gateway.call("GET", "/v1/alerts", user, null)).json().getJsonArray(list).stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
