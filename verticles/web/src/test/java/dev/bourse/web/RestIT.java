package dev.bourse.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.bus.BarRequest;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.registry.LogLineage;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractCalls;
import dev.bourse.platform.http.OpenApiLibrary;
import dev.bourse.platform.http.SmuggledRequests;
import dev.bourse.web.WebOptions.Timeouts;
import dev.bourse.web.proxy.Upstreams;
import dev.bourse.web.rest.AnalysisApi;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * REST by its contract: invalid requests name the field, responses conform to the contract, and the page is protected.
 */
@ExtendWith(VertxExtension.class)
class RestIT {
    private static FakeCluster cluster;
    private static final WebGroup WEB =
            new WebGroup(Upstreams.NONE, Timeouts.DEFAULT.withQuery(Duration.ofSeconds(20)));
    private static Vertx vertx;
    private static HttpClientAgent http;

    private record Answer(int status, Map<String, String> headers, Buffer body) {
        JsonObject json() {
            return body.toJsonObject();
        }

        @Nullable
        String header(String name) {
            return headers.get(name);
        }
    }

    @BeforeAll
    static void start(Vertx started) throws Exception {
        vertx = started;
        cluster = new FakeCluster(vertx, 5_000);
        http = vertx.createHttpClient();
        WEB.deploy(cluster.node(), Settings.of(Map.of("web.port", "0"))).await(20, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() throws Exception {
        WEB.stop().await(20, TimeUnit.SECONDS);
    }

    @Test
    void onlyAnInstrumentOfAnotherVenueHasABook() throws Exception {
        JsonArray books = new JsonArray("""
            [{"venue":"kraken","time":1000,"bids":[{"price":"1.5","quantity":"2"}],"asks":[]}]\
            """);
        cluster.vertx.eventBus().consumer(Stage.venueBook(5), query -> query.reply(books));

        assertThat(valid("venueBooks", get("/v1/analysis/books/S00005")).getJsonArray("books"))
                .isEqualTo(books);
        assertThat(valid("venueBooks", get("/v1/analysis/books/S00006")).getJsonArray("books"))
                .isEmpty();
    }

    @Test
    void aProgramGetsTheStatesOfAPatternByWebSocket() throws Exception {
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        WebSocketClient client = vertx.createWebSocketClient();
        client.connect(WEB.port(), "localhost", "/v1/analysis/stream")
                .compose(socket -> socket.textMessageHandler(messages::add)
                        .writeTextMessage(JsonObject.of("type", "subscribe", "channel", "states", "symbol", "S0499?")
                                .encode()))
                .await(20, TimeUnit.SECONDS);

        assertThat(messages.poll(20, TimeUnit.SECONDS)).contains("{\"instruments\":10}");
        cluster.publish(4_990, 1_000, 10_100);
        assertThat(messages.poll(20, TimeUnit.SECONDS)).contains("\"states\":[{\"symbol\":\"S0499");
        client.close().await(20, TimeUnit.SECONDS);
    }

    @Test
    void aCursorResumesOverWebSocketAndRest() throws Exception {
        String cursor =
                valid("signals", get("/v1/analysis/signals?after=latest")).getString("cursor");
        cluster.publish(StateBatches.signal(77, 1, "UP"));
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        JsonObject subscription = JsonObject.of(
                "type", "subscribe", "channel", "signals", "symbols", JsonArray.of("A*", "S00077"), "after", cursor);
        WebSocketClient client = vertx.createWebSocketClient();
        client.connect(WEB.port(), "localhost", "/v1/analysis/stream")
                .compose(socket -> socket.textMessageHandler(messages::add).writeTextMessage(subscription.encode()))
                .await(20, TimeUnit.SECONDS);

        assertThat(messages.poll(20, TimeUnit.SECONDS)).contains(cursor);
        assertThat(new JsonObject(messages.poll(20, TimeUnit.SECONDS)).getJsonArray("signals"))
                .hasSize(1)
                .isEqualTo(valid("signals", get("/v1/analysis/signals?symbol=S00077&after=" + cursor))
                        .getJsonArray("signals"));
        client.close().await(20, TimeUnit.SECONDS);
    }

    @Test
    void instrumentsAreFoundBySearchInPages() throws Exception {
        JsonObject page = valid("analysisInstruments", get("/v1/analysis/instruments?search=s0001&after=1&limit=2"));
        assertThat(page).isEqualTo(new JsonObject("""
            {"total":10,"instruments":[
            {"symbol":"S00011","tickSize":"0.01","lotSize":"1"},
            {"symbol":"S00012","tickSize":"0.01","lotSize":"1"}],"next":"3"}\
            """));
        assertThat(valid("analysisInstruments", get("/v1/analysis/instruments")).getJsonArray("instruments"))
                .hasSize(100);
    }

    @Test
    void aStateContainsDecimalsAndOmitsUnknownValues() throws Exception {
        JsonObject state = valid("analysisState", get("/v1/analysis/states/S00005"));
        assertThat(state).isEqualTo(new JsonObject("""
            {"symbol":"S00005","time":5000000,
            "session":{"start":4000000,"previousClose":"100.00","open":"102.00","last":"101.50","change":"1.50",
            "vwap":"101.234567"},
            "averages":[{"kind":"simple","period":"1m","price":"101.000000"}],
            "ticks":[{"time":5000000,"price":"101.50","quantity":"20","aggressor":"buy"},
            {"time":4500000,"price":"102.00","quantity":"10"}],
            "signals":[{"id":"S00005:range:1:NEW_LOW:4000:4",
            "sequence":4,"time":4000000,"symbol":"S00005","engine":"range","version":"1",
            "class":"NEW_LOW","strength":5000,"price":"101.00",
            "reason":"The engine provides no reason. Inputs: last 101.00"}]}\
            """));
    }

    @Test
    void candlesHaveDecimalsAndIndicatorsOverEarlierCandles() throws Exception {
        JsonObject candles =
                valid("analysisCandles", get("/v1/analysis/candles?symbol=S00005&period=60s&limit=1&indicators=atr"));
        assertThat(candles).isEqualTo(new JsonObject("""
            {"symbol":"S00005","period":"1m","candles":[
            {"start":23940000000,"end":24000000000,"open":"100.00","high":"102.00","low":"99.00","close":"101.00",
                "volume":"700","buyVolume":"400","sellVolume":"200","turnover":"70350.00","trades":12,
                "vwap":"100.500000","indicators":{"atr_14":"3.000000"}}]}\
            """));
        assertThat(valid("analysisCandles", get("/v1/analysis/candles?symbol=S00005&resolution=86400"))
                        .getJsonArray("candles"))
                .hasSize(300);
    }

    @Test
    void anEndTimeSelectsOlderCandlesAndARealMarketInventsNothing() throws Exception {
        JsonObject older =
                valid("analysisCandles", get("/v1/analysis/candles?symbol=S00005&endTime=120000000&simulated=true"));

        assertThat(older.getJsonArray("candles"))
                .map(candle -> ((JsonObject) candle).getLong("start"))
                .containsExactly(0L, 60_000_000L);
        assertThat(valid("companies", get("/v1/analysis/companies")).getJsonArray("companies"))
                .isEmpty();
    }

    @Test
    void anExplanationReportsAnotherResultAndAnUnknownSignalIsNotFound() throws Exception {
        String path = "/v1/analysis/signals/explanation?symbol=S00000&engine=range&time=0&sequence=";

        assertThat(valid("explainSignal", get(path + 4)).getString("verdict")).isEqualTo("different");
        assertThat(get(path + 5).json().getString("code")).isEqualTo("unknown-signal");
    }

    @Test
    void anEngineHasTheInstrumentsOfAllPartitionsAndTheWorstStatus() throws Exception {
        Api.AnalysisEngine engine = new Api.AnalysisEngine(valid("getEngine", get("/v1/analysis/engines/range")));

        assertThat(engine.status()).isEqualTo("failing");
        assertThat(engine.classes().getFirst().symbols()).contains("S0", "S1");
        assertThat(valid("listEngines", get("/v1/analysis/engines")).getJsonArray("engines"))
                .containsExactly("range");
        assertThat(get("/v1/analysis/engines/none").json().getString("code")).isEqualTo("unknown-engine");
        assertThat(get("/v1/analysis/engines/range/scorecard").json().getString("detail"))
                .contains("need the history group");
    }

    @Test
    void signalsOfAnInstrumentAreNewestFirst() throws Exception {
        JsonArray signals = valid("signals", get("/v1/analysis/signals?symbol=S00005&engine=range"))
                .getJsonArray("signals");
        assertThat(signals).hasSize(2);
        assertThat(signals.getJsonObject(0).getString("class")).isEqualTo("NEW_LOW");
        assertThat(valid("signals", get("/v1/analysis/signals?engine=none")).getJsonArray("signals"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/analysis/instruments?search=aaaaaaaaaabbbbbbbbbbccccccccccddd, search",
        "/v1/analysis/instruments?after=-1, after",
        "/v1/analysis/instruments?after=x, after",
        "/v1/analysis/instruments?limit=10001, limit",
        "/v1/analysis/instruments?limit=1.5, limit",
        "/v1/analysis/instruments?colour=red, colour",
        "/v1/analysis/states/no%22symbol, symbol",
        "/v1/analysis/states/aaaaaaaaaabbbbbbbbbbccccccccccdddaaaaaaaaaabbbbbbbbbbccccccccccddd, symbol",
        "/v1/analysis/candles?symbol=S00001&period=5x, period",
        "/v1/analysis/candles?symbol=S00001&indicators=rsi:0, indicators",
        "/v1/analysis/candles?symbol=S00001&resolution=1, resolution",
        "/v1/analysis/candles?symbol=S00001&resolution=60&limit=0, limit",
        "/v1/analysis/candles?symbol=S00001&resolution=60&limit=5001, limit",
        "/v1/analysis/candles?symbol=%2C&resolution=60, symbol",
        "/v1/analysis/signals?symbol=%22, symbol",
        "/v1/analysis/signals?engine=a%2Fb, engine",
        "/v1/analysis/signals?limit=0, limit",
        "/v1/analysis/signals?after=1.2, after",
        "/v1/analysis/signals?limit=1001, limit"
    })
    void anInvalidParameterIsNamed(String path, String field) throws Exception {
        Answer answer = get(path);
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("content-type")).isEqualTo("application/problem+json");
        assertThat(answer.json().getString("field")).isEqualTo(field);
        assertThat(answer.json().getString("code")).isIn("invalid-parameter", "unknown-parameter", "missing-parameter");
        assertThat(answer.json().fieldNames()).contains("type", "title", "status", "code", "detail", "field");
    }

    @Test
    void everyCallRejectsUnknownMissingAndEmptyParameters() throws Exception {
        JsonObject document = Contract.read(vertx, AnalysisApi.GROUP)
                .await(20, TimeUnit.SECONDS)
                .document();
        assertThat(ContractCalls.unexpectedErrors(
                        document, target -> get(target).json()))
                .isEmpty();
    }

    @Test
    void aSmuggledRequestIsNotAnswered() throws Exception {
        assertThat(SmuggledRequests.answered(WEB.port())).isEmpty();
    }

    @Test
    void everyResponseHasADate() throws Exception {
        for (String path :
                List.of("/", "/v1/analysis/instruments", "/v1/analysis/nowhere", "/eventbus/info", "/config.json")) {
            assertThat(get(path).header("date")).as(path).endsWith(" GMT");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/analysis/states/NOPE",
        "/v1/analysis/candles?symbol=NOPE&resolution=60",
        "/v1/analysis/signals?symbol=NOPE"
    })
    void anUnknownInstrumentIsNotFound(String path) throws Exception {
        Answer answer = get(path);
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.json().getString("code")).isEqualTo("unknown-instrument");
        assertThat(answer.json().getString("field")).isEqualTo("symbol");
    }

    @Test
    void aCallWithoutAnAnswerOfTheOwnerFailsAfterTheTimeout() throws Exception {
        FakeCluster silent = new FakeCluster(Vertx.vertx(), 10);
        WebGroup web = new WebGroup(Upstreams.NONE, Timeouts.DEFAULT.withQuery(Duration.ofMillis(100)));
        web.deploy(silent.node(), Settings.of(Map.of("web.port", "0"))).await(20, TimeUnit.SECONDS);
        silent.stopAnswering();
        Answer answer = call(HttpMethod.GET, web.port(), "/v1/analysis/candles?symbol=S00001&resolution=60", Map.of());
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.json().getString("code")).isEqualTo("unavailable");
        assertThat(answer.header("retry-after")).isEqualTo("1");
        web.stop().await(20, TimeUnit.SECONDS);
        silent.vertx.close().await();
    }

    @Test
    void candlesArePartialWhileTheHistoryIsDown() throws Exception {
        FakeCluster recorded = new FakeCluster(Vertx.vertx(), 10);
        Node node = recorded.node();
        WebGroup web = new WebGroup();
        web.deploy(node, Settings.of(Map.of("web.port", "0"))).await(20, TimeUnit.SECONDS);
        Callable<Boolean> partial = () -> valid(
                        "analysisCandles",
                        call(HttpMethod.GET, web.port(), "/v1/analysis/candles?symbol=S00001&limit=5000", Map.of()))
                .getBoolean("partial", false);
        assertThat(partial.call()).as("without a history group").isFalse();

        node.maps().initialize(MapType.COUNTERS, LogLineage.CREATED, 1L).await();
        assertThat(partial.call()).isTrue();

        recorded.vertx
                .eventBus()
                .consumer(BarRequest.ADDRESS, message -> message.reply(JsonObject.of("bars", new JsonArray())));
        assertThat(partial.call()).isFalse();
        web.stop().await(20, TimeUnit.SECONDS);
        recorded.vertx.close().await();
    }

    @Test
    void anInstrumentRemovedDuringTheStartDisappears() throws Exception {
        FakeCluster changing = new FakeCluster(Vertx.vertx(), 10);
        changing.afterUniverseRequest(() -> changing.remove("S00003"));
        WebGroup web = new WebGroup();
        web.deploy(changing.node(), Settings.of(Map.of("web.port", "0"))).await(20, TimeUnit.SECONDS);

        await().until(() -> total(web.port()), equalTo(9));

        web.stop().await(20, TimeUnit.SECONDS);
        changing.vertx.close().await();
    }

    private static int total(int port) {
        try {
            return call(HttpMethod.GET, port, "/v1/analysis/instruments", Map.of())
                    .json()
                    .getInteger("total");
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }

    @Test
    void anUnknownMethodOrPathGetsAProblemDocument() throws Exception {
        assertThat(call(HttpMethod.POST, WEB.port(), "/v1/analysis/instruments", Map.of())
                        .status())
                .isEqualTo(405);
        Answer nowhere = get("/v1/analysis/nowhere");
        assertThat(nowhere.status()).isEqualTo(404);
        assertThat(nowhere.json().getString("code")).isEqualTo("unknown-path");
        assertThat(get("/../../etc/passwd").status()).isEqualTo(404);
        assertThat(get("/docs").header("location")).isEqualTo("/docs/");
        assertThat(get("/docs/").status()).isEqualTo(200);
    }

    @Test
    void anUnknownHostNameIsRejected() throws Exception {
        Answer answer = call(HttpMethod.GET, WEB.port(), "/v1/analysis/instruments", Map.of("Host", "evil.example:80"));
        assertThat(answer.status()).isEqualTo(421);
        assertThat(answer.json().getString("field")).isEqualTo("Host");
        assertThat(call(HttpMethod.GET, WEB.port(), "/v1/analysis/instruments", Map.of("Host", "localhost:1"))
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"/v1/analysis/instruments", "/eventbus/info", "/eventbus/websocket"})
    void aPageOfAnotherOriginIsRejected(String path) throws Exception {
        Answer answer = call(HttpMethod.GET, WEB.port(), path, Map.of("Origin", "https://evil.example"));
        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.json().getString("code")).isEqualTo("foreign-origin");
    }

    @Test
    void allResponsesHaveSecurityHeadersAndAllowNoOtherOrigin() throws Exception {
        for (String path :
                new String[] {"/", "/eventbus/info", "/v1/analysis/instruments", "/docs/docs.js", "/docs/", "/nowhere"
                }) {
            Answer answer = get(path);
            assertThat(answer.header("access-control-allow-origin")).as(path).isNull();
            assertThat(answer.header("content-security-policy")).as(path).contains("default-src 'none'");
            assertThat(answer.header("x-content-type-options")).as(path).isEqualTo("nosniff");
        }
    }

    @Test
    void filesAreCachedByTheBrowserAndCompressed() throws Exception {
        Answer plain = get("/docs/docs.js");
        String etag = plain.header("etag");
        assertThat(etag).isNotNull();
        Answer again = call(HttpMethod.GET, WEB.port(), "/docs/docs.js", Map.of("If-None-Match", String.valueOf(etag)));
        assertThat(again.status()).isEqualTo(304);
        assertThat(again.body().length()).isZero();
        Answer compressed = call(HttpMethod.GET, WEB.port(), "/docs/docs.js", Map.of("Accept-Encoding", "gzip, br"));
        assertThat(compressed.header("content-encoding")).isEqualTo("gzip");
        assertThat(compressed.body().length()).isLessThan(plain.body().length() / 2);
    }

    @Test
    void headersAndPathsAboveTheLimitAreRejected() throws Exception {
        assertThat(statusLine("GET / HTTP/1.1\r\nHost: localhost\r\nX-Long: " + "x".repeat(9_000) + "\r\n\r\n"))
                .endsWith(" 431 ");
        assertThat(statusLine("GET /" + "x".repeat(5_000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                .endsWith(" 414 ");
    }

    /**
     * The first line of the response to a request. It uses a plain socket, because the server closes the connection at
     * once.
     */
    private static String statusLine(String request) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), WEB.port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            byte[] line = socket.getInputStream().readNBytes(13);
            return new String(line, StandardCharsets.US_ASCII);
        }
    }

    private static JsonObject valid(String operation, Answer answer) throws Exception {
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(200);
        OpenApiLibrary.check(vertx, AnalysisApi.GROUP, operation, answer.body()).await(20, TimeUnit.SECONDS);
        return answer.json();
    }

    private static Answer get(String path) throws Exception {
        return call(HttpMethod.GET, WEB.port(), path, Map.of());
    }

    private static Answer call(HttpMethod method, int port, String path, Map<String, String> headers) throws Exception {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setHost("127.0.0.1")
                .setPort(port)
                .setURI(path);
        headers.forEach(options::putHeader);
        // Runs on a context of the caller, so that no part of the response arrives before its handler is set.
        Promise<Answer> answered = Promise.promise();
        vertx.runOnContext(now -> http.request(options)
                .compose(HttpClientRequest::send)
                .compose(response -> response.body().map(body -> answer(response, body)))
                .onComplete(answered::complete, answered::fail));
        return answered.future().await(20, TimeUnit.SECONDS);
    }

    private static Answer answer(HttpClientResponse response, Buffer body) {
        Map<String, String> headers = new java.util.HashMap<>();
        response.headers().forEach((name, value) -> headers.put(name.toLowerCase(java.util.Locale.ROOT), value));
        return new Answer(response.statusCode(), headers, body);
    }
}
