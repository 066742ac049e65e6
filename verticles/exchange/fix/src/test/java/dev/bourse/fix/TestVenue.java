package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.admin.call.RateLimiter;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.NodeOptions.JournalOptions;
import dev.bourse.exchange.sequencer.NodeOptions.NodeResources;
import dev.bourse.exchange.sequencer.NodeOptions.NodeTimeouts;
import dev.bourse.exchange.sequencer.NodeOptions.SessionOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A real node, database and gateway with FIX, for all tests of this JVM. */
public final class TestVenue implements AutoCloseable {
    /** In continuous trading. All instruments have a tick of 0.01, a lot of 1 and a taker fee of 0.1 %. */
    public static final String SYMBOL = "ACMEUSD";

    private static final String PASSWORD = "correct horse battery";
    private static @Nullable TestVenue shared;

    private final Path folder = Files.createTempDirectory("bourse-fix");
    private final Map<String, String> settings = new HashMap<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger names = new AtomicInteger();
    private final Path tables = Files.createTempDirectory("bourse-postgres");
    private final EmbeddedPostgres database;
    private final SequencerNode node;
    private final GatewayGroup gateway;
    private final FixGroup fix;
    private final String operator;

    /** A user with an API key and an account. */
    public record Member(String user, String token, String key, String secret, int account) {}

    private TestVenue() throws IOException {
        database = EmbeddedPostgres.at(tables, FreePorts.tcp()).start();
        int port = FreePorts.firstOf(NodePorts.OF_A_NODE);
        node = SequencerNode.start(nodeOptions(port), reason -> {});
        settings.putAll(Map.of(
                "exchange.port",
                String.valueOf(port),
                "exchange.secrets",
                folder.resolve("secrets").toString(),
                "gateway.folder",
                folder.resolve("gateway").toString(),
                "gateway.port",
                "0",
                "fix.port",
                "0",
                "gateway.command-timeout",
                "1m",
                "gateway.password-memory",
                "64",
                "gateway.password-passes",
                "1",
                "gateway.attempts-per-minute",
                "1000000"));
        settings.putAll(database.settings());
        settings.putAll(Map.of("fix.cancel-timeout", "10m", "fix.request-lifetime", "10m"));
        // The operator's one token must outlast all tests of this JVM.
        settings.put("gateway.access-lifetime", "1h");
        settings.put("market.simulated", "true");
        settings.putAll(Map.of("gateway.binary", "true", "gateway.binary-port", "0"));
        gateway = new GatewayGroup(timeout -> node.connect(timeout, error -> {}));
        fix = new FixGroup(gateway);
        Telemetry telemetry = new PrometheusTelemetry();
        gateway.deploy(Clock.SYSTEM, telemetry, Settings.of(settings)).await();
        fix.deploy(Clock.SYSTEM, telemetry, Settings.of(settings)).await();

        operator = logIn(
                "operator",
                Files.readString(folder.resolve("gateway/operator-password")).strip());
        operate("POST", "/v1/assets", JsonObject.of("symbol", "USD", "decimals", 2));
        operate("POST", "/v1/assets", JsonObject.of("symbol", "ACME", "decimals", 0));
        list(SYMBOL);
    }

    /** The venue, which starts with the first call. */
    public static synchronized TestVenue shared() {
        try {
            if (shared == null) {
                shared = new TestVenue();
                Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
            }
            return shared;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The port for FIX. */
    public int port() {
        return fix.port();
    }

    /** The port of the REST API. */
    public int gatewayPort() {
        return gateway.port();
    }

    /** The port of the binary gateway. */
    int binaryPort() {
        return gateway.binaryPort();
    }

    /** Starts what {@code ./bourse start fix} runs. The caller stops it. */
    FixGroup startAnother(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("fix.folder", folder.resolve("fix-" + names.incrementAndGet()).toString());
        all.put("sessions.gateway", "http://127.0.0.1:" + gateway.port());
        all.putAll(more);
        FixGroup other = new FixGroup();
        other.deploy(Clock.SYSTEM, new PrometheusTelemetry(), Settings.of(all)).await();
        return other;
    }

    @Override
    public void close() {
        fix.stop().await();
        gateway.stop().await();
        node.close();
        database.close();
        IoUtil.delete(tables.toFile(), true);
        IoUtil.delete(folder.toFile(), true);
    }

    /** Blocks the event loop of the query model, until the result is closed. */
    AutoCloseable stallQueries() {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        gateway.services().context().runOnContext(_ -> {
            stalled.complete(null);
            released.join();
        });
        stalled.join();
        return () -> released.complete(null);
    }

    /** A new user who may read all accounts. */
    Member auditor() {
        String user = "auditor" + names.incrementAndGet();
        operate("POST", "/v1/users", JsonObject.of("user", user, "password", PASSWORD, "role", "auditor"));
        return withKey(user);
    }

    /** Sets the calls per second of each key. */
    void limitKeysTo(int rate) {
        GatewayServices services = gateway.services();
        services.context()
                .runOnContext(called -> services.admission().rates().change(new RateLimiter.Limits(1_000, rate)));
    }

    /** A further instrument of ACME with an empty book. */
    public String instrument() {
        return list("ACME" + names.incrementAndGet());
    }

    /** A new trader with 1,000,000 USD and 10,000 ACME. */
    public Member trader() {
        Member user = user();
        JsonObject passport = JsonObject.of(
                "type",
                "passport",
                "country",
                "CH",
                "expires",
                "2099-01-31",
                "fileName",
                "p.pdf",
                "bytes",
                1,
                "sha256",
                "0a".repeat(32));
        int account = call(
                        user.token(),
                        "POST",
                        "/v1/account",
                        JsonObject.of("legalName", "Ada Example", "documents", JsonArray.of(passport)))
                .getInteger("account");
        operate("PUT", "/v1/verifications/" + account, JsonObject.of("decision", "verified"));
        fund(account);
        return new Member(user.user(), user.token(), user.key(), user.secret(), account);
    }

    /** A new trader without an account. */
    Member user() {
        String user = "trader" + names.incrementAndGet();
        operate("POST", "/v1/users", JsonObject.of("user", user, "password", PASSWORD, "role", "trader"));
        return withKey(user);
    }

    /** A new user with a role in a firm. */
    Member memberOf(int firm, String role) {
        String user = role + names.incrementAndGet();
        operate(
                "POST",
                "/v1/firms/" + firm + "/members",
                JsonObject.of("user", user, "password", PASSWORD, "role", role));
        return withKey(user);
    }

    /** A new trader of a firm who has only one of its accounts, and so need not name it. */
    Member traderOf(int firm, int account) {
        String user = "trader" + names.incrementAndGet();
        operate(
                "POST",
                "/v1/firms/" + firm + "/members",
                JsonObject.of("user", user, "password", PASSWORD, "role", "trader", "accounts", JsonArray.of(account)));
        return withKey(user);
    }

    private Member withKey(String user) {
        String token = logIn(user, PASSWORD);
        JsonObject key = call(token, "POST", "/v1/keys", JsonObject.of("label", "fix"));
        return new Member(user, token, key.getString("key"), key.getString("secret"), 0);
    }

    void fund(int account) {
        Map.of("USD", "1000000", "ACME", "10000")
                .forEach((asset, amount) -> operate(
                        "POST",
                        "/v1/deposits",
                        JsonObject.of("account", account, "asset", asset, "amount", amount, "reference", asset)));
    }

    /** A call of the operator that must succeed. */
    public JsonObject operate(String method, String path, JsonObject body) {
        return call(operator, method, path, body);
    }

    /** A call that must succeed, once the gateway is ready. An empty body or token is left out. */
    public JsonObject call(String token, String method, String path, JsonObject body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.port() + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.isEmpty() ? "" : body.encode()));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        HttpResponse<String> response = await().until(
                        () -> http.send(request.build(), HttpResponse.BodyHandlers.ofString()),
                        answer -> answer.statusCode() != 503);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body().isEmpty() ? new JsonObject() : new JsonObject(response.body());
    }

    private String logIn(String user, String password) {
        return call("", "POST", "/v1/session", JsonObject.of("user", user, "password", password))
                .getString("accessToken");
    }

    private String list(String symbol) {
        operate(
                "POST",
                "/v1/instruments",
                JsonObject.of(
                        "symbol",
                        symbol,
                        "base",
                        "ACME",
                        "quote",
                        "USD",
                        "tickSize",
                        "0.01",
                        "lotSize",
                        "1",
                        "makerFeeBps",
                        0,
                        "takerFeeBps",
                        10));
        operate("PUT", "/v1/instruments/" + symbol + "/phase", JsonObject.of("phase", "continuous"));
        return symbol;
    }

    private NodeOptions nodeOptions(int port) {
        return new NodeOptions(
                folder.resolve("node"),
                0,
                new NodePorts(List.of("127.0.0.1"), port),
                folder.resolve("secrets"),
                new NodeTimeouts(Duration.ofSeconds(1), Duration.ofMillis(200)),
                new JournalOptions(0, 1 << 20, Duration.ZERO, 2, 1L << 30, 1L << 20, "", Duration.ZERO),
                new NodeResources(1 << 20, 1 << 20, 1_000, 1_000, NodeResources.ANY_CPU),
                new SessionOptions(Duration.ofSeconds(5), Duration.ofSeconds(30), 20));
    }
}
