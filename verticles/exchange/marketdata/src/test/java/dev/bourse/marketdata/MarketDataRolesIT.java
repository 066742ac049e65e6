package dev.bourse.marketdata;

import static dev.bourse.platform.http.Strangers.head;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.marketdata.rest.MarketDataApi;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.bus.CandleJson;
import dev.bourse.platform.bus.TradeCandleRequest;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.Strangers;
import dev.bourse.platform.http.TestSessions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each role calls each operation and gets the status in the table. Everybody can read public data, accounts can read
 * more levels of a book, and a forged token gives no rights.
 */
@ExtendWith(VertxExtension.class)
class MarketDataRolesIT {
    private static final long TIMEOUT_SECONDS = 60;
    private static final List<String> USERS = List.of("public", "trader", "operator", "auditor", "forged");

    /** Operation, path, and the status for the public, a trader, an operator, an auditor and a forged token. */
    private static final String TABLE = """
        marketInstruments /v1/marketdata/instruments                             200 200 200 200 200
        orderBookL1  /v1/marketdata/orderBook/L1?symbol=ACME/USD           200 200 200 200 200
        orderBookL2  /v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=5   200 200 200 200 200
        orderBookL2  /v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=50  403 200 200 200 403
        orderBookL2  /v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=51  400 400 400 400 400
        orderBookL3  /v1/marketdata/orderBook/L3?symbol=ACME/USD&depth=5   200 200 200 200 200
        orderBookL3  /v1/marketdata/orderBook/L3?symbol=ACME/USD&depth=6   403 200 200 200 403
        candles      /v1/marketdata/candles?symbol=ACME/USD&resolution=60  200 200 200 200 200
        volumeProfile /v1/marketdata/volumeProfile?symbol=ACME/USD         200 200 200 200 200
        trades       /v1/marketdata/trades?symbol=ACME/USD                 200 200 200 200 200
        trades       /v1/marketdata/trades?symbol=NONE                     404 404 404 404 404
        """;

    private final CoreOutputs core = new CoreOutputs();
    private final TestSessions sessions = TestSessions.standingStill();
    private final MarketDataGroup group =
            MarketDataGroup.quiet(settings -> from -> core, new LocalGateway(sessions, Optional::empty));
    private Vertx vertx;
    private HttpClientAgent http;

    @TempDir
    private Path folder = Path.of("");

    private @Nullable TestNode node;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        http = vertx.createHttpClient();
        core.buy(10, 9_990);
        TestNode own = TestNode.alone();
        node = own;
        Settings settings = Settings.of(Map.of(
                "marketdata.port",
                "0",
                "marketdata.multicast",
                "false",
                "marketdata.max-requests",
                "100000",
                "marketdata.folder",
                folder.toString()));
        group.deploy(sessions.withClock(own.node()), settings).await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        await().until(() -> status("/v1/marketdata/orderBook/L1?symbol=ACME/USD", ""), equalTo(200));
    }

    @AfterEach
    void stop() throws Exception {
        group.stop().await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (node != null) {
            node.close();
        }
    }

    @Test
    @DisplayName("each call returns the status in the table, and the table lists every call of the contract")
    void eachRoleAgainstEachCall() {
        List<String> answered = new ArrayList<>();
        TreeSet<String> operations = new TreeSet<>();
        TABLE.lines().map(line -> line.split(" +")).forEach(cells -> {
            operations.add(cells[0]);
            StringBuilder line = new StringBuilder(cells[0] + " " + cells[1]);
            USERS.forEach(user -> line.append(' ').append(status(cells[1], authorization(user))));
            answered.add(line.toString());
        });

        assertThat(answered)
                .containsExactlyElementsOf(
                        TABLE.lines().map(line -> line.replaceAll(" +", " ")).toList());
        assertThat(Contract.read(vertx, MarketDataApi.GROUP).await().ids())
                .containsExactlyInAnyOrderElementsOf(operations);
    }

    @Test
    @DisplayName("if the exchange was replaced by another one, outdated data is not served")
    void anotherExchange() {
        core.failWith(new ExchangeReplacedException("it was started afresh"));

        await().until(() -> status("/v1/marketdata/orderBook/L1?symbol=ACME/USD", ""), equalTo(503));
        assertThat(status("/v1/marketdata/instruments", "")).isEqualTo(503);
        assertThat(status("/v1/marketdata/candles?symbol=ACME/USD&resolution=60", ""))
                .isEqualTo(503);
        assertThat(status("/v1/marketdata/stream", "")).isEqualTo(503);
        assertThat(status("/openapi.json", "")).isEqualTo(200);
    }

    @Test
    @DisplayName("candles that are no longer in memory come from the history, and are reported missing without it")
    void oldCandles() {
        for (int second = 0; second < 961; second++) {
            core.buy(1, 9_990);
            core.sell(1, 9_990);
            core.advance(1_000_000);
        }
        String firstTwo =
                "/v1/marketdata/candles?symbol=ACME/USD&resolution=1&endTime=" + (CoreOutputs.START + 2_000_000);
        await().until(() -> !json(firstTwo).getBoolean("complete"));
        JsonObject inMemory = json(firstTwo).getJsonArray("candles").getJsonObject(0);

        Objects.requireNonNull(node)
                .node()
                .vertx()
                .eventBus()
                .<JsonObject>consumer(TradeCandleRequest.ADDRESS, message -> {
                    long start = TradeCandleRequest.of(message.body()).to() - 1_000_000;
                    message.reply(JsonArray.of(
                            CandleJson.encode(new Candle(start, Prices.of(9_990), 1, BigInteger.valueOf(9_990), 1))));
                });

        await().until(() -> json(firstTwo).getBoolean("complete"));
        assertThat(json(firstTwo).getJsonArray("candles"))
                .containsExactly(inMemory.copy().put("start", CoreOutputs.START), inMemory);
    }

    @Test
    @DisplayName("strangers who use up the requests and WebSockets of an address take nothing from a user there")
    void noisyNeighbour() throws Exception {
        CoreOutputs outputs = new CoreOutputs();
        outputs.buy(10, 9_990);
        MarketDataGroup small =
                MarketDataGroup.quiet(settings -> from -> outputs, new LocalGateway(sessions, Optional::empty));
        Settings settings = Settings.of(Map.of(
                "marketdata.port", "0",
                "marketdata.max-requests", "20",
                "marketdata.max-connections-of-address", "2",
                "marketdata.folder", folder.resolve("small").toString()));
        small.deploy(sessions.withClock(Objects.requireNonNull(node).node()), settings)
                .await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        String token = sessions.token(Role.TRADER, "ann");
        WebSocketClient sockets = vertx.createWebSocketClient();
        try (Strangers strangers = new Strangers(small.port())) {
            StreamClient ann = new StreamClient(sockets, small.port());
            ann.logIn(token);
            List<Socket> held = strangers.open(1, head("GET /v1/marketdata/stream", Strangers.UPGRADE));
            assertThat(Strangers.status(held.getFirst())).isEqualTo(101);
            strangers.open(2, head("GET /v1/marketdata/stream", Strangers.UPGRADE));
            Strangers.untilSocketClosed(held.getFirst());
            // A large book counts as many requests, and the debt lasts.
            String large = "GET /v1/marketdata/orderBook/L2?symbol=ACME/USD&depth=50&limit=1000&startTime=0";
            await().until(() -> strangers.status(head(large)), equalTo(429));

            assertThat(strangers.status(head("GET /v1/marketdata/instruments", "Authorization: Bearer " + token)))
                    .isEqualTo(200);
            assertThat(ann.logIn(token)).isEqualTo(50);
        } finally {
            sockets.close();
            small.stop().await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private JsonObject json(String path) {
        return http.request(HttpMethod.GET, group.port(), "127.0.0.1", path)
                .compose(request -> request.send().compose(HttpClientResponse::body))
                .await()
                .toJsonObject();
    }

    private String authorization(String user) {
        if (user.equals("public")) {
            return "";
        }
        return "Bearer "
                + (user.equals("forged")
                        ? sessions.forged(Role.OPERATOR)
                        : sessions.token(Role.valueOf(user.toUpperCase(Locale.ROOT)), user));
    }

    private int status(String path, String authorization) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setHost("127.0.0.1")
                .setPort(group.port())
                .setURI(path);
        if (!authorization.isEmpty()) {
            options.putHeader("Authorization", authorization);
        }
        Future<Integer> status =
                http.request(options).compose(request -> request.send()).map(response -> response.statusCode());
        return status.await();
    }
}
