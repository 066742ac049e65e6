package dev.bourse.marketdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.marketdata.rest.MarketDataApi;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ContractCalls;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.OpenApiLibrary;
import dev.bourse.platform.http.TestSessions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** REST and WebSocket of a real group that reads the outputs of a core. */
@ExtendWith(VertxExtension.class)
class MarketDataIT {
    private static final String KEY = "deep-key";
    /** SHA-256 of the key. */
    private static final String HASH = "41c2319e32d7dc27d539b9c715a3c6ad6f8b30443e0e50885ffe0ecf713dc99f";

    private static final long TIMEOUT_SECONDS = 60;
    private static final CoreOutputs CORE = new CoreOutputs();
    private static final TestSessions SESSIONS = TestSessions.standingStill();
    private static final MarketDataGroup GROUP =
            MarketDataGroup.quiet(settings -> from -> CORE, new LocalGateway(SESSIONS, Optional::empty));
    private static Vertx vertx;
    private static HttpClientAgent http;
    private static WebSocketClient sockets;

    @TempDir
    private static Path folder = Path.of("");

    private static @Nullable TestNode node;

    private record Answer(int status, String type, Buffer body) {
        JsonObject json() {
            return body.toJsonObject();
        }
    }

    @BeforeAll
    static void start(Vertx started) throws Exception {
        vertx = started;
        http = vertx.createHttpClient();
        sockets = vertx.createWebSocketClient();
        CORE.buy(10, 9_990);
        CORE.buy(20, 9_980);
        CORE.sell(5, 10_010);
        CORE.advance(1_500_000);
        CORE.sell(4, 9_990);
        CORE.advance(61_000_000);
        CORE.buy(7, 10_010);
        CORE.advance(2_000_000);
        CORE.buy(1, 9_970);
        TestNode own = TestNode.alone();
        node = own;
        Map<String, String> settings = Map.of(
                "marketdata.port",
                "0",
                "marketdata.multicast",
                "false",
                "marketdata.max-requests",
                "100000",
                "marketdata.interval",
                "5ms",
                "marketdata.depth-keys",
                HASH,
                "marketdata.folder",
                folder.toString());
        GROUP.deploy(SESSIONS.withClock(own.node()), Settings.of(settings)).await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        awaitOutput(CORE.number());
    }

    @AfterAll
    static void stop() throws Exception {
        GROUP.stop().await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        Objects.requireNonNull(node).close();
    }

    private static Answer get(String path, String... headers) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setHost("127.0.0.1")
                .setPort(GROUP.port())
                .setURI(path);
        for (int i = 0; i < headers.length; i += 2) {
            options.putHeader(headers[i], headers[i + 1]);
        }
        // Runs on a context of the caller, so that no part of the response arrives before its handler is set.
        Promise<Answer> answered = Promise.promise();
        vertx.runOnContext(run -> http.request(options)
                .compose(request -> request.send())
                .compose(MarketDataIT::answer)
                .onComplete(answered));
        return answered.future().await();
    }

    private static Future<Answer> answer(HttpClientResponse response) {
        return response.body()
                .map(body ->
                        new Answer(response.statusCode(), String.valueOf(response.getHeader("Content-Type")), body));
    }

    /** The body of a response, which must conform to the contract. */
    private static JsonObject valid(String operation, Answer answer) throws Exception {
        assertThat(answer.status).as(answer.body.toString()).isEqualTo(200);
        OpenApiLibrary.check(vertx, MarketDataApi.GROUP, operation, answer.body)
                .await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return answer.json();
    }

    /** Waits until the group has published an output of ACME/USD. */
    private static void awaitOutput(long number) {
        await().until(() -> {
            Answer answer = get("/v1/marketdata/orderBook/L1?symbol=ACME/USD");
            return answer.status == 200 && answer.json().getLong("sequence") >= number;
        });
    }

    private static JsonObject level(String price, String quantity, int orders) {
        return new JsonObject().put("price", price).put("quantity", quantity).put("orders", orders);
    }

    @Test
    @DisplayName("the book by level has bids and asks with price and quantity, best first")
    void book() throws Exception {
        JsonObject book = valid("orderBookL2", get("/v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=3"));
        assertThat(book.getJsonArray("bids"))
                .isEqualTo(JsonArray.of(level("100.10", "2", 1), level("99.90", "6", 1), level("99.80", "20", 1)));
        assertThat(book.getJsonArray("asks")).isEqualTo(new JsonArray());
        assertThat(book.getString("phase")).isEqualTo("continuous");
        assertThat(valid("orderBookL1", get("/v1/marketdata/orderBook/L1?symbol=ACME/USD"))
                        .getJsonArray("bids"))
                .isEqualTo(JsonArray.of(level("100.10", "2", 1)));
    }

    @Test
    @DisplayName("the book by order lists the orders by priority")
    void orders() throws Exception {
        JsonObject book = valid("orderBookL3", get("/v1/marketdata/orderBook/L3?symbol=ACME/USD&depth=5"));
        assertThat(book.getJsonArray("bids").stream()
                        .map(order -> ((JsonObject) order).getString("price") + " x "
                                + ((JsonObject) order).getString("quantity")))
                .containsExactly("100.10 x 2", "99.90 x 6", "99.80 x 20", "99.70 x 1");
    }

    @Test
    @DisplayName("the volume profile has the day's volume at each price, and names its newest trade")
    void volumeProfile() throws Exception {
        assertThat(valid("volumeProfile", get("/v1/marketdata/volumeProfile?symbol=ACME/USD")))
                .isEqualTo(new JsonObject("""
                    {"symbol":"ACME/USD","lastTradeId":"2","complete":true,
                     "levels":[{"price":"99.90","volume":"4"},{"price":"100.10","volume":"5"}]}
                    """));
    }

    @Test
    @DisplayName("past books show the end of each second in which the book changed")
    void past() throws Exception {
        String at = "&startTime=" + CoreOutputs.START + "&endTime=" + (CoreOutputs.START + 10_000_000);
        JsonObject books = valid("orderBookL2", get("/v1/marketdata/orderBook/L2?symbol=ACME/USD" + at));
        assertThat(books.getBoolean("complete")).isTrue();
        assertThat(books.getJsonArray("books")).hasSize(2);
        JsonObject first = books.getJsonArray("books").getJsonObject(0);
        assertThat(first.getLong("time")).isEqualTo(CoreOutputs.START);
        assertThat(first.getJsonArray("bids"))
                .isEqualTo(JsonArray.of(level("99.90", "10", 1), level("99.80", "20", 1)));
        assertThat(first.getJsonArray("asks")).isEqualTo(JsonArray.of(level("100.10", "5", 1)));
        assertThat(books.getJsonArray("bids")).isEqualTo(JsonArray.of(level("99.90", "6", 1), level("99.80", "20", 1)));
    }

    @Test
    @DisplayName("candles have open, close, high and low of their period, oldest first")
    void candles() throws Exception {
        JsonObject minutes = valid("candles", get("/v1/marketdata/candles?symbol=ACME/USD&resolution=60"));
        JsonArray candles = minutes.getJsonArray("candles");
        assertThat(candles).hasSize(2);
        assertThat(candles.getJsonObject(0)).isEqualTo(new JsonObject("""
            {"start":%d,"open":"99.90","close":"99.90","high":"99.90","low":"99.90","volume":"4","turnover":"399.60",\
            "trades":1}\
            """.formatted(CoreOutputs.START)));
        assertThat(candles.getJsonObject(1).getString("close")).isEqualTo("100.10");
        JsonObject week = valid("candles", get("/v1/marketdata/candles?symbol=ACME/USD&resolution=604800"));
        assertThat(week.getJsonArray("candles").getJsonObject(0)).isEqualTo(new JsonObject("""
            {"start":1705276800000000,"open":"99.90","close":"100.10","high":"100.10","low":"99.90","volume":"9",\
            "turnover":"900.10","trades":2}\
            """));
    }

    @Test
    @DisplayName("Trades and the day's statistics are exact decimals")
    void trades() throws Exception {
        JsonObject trades = valid("trades", get("/v1/marketdata/trades?symbol=ACME/USD"));
        assertThat(trades.getBoolean("complete")).isTrue();
        assertThat(trades.getJsonArray("trades").stream()
                        .map(each -> (JsonObject) each)
                        .map(each -> each.getString("aggressor") + " " + each.getString("quantity") + " at "
                                + each.getString("price")))
                .containsExactly("sell 4 at 99.90", "buy 5 at 100.10");
        String first = trades.getJsonArray("trades").getJsonObject(0).getString("id");
        JsonObject next = valid("trades", get("/v1/marketdata/trades?symbol=ACME/USD&after=" + first));
        assertThat(next.getJsonArray("trades"))
                .isEqualTo(JsonArray.of(trades.getJsonArray("trades").getJsonObject(1)));
        JsonObject instruments = valid("marketInstruments", get("/v1/marketdata/instruments?search=acme"));
        assertThat(instruments.getJsonArray("instruments").getJsonObject(0)).isEqualTo(new JsonObject("""
            {"symbol":"ACME/USD","base":"ACME","quote":"USD","tickSize":"0.01","lotSize":"1","phase":\
            "continuous","day":{"volume":"9","turnover":"900.10","trades":2,"last":"100.10","open":"99.90","high":\
            "100.10","low":"99.90","vwap":"100.01111111"}}\
            """));
    }

    @Test
    @DisplayName("Each call of the contract rejects unknown, missing and empty parameters")
    void faultyParameters() throws Exception {
        JsonObject document = get("/openapi.json").json();
        assertThat(ContractCalls.unexpectedErrors(
                        document, target -> get(target).json()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "orderBook/L2?symbol=NONE; 404; unknown-instrument; symbol",
                "orderBook/L2; 400; missing-parameter; symbol",
                "orderBook/L2?symbol=ACME/USD&depth=0; 400; invalid-parameter; depth",
                "orderBook/L2?symbol=ACME/USD&depth=x; 400; invalid-parameter; depth",
                "orderBook/L2?symbol=ACME/USD&depth=6; 403; not-entitled; depth",
                "orderBook/L2?symbol=ACME/USD&colour=red; 400; unknown-parameter; colour",
                "orderBook/L2?symbol=ACME/USD&startTime=9&endTime=9; 400; invalid-parameter; endTime",
                "orderBook/L3?symbol=ACME/USD&startTime=9; 410; no-longer-kept; startTime",
                "candles?symbol=ACME/USD&resolution=61; 400; invalid-parameter; resolution",
                "candles?symbol=ACME/USD&resolution=60&limit=5001; 400; invalid-parameter; limit",
            })
    @DisplayName("An invalid request gets a problem document with the field and its allowed values")
    void problems(String path, int status, String code, String field) throws Exception {
        Answer answer = get("/v1/marketdata/" + path);
        assertThat(answer.type).isEqualTo("application/problem+json");
        JsonObject problem = answer.json();
        assertThat(List.of(
                        answer.status,
                        problem.getInteger("status"),
                        problem.getString("code"),
                        problem.getString("field")))
                .isEqualTo(List.of(status, status, code, field));
        assertThat(problem.getString("allowed")).isNotEmpty();
    }

    @Test
    @DisplayName("everybody can read five levels, and a valid key allows more")
    void entitlement() throws Exception {
        String deep = "/v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=10";
        assertThat(get(deep, "Authorization", "Bearer " + KEY).status).isEqualTo(200);
        assertThat(get(deep, "Authorization", "Bearer other").status).isEqualTo(403);
        assertThat(get(deep, "Authorization", KEY).status).isEqualTo(403);
        assertThat(get(deep).status).isEqualTo(403);
        assertThat(get("/v1/nothing").status).isEqualTo(404);
    }

    @Test
    @DisplayName("an access token of the gateway allows more levels, unless it is expired or forged")
    void tokens() throws Exception {
        String deep = "/v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=10";
        assertThat(get(deep, "Authorization", "Bearer " + SESSIONS.token(Role.TRADER, "one")).status)
                .isEqualTo(200);
        assertThat(get(deep, "Authorization", "Bearer " + SESSIONS.expired(Role.TRADER)).status)
                .isEqualTo(403);
        assertThat(get(deep, "Authorization", "Bearer " + SESSIONS.forged(Role.TRADER)).status)
                .isEqualTo(403);
    }

    @Test
    @DisplayName("WebSocket: a book is sent as a snapshot and then as numbered changes, and errors name the field")
    void stream() throws Exception {
        StreamClient client = new StreamClient(sockets, GROUP.port());
        client.send("{\"type\":\"subscribe\",\"id\":\"a\",\"channel\":\"book\",\"symbol\":\"EMPTY\",\"depth\":5}");
        assertThat(client.next())
                .isEqualTo(new JsonObject("{\"type\":\"answer\",\"id\":\"a\",\"status\":200,\"body\":{}}"));
        JsonObject snapshot = client.next();
        assertThat(snapshot.getString("type")).isEqualTo("book");
        assertThat(snapshot.getString("phase")).isEqualTo("closed");
        CORE.phase(2, Phase.CONTINUOUS);
        JsonObject change = client.next();
        assertThat(change.getString("type")).isEqualTo("change");
        assertThat(change.getLong("previous")).isEqualTo(snapshot.getLong("sequence"));
        assertThat(change.getString("phase")).isEqualTo("continuous");
        client.send("{\"type\":\"subscribe\",\"channel\":\"book\",\"symbol\":\"EMPTY\",\"depth\":10}");
        assertThat(client.problem()).isEqualTo("not-entitled depth");
        client.send("{\"type\":\"login\",\"token\":\"wrong\"}");
        assertThat(client.problem()).isEqualTo("invalid-token token");
        assertThat(client.logIn(KEY)).isEqualTo(50);
        client.send("{\"type\":\"subscribe\",\"channel\":\"book\",\"symbol\":\"EMPTY\",\"depth\":10}");
        assertThat(client.next("book").getInteger("depth")).isEqualTo(10);
        client.send("{\"type\":\"subscribe\",\"channel\":\"candles\",\"symbol\":\"EMPTY\",\"resolution\":7}");
        assertThat(client.problem()).isEqualTo("invalid-field resolution");
        client.send("{\"type\":\"subscribe\",\"channel\":\"trades\",\"symbol\":\"NONE\"}");
        assertThat(client.problem()).isEqualTo("unknown-instrument symbol");
        client.send("{\"type\":\"ping\",\"id\":\"p\"}");
        assertThat(client.next("pong")).isEqualTo(new JsonObject("{\"type\":\"pong\",\"id\":\"p\"}"));
        client.close();
    }

    @Test
    @DisplayName("when a session ends, REST rejects its token and WebSocket disconnects its client")
    void endedSession() throws Exception {
        String token = SESSIONS.token(Role.TRADER, "ends");
        String deep = "/v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=10";
        StreamClient client = new StreamClient(sockets, GROUP.port());
        CompletableFuture<String> closeReason = new CompletableFuture<>();
        client.onClose(closeReason::complete);
        assertThat(client.logIn(token)).isEqualTo(50);
        client.send("{\"type\":\"subscribe\",\"channel\":\"book\",\"symbol\":\"ACME/USD\",\"depth\":10}");
        assertThat(client.next("book").getInteger("depth")).isEqualTo(10);

        SESSIONS.end("ends");

        assertThat(closeReason.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)).contains("has ended");
        assertThat(get(deep, "Authorization", "Bearer " + token).status).isEqualTo(403);
    }
}
