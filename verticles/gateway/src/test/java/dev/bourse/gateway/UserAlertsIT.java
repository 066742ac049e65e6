package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.access.WebhookSecret;
import dev.bourse.platform.cluster.Eventually;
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
    /** What the analysis says about a symbol and a price. */
    private static final Map<String, JsonObject> RESULTS = new ConcurrentHashMap<>();

    private static final List<Received> RECEIVED = new CopyOnWriteArrayList<>();
    private static final Vertx VERTX = Vertx.vertx();

    @TempDir
    static Path folder;

    private static String server;
    private static TestGateway first;
    private static TestGateway second;
    private static String operator;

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
        first = TestGateway.start(folder.resolve("first"), settings);
        operator = first.operator();
        // It is older than the second gateway, which so has to find it at its start.
        set(first, operator, "early", "EARLY", "105.00");
        settings.putAll(SeveralGatewaysIT.sharedWith(first));
        second = TestGateway.start(folder.resolve("second"), settings);
    }

    @AfterAll
    static void stop() throws Exception {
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
            String symbol = condition.getString("symbol");
            results.add(JsonObject.of("symbol", symbol)
                    .mergeIn(RESULTS.getOrDefault(symbol + " " + condition.getString("price"), WAITING)));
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

        Eventually.equalSlowly(
                List.of("delivered", "delivered"),
                () -> items(second, ann, "firings").stream()
                        .map(firing -> firing.getJsonObject("delivery").getString("status"))
                        .toList());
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

        Eventually.equalSlowly(
                JsonObject.of("version", version),
                () -> second.call("GET", "/v1/alerts?version=" + version, operator, null)
                        .json());
    }

    @Test
    void anAlertFollowsASplitAndANewSymbolWithoutFiring() {
        String bob = user("bob");
        set(first, bob, "a", "OLD", "90.00");

        RESULTS.put("OLD 90.00", JsonObject.of("status", "split", "splitTime", 9_000, "newShares", 2, "oldShares", 1));
        RESULTS.put("OLD 45.00", WAITING.copy().put("symbol", "NEW"));

        JsonObject converted =
                JsonObject.of("id", "a", "symbol", "NEW", "type", "price", "direction", "falls", "price", "45.00");
        Eventually.equalSlowly(List.of(converted), () -> items(second, bob, "alerts"));
        assertThat(items(first, bob, "firings")).isEmpty();
    }

    @Test
    void aWebhookIntoTheOwnNetworkAndAFieldOfTheOtherTypeAreRefused() {
        String eve = user("eve");
        for (String url : List.of("https://169.254.169.254/", "https://[::ffff:10.0.0.1]/", "https://127.0.0.2/")) {
            assertThat(first.call("PUT", "/v1/webhook", eve, JsonObject.of("url", url))
                            .json()
                            .getString("detail"))
                    .isEqualTo("The URL does not lead to a public address");
        }
        assertThat(first.call("POST", "/v1/webhook/test", eve, null).code()).isEqualTo("no-webhook");
        JsonObject mixed = JsonObject.of("symbol", "ACME", "type", "price", "price", "1", "repeat", true);
        assertThat(first.call("PUT", "/v1/alerts/a", eve, mixed).json().getString("field"))
                .isEqualTo("repeat");
    }

    @Test
    void beforeTheFirstTradeTheReferencePriceGivesTheDirection() {
        expect(201, first.call("POST", "/v1/assets", operator, JsonObject.of("symbol", "USD", "decimals", 2)));
        expect(201, first.call("POST", "/v1/assets", operator, JsonObject.of("symbol", "IPO", "decimals", 0)));
        JsonObject listing =
                JsonObject.of("symbol", "IPO", "base", "IPO", "quote", "USD", "tickSize", "0.01", "lotSize", "1");
        expect(201, first.call("POST", "/v1/instruments", operator, listing.put("referencePrice", "50.00")));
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
    void theAlertsOfARemovedUserEnd() throws Exception {
        set(first, user("gone"), "a", "ACME", "1");

        TestDatabase.run(TestDatabase.of(first.folder), "UPDATE gateway.users SET content = NULL WHERE name = 'gone'");

        assertThat(TestDatabase.texts(TestDatabase.of(first.folder), "SELECT user_name FROM gateway.alerts"))
                .contains("operator")
                .doesNotContain("gone");
    }

    private static String user(String name) {
        String token = first.user(operator, name, "trader");
        Eventually.equal(200, () -> second.call("GET", "/v1/keys", token, null).status());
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
