package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.admin.identity.Signatures;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A signal service with default settings and a host name: strangers get nothing, and invited users lose access when
 * revoked.
 */
class PrivateAccessIT {
    private static final String PASSWORD = "nine tulips in a row";
    private static final String STREAM = "/v1/analysis/stream";
    private static final String FEED = "127.0.0.1:" + FreePorts.tcp();
    private static final int ADMIN_PORT = FreePorts.tcp();
    private static final int HISTORY_PORT = FreePorts.tcp();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private static Path folder;

    private static StandaloneProcess service;
    private static MarketApi stranger;
    private static MarketApi operator;

    @BeforeAll
    static void start() throws IOException {
        service = StandaloneProcess.start(
                folder,
                FreePorts.tcp(),
                "--data.feed=http",
                "--data.http.address=" + FEED,
                "--http.allowed-hosts=signals.example.org",
                "--gateway.port=" + ADMIN_PORT,
                "--history.port=" + HISTORY_PORT,
                "--gateway.attempts-per-minute=6000",
                "--gateway.password-memory=64",
                "--gateway.access-lifetime=1h");
        stranger = new MarketApi(service.page());
        operator = stranger.operator(folder.resolve(".bourse/gateway"));
        trade("14:30", 105);
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() ->
                        assertThat(operator.get("analysis/states/IBM").encode()).contains("\"105"));
    }

    @AfterAll
    static void stop() {
        StandaloneProcess.kill(service.process());
    }

    @Test
    void onlyLoginAndInvitationsWorkWithoutCredentials() {
        Set<String> ofWeb = new TreeSet<>();
        Set<String> ofGroups = new TreeSet<>();
        Map<String, Integer> ports = Map.of("gateway", ADMIN_PORT, "history", HISTORY_PORT);
        JsonObject paths = Contract.readAll().getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            String group = paths.getJsonObject(path).getString("x-group", "gateway");
            for (Map.Entry<String, Object> method : paths.getJsonObject(path)) {
                if (method.getValue() instanceof JsonObject operation) {
                    String id = operation.getString("operationId");
                    String target = path.replaceAll("\\{\\w+}", "IBM");
                    String verb = method.getKey().toUpperCase(Locale.ROOT);
                    int denied = Set.of("data", "management").contains(group) ? 404 : 401;
                    if (send(verb, service.page() + target, "", Map.of("Bourse-Access", "LOCAL"))
                                    .statusCode()
                            != denied) {
                        ofWeb.add(id);
                    }
                    if (ports.containsKey(group)
                            && send(verb, "http://127.0.0.1:" + ports.get(group) + target, "", Map.of())
                                            .statusCode()
                                    != 401) {
                        ofGroups.add(id);
                    }
                }
            }
        }

        assertThat(ofWeb).containsExactly("acceptInvitation", "contract", "logIn", "refresh");
        assertThat(ofGroups)
                .containsExactly("acceptInvitation", "checkCallers", "contract", "endedSessions", "logIn", "refresh");
        assertThat(get("/", Map.of())).isEqualTo(200);
    }

    @Test
    void noStreamOpensWithoutCredentials() {
        Contract.readAll();
        List<String> paths = new ArrayList<>(List.of("/eventbus/1/a/websocket"));
        Contract.sockets()
                .document()
                .getJsonObject("channels")
                .forEach(channel -> paths.add(((JsonObject) channel.getValue()).getString("address")));

        assertThat(paths)
                .contains(STREAM)
                .allSatisfy(path -> assertThatThrownBy(() -> connect(path, Map.of()))
                        .cause()
                        .isInstanceOfSatisfying(
                                WebSocketHandshakeException.class,
                                denied -> assertThat(denied.getResponse().statusCode())
                                        .isEqualTo(401)));
        for (String transport : List.of("xhr", "xhr_streaming", "xhr_send")) {
            assertThat(send("POST", service.page() + "/eventbus/1/a/" + transport, "", Map.of())
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void noSpellingOfAPathAndNoForgedCredentialGetsPastTheGuard() {
        Random random = new Random(88);
        String forged = operator.token().substring(0, operator.token().length() - 8) + "AAAAAAAA";
        List<Map<String, String>> headers = List.of(
                Map.of(),
                Map.of("Authorization", "Bearer " + forged),
                Map.of("Bourse-Key", "a"),
                Map.of("Authorization", "Bearer a"));
        List<String> paths = List.of("/v1/analysis/states/IBM", "/v1/analysis/news", "/eventbus/info", "/v1/time");
        List<String> slashes = List.of("/", "/", "/", "//", "/./", "/a/../", "/%2e/", "%2f", ";/", "/docs/%2e%2e/");
        for (int attempt = 0; attempt < 300; attempt++) {
            StringBuilder path = new StringBuilder("/");
            for (char next :
                    paths.get(random.nextInt(paths.size())).substring(1).toCharArray()) {
                String letter = random.nextInt(20) == 0 ? "%" + Integer.toHexString(next) : String.valueOf(next);
                path.append(next == '/' ? slashes.get(random.nextInt(slashes.size())) : letter);
            }

            assertThat(get(path.toString(), headers.get(random.nextInt(headers.size()))))
                    .as("%s", path)
                    .isBetween(400, 404);
        }
    }

    @Test
    void anInvitationWorksOnceAndOnlyForItsUser() {
        String replaced = invite("ann");
        String latest = invite("ann");
        String revoked = invite("bob");
        assertThat(accept("bob", latest).statusCode()).isEqualTo(401);
        operator.call("PUT", "users/bob", "{'enabled':false}");
        operator.call("PUT", "users/bob", "{'enabled':true}");

        assertThat(List.of(
                        accept("bob", revoked),
                        accept("ann", replaced),
                        accept("ann", "9" + latest),
                        accept("ann", latest),
                        accept("ann", latest)))
                .map(HttpResponse::statusCode)
                .containsExactly(401, 401, 401, 200, 401);
        assertThat(operator.post("invitations", "{'user':'ann'}").getString("code"))
                .isEqualTo("user-exists");
    }

    @Test
    void anInvitedUserGetsAnAlertButExportsOnlyWithPermission() {
        MarketApi user = user("carl");
        user.call("PUT", "alerts/high", "{'symbol':'IBM','type':'price','price':'106'}");
        trade("14:31", 107);
        await().pollInterval(Polling.SLOW)
                .until(() -> user.rows("alerts", "firings").size() == 1);

        String query = "{'sql':'SELECT 42'}";
        assertThat(user.send("PUT", "users/carl/permissions", "{'export':true}").statusCode())
                .isEqualTo(403);
        assertThat(user.send("POST", "history/query", query).body()).contains("export permission");
        operator.call("PUT", "users/carl/permissions", "{'export':true}");
        assertThat(user.send("POST", "history/query", query).body()).containsAnyOf("[[42]]", "Landlock");
        operator.call("PUT", "users/carl/permissions", "{'export':false}");
        assertThat(user.send("POST", "history/query", query).body()).contains("export permission");
    }

    @Test
    void aSignatureCoversOneRequestWithItsPathAndBody() {
        JsonObject key = user("dora").post("keys", "{'label':'bot'}");
        String state = "/v1/analysis/states/IBM";
        String checks = "/v1/analysis/checks";
        String body = "{\"conditions\":[{\"symbol\":\"IBM\",\"type\":\"present\"}]}";
        Map<String, String> once = sign(key, "GET", state, "");

        assertThat(List.of(get("/v1/analysis/signals", once), get(state, once), get(state, once)))
                .containsExactly(401, 200, 401);
        assertThat(send("POST", service.page() + checks, body, sign(key, "POST", checks, body))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send("POST", service.page() + checks, body, sign(key, "POST", checks, ""))
                        .statusCode())
                .isEqualTo(401);
        String sql = "/v1/history/query";
        assertThat(send("POST", service.page() + sql, "{}", sign(key, "POST", sql, "{}"))
                        .body())
                .contains("requires an access token");
        assertThat(get("/v1/alerts", sign(key, "GET", "/v1/alerts", ""))).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            eve1 | PUT    | ''        | {"enabled":false}  | true  | true
            eve2 | PUT    | /role     | {"role":"auditor"} | true  | true
            eve3 | DELETE | /sessions | ''                 | true  | false
            eve4 | DELETE | /keys/KEY | ''                 | false | true
            """)
    void aRevocationEndsExactlyTheAffectedStreams(
            String name, String method, String path, String body, boolean endsSession, boolean endsKey) {
        MarketApi user = user(name);
        JsonObject key = user.post("keys", "{'label':'bot'}");
        String query = "?access_token=" + user.token();
        List<CompletableFuture<?>> ofSession = List.of(
                connect(STREAM + query, Map.of()),
                connect("/eventbus/websocket" + query, Map.of()),
                connect("/eventbus/1/" + name + "/websocket" + query, Map.of()),
                xhrStream("/eventbus/1/x" + name + "/xhr_streaming" + query));
        CompletableFuture<?> ofKey = connect(STREAM, sign(key, "GET", STREAM, ""));
        CompletableFuture<?> ofOperator = connect(STREAM, Map.of("Authorization", "Bearer " + operator.token()));

        operator.call(method, "users/" + name + path.replace("KEY", key.getString("key")), body);

        await().untilAsserted(() -> {
            assertThat(ofSession).map(CompletableFuture::isDone).containsOnly(endsSession);
            assertThat(ofKey.isDone()).isEqualTo(endsKey);
            assertThat(user.send("GET", "analysis/signals", "").statusCode()).isEqualTo(endsSession ? 401 : 200);
        });
        assertThat(ofOperator).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PYTHONPATH=python/src:python/tests python3 -B -m unittest private_service",
                "sh ../webroot/build/maven.sh compile-tests && node typescript/target/test/test/private-service.js"
            })
    void aClientReadsSignalsUntilItIsRevoked(String script) throws Exception {
        operator.post("engines", "{'id':'listed','scan':'last > 1'}");
        await().pollInterval(Polling.SLOW).until(() -> {
            trade("14:31", 105);
            return !operator.rows("analysis/signals?symbol=IBM", "signals").isEmpty();
        });

        Command.Result result = Command.run(
                environment(),
                "sh",
                "-c",
                "cd \"$0/clients\" && " + script,
                Command.ROOT.toAbsolutePath().toString());

        assertThat(result.code()).as("%s", result).isZero();
    }

    @TestFactory
    Stream<DynamicTest> thePageWorksInChromium() throws Exception {
        BrowserSuite.compile();
        return new BrowserSuite(PrivateAccessIT.class, List.of("--with=@private"), environment()).run();
    }

    private static Map<String, String> environment() {
        String password = folder.resolve(".bourse/gateway/operator-password").toString();
        return Map.of("BOURSE_SERVER", service.page(), "BOURSE_PASSWORD_FILE", password);
    }

    private static String invite(String name) {
        return operator.post("invitations", "{'user':'" + name + "'}").getString("token");
    }

    private static HttpResponse<String> accept(String name, String token) {
        return stranger.send(
                "POST",
                "invitations/accept",
                JsonObject.of("user", name, "token", token, "password", PASSWORD)
                        .encode());
    }

    private static MarketApi user(String name) {
        return new MarketApi(
                service.page(), new JsonObject(accept(name, invite(name)).body()).getString("accessToken"));
    }

    private static void trade(String time, int price) {
        JsonObject tick =
                JsonObject.of("timestamp", "2026-03-03T" + time + ":00Z", "symbol", "IBM", "price", price, "size", 1);
        assertThat(send("POST", "http://" + FEED + "/v1/ticks", tick.encode(), Map.of("Bourse-Vendor", "acme"))
                        .body())
                .contains("\"accepted\":1");
    }

    private static Map<String, String> sign(JsonObject key, String method, String target, String body) {
        String time = String.valueOf(Clock.SYSTEM.micros());
        String nonce = UUID.randomUUID().toString();
        String text = Signatures.text(method, target, time, nonce, body.getBytes(StandardCharsets.UTF_8));
        return Map.of(
                "Bourse-Key",
                key.getString("key"),
                "Bourse-Timestamp",
                time,
                "Bourse-Nonce",
                nonce,
                "Bourse-Signature",
                Secret.ofText(key.getString("secret")).sign(text));
    }

    private static int get(String path, Map<String, String> headers) {
        return send("GET", service.page() + path, "", headers).statusCode();
    }

    private static HttpResponse<String> send(String method, String url, String body, Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    /** Opens a streaming response, and returns a future of its end. */
    private static CompletableFuture<?> xhrStream(String path) {
        CompletableFuture<Integer> status = new CompletableFuture<>();
        HttpRequest request = HttpRequest.newBuilder(URI.create(service.page() + path))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        CompletableFuture<?> ended = HTTP.sendAsync(request, response -> {
            status.complete(response.statusCode());
            return HttpResponse.BodySubscribers.discarding();
        });
        assertThat(status.join()).isEqualTo(200);
        return ended;
    }

    /**
     * Opens a WebSocket, and returns a future that completes if the server drops it without a timeout's close frame.
     */
    private static CompletableFuture<?> connect(String path, Map<String, String> headers) {
        CompletableFuture<Boolean> dropped = new CompletableFuture<>();
        WebSocket.Builder builder = HTTP.newWebSocketBuilder();
        headers.forEach(builder::header);
        builder.buildAsync(URI.create(service.page().replace("http", "ws") + path), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                        if (code == 1006) {
                            dropped.complete(true);
                        }
                        return dropped;
                    }

                    @Override
                    public void onError(WebSocket socket, Throwable error) {
                        dropped.complete(true);
                    }
                })
                .join();
        return dropped;
    }
}
