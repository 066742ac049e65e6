package dev.bourse.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ClosingServer;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.Strangers;
import dev.bourse.platform.http.TestCertificates;
import dev.bourse.platform.launch.StartStep;
import dev.bourse.platform.process.Program;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.WebSocket.Listener;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One address for the API of all groups. The test plays the groups, which reply with the request that they received.
 */
@ExtendWith(VertxExtension.class)
class ProxyIT {
    private static final int TEXTS = 2_000;
    private static final int WAITING = 300;
    private static final BlockingQueue<HttpServerRequest> UNANSWERED = new LinkedBlockingQueue<>();
    private static final String TEXT = "x".repeat(32 * 1024);

    private static FakeCluster cluster;
    private static Vertx vertx;
    private static HttpClient http;
    private static WebSocketClient socketClient;
    /** Vert.x closes a server without references. */
    private static final List<HttpServer> GROUPS = new ArrayList<>();

    private static final BlockingQueue<ServerWebSocket> SOCKETS = new LinkedBlockingQueue<>();
    private static final WebGroup WEB = new WebGroup(new Upstreams() {
        @Override
        public Optional<Origin> origin(Upstream upstream) {
            return Optional.of(Origin.parse("http://127.0.0.1:1"));
        }

        @Override
        public Optional<StartStep> starting() {
            return Optional.of(new StartStep("Listing 100 instruments", 4, 6));
        }
    });
    private static final WebGroup ALONE = new WebGroup();

    private record Answer(int status, JsonObject body, MultiMap headers) {}

    @BeforeAll
    static void start(Vertx started) throws Exception {
        vertx = started;
        cluster = new FakeCluster(vertx, 10);
        http = vertx.createHttpClient();
        socketClient = vertx.createWebSocketClient();
        Map<String, String> settings =
                Map.of("web.port", "0", "web.gateway", group("gateway"), "web.marketdata", group("marketdata"));
        WEB.deploy(cluster.node(), Settings.of(settings)).await();
        ALONE.deploy(
                        cluster.node(),
                        Settings.of(Map.of(
                                "web.port",
                                "0",
                                "web.reporting",
                                group("reporting"),
                                "http.access",
                                "public",
                                "http.trusted-proxies",
                                "192.0.2.1")))
                .await();
    }

    @AfterAll
    static void stop() throws Exception {
        WEB.stop().await();
        ALONE.stop().await();
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/marketdata/trades?symbol=A%2FB, marketdata",
        "/v1/marketdataset, gateway",
        "/v1/orders?limit=5, gateway",
        "/v1/instruments, gateway"
    })
    @DisplayName("The path prefix selects the group, which receives the path unchanged")
    void prefixes(String uri, String group) throws Exception {
        Answer answer = call(WEB, HttpMethod.GET, uri, Map.of(), "");
        assertThat(answer.body().getString("group")).isEqualTo(group);
        assertThat(answer.body().getString("uri")).isEqualTo(uri);
    }

    @Test
    @DisplayName("Web answers the calls of the analysis itself, and forwards none of them")
    void own() throws Exception {
        assertThat(call(WEB, HttpMethod.GET, "/v1/analysis/nowhere", Map.of(), "")
                        .status())
                .isEqualTo(404);
        assertThat(call(WEB, HttpMethod.GET, "/v1/analysis/instruments", Map.of(), "")
                        .body()
                        .getInteger("total"))
                .isEqualTo(10);
    }

    @Test
    @DisplayName("A group receives method, body and credentials, and the client address from a trusted proxy")
    void headers() throws Exception {
        Map<String, String> sent = Map.of(
                "Authorization",
                "Bearer token",
                "Origin",
                "http://127.0.0.1:" + WEB.port(),
                "X-Forwarded-For",
                "203.0.113.7",
                "X-Real-IP",
                "203.0.113.7",
                "X-Forwarded-Host",
                "evil.example",
                "X-Forwarded-Proto",
                "https",
                "Connection",
                "X-Forwarded-For",
                "Forwarded",
                "for=203.0.113.7");
        Answer answer = call(WEB, HttpMethod.POST, "/v1/order", sent, "{\"quantity\":\"1\"}");
        assertThat(answer.status()).isEqualTo(201);
        assertThat(answer.body().getString("method")).isEqualTo("POST");
        assertThat(answer.body().getString("body")).isEqualTo("{\"quantity\":\"1\"}");
        assertThat(answer.body().getJsonObject("headers").getMap())
                .containsEntry("authorization", "Bearer token")
                .containsEntry("x-forwarded-for", "203.0.113.7")
                .doesNotContainKeys("origin", "x-real-ip", "forwarded", "x-forwarded-host", "x-forwarded-proto");
    }

    @Test
    @DisplayName("A call has one id in the proxy and in the group, and the client gets the group's rate limit")
    void requestId() throws Exception {
        Answer answer = call(WEB, HttpMethod.GET, "/v1/orders", Map.of(), "");
        assertThat(answer.headers().getAll("X-Request-Id"))
                .containsExactly(answer.body().getJsonObject("headers").getString("x-request-id"));
        assertThat(answer.headers().getAll("RateLimit-Remaining")).containsExactly("7");
        Answer down = call(WEB, HttpMethod.GET, "/v1/reports/tax", Map.of("X-Request-Id", "mine"), "");
        assertThat(down.headers().getAll("X-Request-Id")).containsExactly("mine");
    }

    @Test
    @DisplayName("A client that is not a trusted proxy cannot claim another address")
    void claims() throws Exception {
        Map<String, String> sent = Map.of("X-Forwarded-For", "203.0.113.7");
        Answer answer = call(ALONE, HttpMethod.GET, "/v1/reports/live/accounts", sent, "");
        assertThat(answer.body().getJsonObject("headers").getMap()).containsEntry("x-forwarded-for", "127.0.0.1");
    }

    @Test
    @DisplayName("Calls fail with status 503 if their group is not configured or does not answer")
    void problems() throws Exception {
        Answer absent = call(ALONE, HttpMethod.GET, "/v1/marketdata/trades", Map.of(), "");
        assertThat(absent.status()).isEqualTo(503);
        assertThat(absent.body().getString("code")).isEqualTo("not-configured");
        Answer down = call(WEB, HttpMethod.GET, "/v1/reports/live/accounts", Map.of(), "");
        assertThat(down.status()).isEqualTo(503);
        assertThat(down.body().getString("code")).isEqualTo("unavailable");
        assertThat(call(WEB, HttpMethod.POST, "/v1/history/query", Map.of(), "{}")
                        .status())
                .as("a request that was never sent")
                .isEqualTo(503);
        assertThatThrownBy(() -> connect("/v1/reports/stream"))
                .isInstanceOfSatisfying(
                        UpgradeRejectedException.class,
                        refused -> assertThat(refused.getStatus()).isEqualTo(503));
    }

    @ParameterizedTest
    @CsvSource({"GET, '', 200, 2", "POST, {}, 504, 1", "PUT, {}, 504, 1", "DELETE, '', 504, 1"})
    @DisplayName("If a group closes the connection, a read is repeated, and the outcome of a command is unknown")
    void closedConnection(String method, String body, int status, int requests) throws Exception {
        WebGroup web = new WebGroup();
        try (ClosingServer gateway = new ClosingServer(vertx, "{}")) {
            Map<String, String> settings =
                    Map.of("web.port", "0", "web.gateway", gateway.origin().text());
            web.deploy(cluster.node(), Settings.of(settings)).await();

            Answer answer = call(web, HttpMethod.valueOf(method), "/v1/order", Map.of(), body);

            assertThat(answer.status()).isEqualTo(status);
            assertThat(gateway.received())
                    .filteredOn((method + " /v1/order")::equals)
                    .hasSize(requests);
        } finally {
            web.stop().await();
        }
    }

    @Test
    @DisplayName("A signed read whose answer is lost is unavailable, and its client is not blamed for the nonce")
    void signedReadOnAClosedConnection() throws Exception {
        WebGroup web = new WebGroup();
        try (ClosingServer gateway = new ClosingServer(vertx, "{}")) {
            Map<String, String> settings =
                    Map.of("web.port", "0", "web.gateway", gateway.origin().text());
            web.deploy(cluster.node(), Settings.of(settings)).await();

            Answer answer = call(web, HttpMethod.GET, "/v1/order", Map.of("Bourse-Nonce", "12345678"), "");

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.body().getString("code")).isEqualTo("unavailable");
        } finally {
            web.stop().await();
        }
    }

    @Test
    @DisplayName("A WebSocket carries messages in both directions, and the reason for closing it")
    void sockets() throws Exception {
        WebSocket client = connect("/v1/marketdata/stream");
        ServerWebSocket group = next(SOCKETS);
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        group.textMessageHandler(messages::add);
        client.textMessageHandler(messages::add);
        client.writeTextMessage("to the group");
        assertThat(next(messages)).isEqualTo("to the group");
        group.writeTextMessage("to the client");
        assertThat(next(messages)).isEqualTo("to the client");
        client.closeHandler(closed -> messages.add(client.closeStatusCode() + " " + client.closeReason()));
        group.close((short) 1008, "too slow");
        assertThat(next(messages)).isEqualTo("1008 too slow");
    }

    @Test
    @DisplayName("If a group rejects a WebSocket, the client receives its response")
    void refusedSocket() {
        assertThatThrownBy(() -> connect("/v1/refused"))
                .isInstanceOfSatisfying(UpgradeRejectedException.class, refused -> {
                    assertThat(refused.getStatus()).isEqualTo(503);
                    assertThat(refused.getBody().toJsonObject().getString("code"))
                            .isEqualTo("too-many-sockets");
                });
    }

    @Test
    @DisplayName("A client that does not read slows down the group, and receives all messages later")
    void slowClient() throws Exception {
        WebSocket client = connect("/v1/marketdata/stream");
        client.pause();
        AtomicInteger received = new AtomicInteger();
        client.textMessageHandler(text -> received.incrementAndGet());
        ServerWebSocket group = next(SOCKETS);
        AtomicInteger sent = new AtomicInteger();
        group.drainHandler(drained -> send(group, sent));
        group.textMessageHandler(begin -> send(group, sent));
        client.writeTextMessage("begin");

        await().until(new Unchanged(sent)::isStable);

        assertThat(sent.get()).isLessThan(TEXTS);
        client.resume();
        await().until(received::get, equalTo(TEXTS));
    }

    @Test
    @DisplayName(
            "A cancel passes calls with unfinished bodies and calls that wait for their group, from its own address")
    void cancelPasses() throws Exception {
        try (Strangers strangers = new Strangers(WEB.port())) {
            strangers.open(WAITING, Strangers.unfinished("POST /v1/waiting"));
            strangers.open(WAITING, Strangers.head("GET /v1/waiting"));
            await().until(UNANSWERED::size, equalTo(WAITING));

            assertThat(call(WEB, HttpMethod.DELETE, "/v1/orders/7", Map.of(), "")
                            .status())
                    .isEqualTo(200);
            assertThat(UNANSWERED)
                    .as("unfinished bodies do not reach the group")
                    .hasSize(WAITING);
        }
    }

    @ParameterizedTest
    @CsvSource({"16384, 201", "16385, 413"})
    @DisplayName("A body in chunks is forwarded as a whole, up to a limit")
    void chunks(int bytes, int status) throws Exception {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), WEB.port())) {
            String request = "POST /v1/order HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n"
                    + "Expect: 100-continue\r\n\r\n%x\r\n%s\r\n0\r\n\r\n".formatted(bytes, "x".repeat(bytes));
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

            assertThat(new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
                            .lines()
                            .filter(line -> line.startsWith("HTTP/1.1 "))
                            .limit(2)
                            .map(line -> Integer.valueOf(line.split(" ", -1)[1]))
                            .toList())
                    .containsExactly(100, status);
        }
    }

    @Test
    @DisplayName("The configuration of the page contains the available groups and the step of their start")
    void configuration() throws Exception {
        assertThat(call(WEB, HttpMethod.GET, "/config.json", Map.of(), "").body())
                .isEqualTo(new JsonObject()
                        .put("signIn", true)
                        .put("trading", true)
                        .put("orderBooks", true)
                        .put("demo", false)
                        .put("starting", JsonObject.of("text", "Listing 100 instruments", "number", 4, "steps", 6)));
        assertThat(call(ALONE, HttpMethod.GET, "/config.json", Map.of(), "").body())
                .isEqualTo(new JsonObject()
                        .put("signIn", false)
                        .put("trading", false)
                        .put("orderBooks", false)
                        .put("access", "public")
                        .put("demo", false));
    }

    @ParameterizedTest
    @CsvSource({"web.gateway, http://gateway/v1", "web.marketdata, marketdata:8091", "web.reporting, ftp://reporting"})
    @DisplayName("An invalid address of a group is a fault of the settings")
    void faults(String setting, String wrong) {
        Settings settings = Settings.of(Map.of(setting, wrong));
        new WebGroup().check(settings);
        assertThat(settings.faults())
                .singleElement()
                .asString()
                .startsWith(setting + ": must be scheme, host and port")
                .endsWith("but is '" + wrong + "'");
    }

    /** Whether a counter stays the same for a number of checks. */
    private static final class Unchanged {
        private static final int CHECKS = 100;

        private final AtomicInteger counter;
        private int last = -1;
        private int checks;

        Unchanged(AtomicInteger counter) {
            this.counter = counter;
        }

        boolean isStable() {
            int now = counter.get();
            checks = now > 0 && now == last ? checks + 1 : 0;
            last = now;
            return checks >= CHECKS;
        }
    }

    private static void send(ServerWebSocket group, AtomicInteger sent) {
        while (!group.writeQueueFull() && sent.get() < TEXTS) {
            group.writeTextMessage(TEXT);
            sent.incrementAndGet();
        }
    }

    /**
     * Starts a group that replies with the request that it received.
     *
     * @return its address
     */
    private static String group(String name) throws Exception {
        HttpServer server = vertx.createHttpServer()
                .requestHandler(request -> answer(name, request))
                .listen(0, "127.0.0.1")
                .await();
        GROUPS.add(server);
        return "http://127.0.0.1:" + server.actualPort();
    }

    private static void answer(String name, HttpServerRequest request) {
        if (request.path().equals("/v1/refused")) {
            request.response().setStatusCode(503).end("{\"code\":\"too-many-sockets\"}");
            return;
        }
        if (request.path().equals("/v1/waiting")) {
            UNANSWERED.add(request);
            return;
        }
        if (request.path().endsWith("/stream")) {
            request.toWebSocket().onSuccess(SOCKETS::add);
            return;
        }
        JsonObject headers = new JsonObject();
        request.headers().forEach((key, value) -> headers.put(key.toLowerCase(Locale.ROOT), value));
        request.body()
                .onSuccess(body -> request.response()
                        .setStatusCode(request.method().equals(HttpMethod.POST) ? 201 : 200)
                        .putHeader("X-Request-Id", request.getHeader("X-Request-Id"))
                        .putHeader("RateLimit-Remaining", "7")
                        .end(new JsonObject()
                                .put("group", name)
                                .put("uri", request.uri())
                                .put("method", request.method().name())
                                .put("headers", headers)
                                .put("body", body.toString())
                                .encode()));
    }

    @Test
    @DisplayName("With a certificate, requests and WebSockets are proxied over TLS only")
    void tls(@TempDir Path folder) throws Exception {
        var trust = TestCertificates.create(folder, "localhost");
        WebGroup web = new WebGroup();
        web.deploy(
                        cluster.node(),
                        Settings.of(Map.of(
                                "web.port",
                                "0",
                                "web.gateway",
                                group("gateway"),
                                "web.tls-certificate",
                                folder + "/localhost.crt",
                                "web.tls-key",
                                folder + "/localhost.key")))
                .await();
        String address = "127.0.0.1:" + web.port();
        String origin = "https://" + address;
        var client = java.net.http.HttpClient.newBuilder().sslContext(trust).build();
        try {
            assertThat(web.announcement()).contains("Bourse is at " + origin + "/");
            assertThat(Program.runOrThrow(
                            "curl",
                            "-sS",
                            "-i",
                            "--cacert",
                            folder + "/localhost.crt",
                            "-H",
                            "Origin: " + origin,
                            origin + "/v1/orders"))
                    .startsWith("HTTP/1.1 200")
                    .contains("gateway");
            assertThat(Program.run("curl", "-sS", origin).text()).contains("certificate");
            assertThat(Program.run("curl", "-sS", "http://" + address).code()).isNotZero();

            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            var socket = client.newWebSocketBuilder()
                    .header("Origin", origin)
                    .buildAsync(URI.create("wss://" + address + "/v1/stream"), new Listener() {
                        @Override
                        public CompletionStage<?> onText(
                                java.net.http.WebSocket from, CharSequence text, boolean last) {
                            return CompletableFuture.completedStage(received.add(text.toString()));
                        }
                    })
                    .join();
            ServerWebSocket upstream = next(SOCKETS);
            upstream.textMessageHandler(upstream::writeTextMessage);
            socket.sendText("echo", true).join();
            assertThat(next(received)).isEqualTo("echo");
        } finally {
            client.shutdownNow();
            web.stop().await();
        }
    }

    private static Answer call(WebGroup web, HttpMethod method, String uri, Map<String, String> headers, String body)
            throws Exception {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setHost("127.0.0.1")
                .setPort(web.port())
                .setURI(uri);
        headers.forEach(options::putHeader);
        // Runs on a context of the caller, so that no part of the response arrives before its handler is set.
        Promise<Answer> answered = Promise.promise();
        vertx.runOnContext(now -> http.request(options)
                .compose(request -> request.send(body))
                .compose(response -> response.body()
                        .map(answer -> new Answer(response.statusCode(), answer.toJsonObject(), response.headers())))
                .onComplete(answered::complete, answered::fail));
        return answered.future().await();
    }

    private static WebSocket connect(String uri) throws Exception {
        return socketClient
                .connect(new WebSocketConnectOptions()
                        .setHost("127.0.0.1")
                        .setPort(WEB.port())
                        .setURI(uri))
                .await();
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(20, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return Objects.requireNonNull(next);
    }
}
