package dev.bourse.gateway;

import static org.awaitility.Awaitility.await;

import dev.bourse.admin.identity.Signatures;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.backoffice.market.MarketUpdate;
import dev.bourse.gateway.backoffice.store.memory.MemoryStores;
import dev.bourse.gateway.inprocess.InProcessExchange;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractAnswers;
import dev.bourse.platform.http.ContractCalls;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A real gateway and the real core in one process, with a test clock, and a client that holds each answer against the
 * contract.
 */
final class TestGateway implements AutoCloseable {
    static final String PASSWORD = "correct horse battery";

    private static final Contract CONTRACT = Contract.of(Contract.readAll(), GatewayApi.GROUP);
    private static final ContractAnswers ANSWERS = new ContractAnswers(CONTRACT);
    private static final Map<String, String> CHEAP = Map.of(
            "market.simulated", "true",
            "gateway.port", "0",
            "gateway.command-timeout", "1m",
            "gateway.password-memory", "64",
            "gateway.password-passes", "1",
            "gateway.attempts-per-minute", "1000000");

    /** The key of a service, which works in place of an access token. */
    static String keyOf(Role service) {
        return service.wireName().repeat(8);
    }

    /** For tests that make more calls than the rate limits allow. */
    static final Map<String, String> UNLIMITED =
            Map.of("gateway.address-rate", "1000000", "gateway.caller-rate", "1000000");

    final AtomicLong nowNanos = new AtomicLong(1_700_000_000_000_000_000L);
    final Clock clock = nowNanos::get;
    final Path folder;
    final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    final Vertx caller = Vertx.vertx();
    final HttpClientAgent http = caller.createHttpClient();
    /** The contract is the largest message. */
    final WebSocketClient sockets = caller.createWebSocketClient(
            new WebSocketClientOptions().setMaxMessageSize(1 << 20).setMaxFrameSize(1 << 20));

    private final GatewayGroup group;
    private final Map<Long, HttpClientAgent> clients = new ConcurrentHashMap<>();
    private final int processPort;
    private final AtomicLong nonces = new AtomicLong(10_000_000);

    private @Nullable EmbeddedGateway embedded;

    record Answer(int status, Map<String, String> headers, Buffer body) {
        JsonObject json() {
            return body.toJsonObject();
        }

        String code() {
            return json().getString("code", "");
        }

        String field() {
            return json().getString("field", "");
        }
    }

    /** A key with its secret. */
    record ApiKey(String id, Secret secret) {}

    private TestGateway(Path folder, int processPort, GatewayGroup group) {
        this.folder = folder;
        this.processPort = processPort;
        this.group = group;
    }

    /** A client of a gateway in a process of its own. */
    static TestGateway clientOf(Path folder, int port) {
        return new TestGateway(folder, port, new GatewayGroup());
    }

    /** A gateway with stores in memory, for tests that neither restart it nor depend on how it stores things. */
    static TestGateway inMemory(Map<String, String> settings) throws TimeoutException {
        TestGateway gateway = new TestGateway(Path.of(""), 0, new GatewayGroup());
        Map<String, String> all = new HashMap<>(CHEAP);
        all.putAll(settings);
        InProcessExchange exchange = new InProcessExchange(gateway.clock, 100_000);
        gateway.embedded = EmbeddedGateway.deploy(
                        gateway.caller,
                        EmbeddedGateway.options(all),
                        CONTRACT,
                        new MemoryStores(new SecureRandom()).addOperator("operator"),
                        new EmbeddedGateway.Core(
                                exchange,
                                exchange,
                                exchange::read,
                                gateway.clock,
                                () -> Future.failedFuture("no analysis")),
                        gateway.clock,
                        gateway.telemetry)
                .await(60, TimeUnit.SECONDS);
        return gateway;
    }

    /**
     * A gateway with a folder, and with the database in PostgreSQL that belongs to it. It connects to the nodes at
     * {@code exchange.port}, and has a core of its own if the settings name none.
     */
    static TestGateway start(Path folder, Map<String, String> settings) throws TimeoutException {
        GatewayGroup group = settings.containsKey("exchange.port") ? new GatewayGroup() : GatewayGroup.withOwnCore();
        TestGateway gateway = new TestGateway(folder, 0, group);
        Map<String, String> all = new HashMap<>(CHEAP);
        all.put("gateway.folder", folder.toString());
        all.put("database.url", TestDatabase.of(folder));
        all.put("payments.key", keyOf(Role.BANK));
        all.put("identity.key", keyOf(Role.IDENTITY));
        all.putAll(settings);
        Settings read = Settings.of(all);
        try {
            gateway.group.deploy(gateway.clock, gateway.telemetry, read).await(60, TimeUnit.SECONDS);
        } catch (RuntimeException refused) {
            gateway.close();
            throw refused;
        }
        if (!read.faults().isEmpty()) {
            throw new IllegalArgumentException(read.faults().toString());
        }
        return gateway;
    }

    /** Waits until the exchange has confirmed the kind of market, and the gateway is ready. */
    void awaitExchange() throws TimeoutException {
        group.declared().await(60, TimeUnit.SECONDS);
        await().until(() -> telemetry.health().readiness().values().stream().allMatch(Health.Status::up));
    }

    /** Begins to apply the text of a market file, as a start does. */
    Future<MarketUpdate.Result> apply(String file) {
        return group.apply(MarketDefinition.parse("market.yaml", file));
    }

    int instrumentId(String symbol) {
        GatewayServices services = group.services();
        return services.call(() -> services.exchange().caughtUp().map(current -> idOf(services, symbol)))
                .await();
    }

    private static int idOf(GatewayServices services, String symbol) {
        return services.exchange().model().listed(symbol).id();
    }

    int binaryPort() {
        return embedded == null ? group.binaryPort() : embedded.binaryPort();
    }

    int port() {
        if (embedded != null) {
            return embedded.port();
        }
        return processPort == 0 ? group.port() : processPort;
    }

    Answer call(String method, String path, @Nullable String token, @Nullable JsonObject body) {
        return call(method, path, token == null ? Map.of() : Map.of("Authorization", "Bearer " + token), text(body));
    }

    /** A valid call for each operation of the gateway's contract. */
    List<ContractCalls.Made> calls() {
        return ContractCalls.all(
                expect(200, call("GET", "/openapi.json", (String) null, null)).json());
    }

    /** @param token empty for the public */
    Answer call(ContractCalls.Made made, String token) {
        return call(made.method(), made.target(), token.isEmpty() ? null : token, made.body());
    }

    Answer signed(ApiKey key, String method, String path, @Nullable JsonObject body) {
        return call(method, path, signature(key, method, path, text(body)), text(body));
    }

    Map<String, String> signature(ApiKey key, String method, String path, String body) {
        String timestamp = String.valueOf(clock.micros());
        String nonce = "nonce-" + nonces.incrementAndGet();
        String signed = Signatures.text(method, path, timestamp, nonce, body.getBytes(StandardCharsets.UTF_8));
        return Map.of(
                "Bourse-Key",
                key.id(),
                "Bourse-Timestamp",
                timestamp,
                "Bourse-Nonce",
                nonce,
                "Bourse-Signature",
                key.secret().sign(signed));
    }

    Answer call(String method, String path, Map<String, String> headers, String body) {
        RequestOptions options = new RequestOptions()
                .setHost("127.0.0.1")
                .setPort(port())
                .setMethod(HttpMethod.valueOf(method))
                .setURI(path);
        headers.forEach(options::putHeader);
        if (!body.isEmpty()) {
            options.putHeader("Content-Type", "application/json");
        }
        try {
            // Runs on a context of the client, so that no part of a response arrives before its handler is set.
            Promise<Answer> answered = Promise.promise();
            HttpClientAgent client = client();
            caller.runOnContext(run -> client.request(options)
                    .compose(request -> request.send(Buffer.buffer(body)))
                    .compose(response -> response.body().map(bytes -> answer(response, bytes)))
                    .onComplete(answered));
            Answer answer = answered.future().await(60, TimeUnit.SECONDS);
            ANSWERS.check(method, path, answer.status(), answer.body());
            return answer;
        } catch (TimeoutException timeout) {
            throw new IllegalStateException(timeout);
        }
    }

    /** After a jump of the clock, the gateway closes idle connections at any moment, so they are not used again. */
    private HttpClientAgent client() {
        return clients.computeIfAbsent(
                TimeUnit.NANOSECONDS.toSeconds(nowNanos.get()), second -> caller.createHttpClient());
    }

    private static Answer answer(HttpClientResponse response, Buffer body) {
        Map<String, String> headers = new HashMap<>();
        response.headers().forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        return new Answer(response.statusCode(), headers, body);
    }

    /** The token of the operator that the first start created. */
    String operator() throws IOException {
        if (embedded != null) {
            return embedded.signIn("operator").await().getString("accessToken");
        }
        return logIn(
                "operator",
                Files.readString(folder.resolve("operator-password")).strip());
    }

    /** Creates a user with the given role, and logs in. */
    String user(String operator, String name, String role) {
        JsonObject body =
                new JsonObject().put("user", name).put("password", PASSWORD).put("role", role);
        expect(201, call("POST", "/v1/users", operator, body));
        return logIn(name, PASSWORD);
    }

    String logIn(String name, String password) {
        JsonObject body = new JsonObject().put("user", name).put("password", password);
        return expect(201, call("POST", "/v1/session", (String) null, body))
                .json()
                .getString("accessToken");
    }

    ApiKey key(String token) {
        JsonObject json = expect(201, call("POST", "/v1/keys", token, new JsonObject().put("label", "bot")))
                .json();
        return new ApiKey(json.getString("key"), Secret.ofText(json.getString("secret")));
    }

    /**
     * Adds the assets USD and ACME, and their instrument ACMEUSD in continuous trading. Its tick is 0.05, and its lot
     * is 0.1.
     */
    void openMarket(String operator) {
        expect(
                201,
                call(
                        "POST",
                        "/v1/assets",
                        operator,
                        new JsonObject().put("symbol", "USD").put("decimals", 3)));
        expect(
                201,
                call(
                        "POST",
                        "/v1/assets",
                        operator,
                        new JsonObject().put("symbol", "ACME").put("decimals", 1)));
        expect(
                201,
                call(
                        "POST",
                        "/v1/instruments",
                        operator,
                        new JsonObject()
                                .put("symbol", "ACMEUSD")
                                .put("base", "ACME")
                                .put("quote", "USD")
                                .put("tickSize", "0.05")
                                .put("lotSize", "0.1")
                                .put("makerFeeBps", 10)
                                .put("takerFeeBps", 20)));
        expect(
                200,
                call("PUT", "/v1/instruments/ACMEUSD/phase", operator, new JsonObject().put("phase", "continuous")));
    }

    /** Opens the account of a trader, verifies it, and deposits 1,000,000 USD and 1,000 ACME. */
    int openAccount(String operator, String trader) {
        int account = expect(201, call("POST", "/v1/account", trader, documents()))
                .json()
                .getInteger("account");
        expect(
                200,
                call("PUT", "/v1/verifications/" + account, operator, new JsonObject().put("decision", "verified")));
        expect(201, call("POST", "/v1/deposits", operator, deposit(account, "USD", "1000000", 1)));
        expect(201, call("POST", "/v1/deposits", operator, deposit(account, "ACME", "1000", 2)));
        return account;
    }

    /** As {@link #openAccount}, and adds a destination, so that the trader can withdraw. */
    int openAccountWithDestination(String operator, String trader) {
        int account = openAccount(operator, trader);
        expect(201, call("POST", "/v1/destinations", trader, destination("savings")));
        return account;
    }

    static JsonObject destination(String label) {
        return JsonObject.of("label", label, "type", "iban", "address", "GB82 WEST 1234 5698 7654 32");
    }

    /** A new key with limits. */
    ApiKey key(String token, JsonObject limits) {
        JsonObject key = expect(201, call("POST", "/v1/keys", token, JsonObject.of("limits", limits)))
                .json();
        return new ApiKey(key.getString("key"), Secret.ofText(key.getString("secret")));
    }

    static JsonObject deposit(int account, String asset, String amount, long reference) {
        return new JsonObject()
                .put("account", account)
                .put("asset", asset)
                .put("amount", amount)
                .put("reference", String.valueOf(reference));
    }

    static JsonObject documents() {
        return new JsonObject("{\"legalName\":\"Ada"
                + " Example\",\"documents\":[{\"type\":\"passport\",\"country\":\"CH\",\"expires\":\"2030-01-31\","
                + "\"fileName\":\"p.pdf\",\"bytes\":4711,\"sha256\":\"" + "0a".repeat(32) + "\"}]}");
    }

    static JsonObject order(String side, String price, String quantity) {
        return new JsonObject()
                .put("symbol", "ACMEUSD")
                .put("side", side)
                .put("orderType", "limit")
                .put("price", price)
                .put("quantity", quantity);
    }

    static Answer expect(int status, Answer answer) {
        if (answer.status() != status) {
            throw new AssertionError(status + " expected, got " + answer.status() + " " + answer.body());
        }
        return answer;
    }

    static String text(@Nullable JsonObject body) {
        return body == null ? "" : body.encode();
    }

    @Override
    public void close() throws TimeoutException {
        caller.close().await(60, TimeUnit.SECONDS);
        group.stop().await(60, TimeUnit.SECONDS);
        telemetry.close();
    }
}
