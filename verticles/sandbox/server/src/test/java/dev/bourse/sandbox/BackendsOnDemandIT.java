package dev.bourse.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.time.Polling;
import dev.bourse.sandbox.market.SandboxMarket;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quickfix.ApplicationAdapter;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.SLF4JLogFactory;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.AvgPx;
import quickfix.field.ClOrdID;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.TransactTime;
import quickfix.fix44.NewOrderSingle;

/** FIX and the page, which start for their first client and end with each reset. */
class BackendsOnDemandIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static Sandbox sandbox;

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(
                        SandboxOptions.DEFAULTS.withPaused(true).withSeed(1).withPage(true))
                .await();
    }

    @AfterAll
    static void stop() {
        HTTP.close();
        sandbox.stop().await();
    }

    @BeforeEach
    void reset() {
        sandbox.reset().await();
    }

    @Test
    void quickFixTradesInAPausedMarketAndGetsTheSameFillAfterARestore() throws Exception {
        buy("first");
        sandbox.save("traded").await();
        String price = buy("second");

        sandbox.restore("traded").await();

        assertThat(buy("second")).isEqualTo(price);
    }

    @Test
    void aPageThatIsOpenedLateHasTheLastPriceAndAllCandlesAndAResetVoidsIt() {
        int minutes = 0;
        while (sandbox.market()
                        .call(market -> market.view().exchangeState().number())
                        .await()
                <= 2L * SandboxMarket.STORED_OUTPUTS) {
            sandbox.market().step(Duration.ofMinutes(1)).await();
            minutes++;
        }
        sandbox.market().news("BTCUSDT", "Late news", Optional.empty()).await();

        JsonObject run = read("/config.json").getJsonObject("sandbox");

        assertThat(run.getLong("time")).isEqualTo(sandbox.market().now() / 1_000);
        assertThat(read("/v1/analysis/news").encode()).contains("Late news");
        List<String> traded = closes("/v1/marketdata/candles?symbol=BTCUSDT&resolution=60&limit=" + minutes);
        assertThat(traded).hasSize(minutes);
        await().until(
                        () -> closes("/v1/analysis/candles?symbol=BTCUSDT&period=1m&limit=" + traded.size()),
                        equalTo(traded));
        assertThat(read("/v1/reports/trades").getString("detail")).startsWith("A sandbox keeps no records");

        sandbox.reset().await();

        assertThat(read("/config.json").getJsonObject("sandbox").getString("run"))
                .isNotEqualTo(run.getString("run"));
        assertThat(read("/v1/analysis/news").encode()).doesNotContain("Late news");
    }

    @Test
    void anAlertStartsTheAnalysisFiresAndGoesBackWithTheMarket() {
        String alice = call("POST", "/v1/sandbox/session", sandbox.token(), "{'trader':'alice'}")
                .getString("accessToken");
        sandbox.market().step(Duration.ofSeconds(5)).await();
        String alert = "{'symbol':'BTCUSDT','type':'price','direction':'falls','price':'%s'}"
                .formatted(new BigDecimal(read("/v1/marketdata/trades?symbol=BTCUSDT")
                                .getJsonArray("trades")
                                .getJsonObject(0)
                                .getString("price"))
                        .multiply(new BigDecimal("0.98")));
        // A slow start of the analysis is answered with a request to try again.
        await().pollInterval(Polling.SLOW)
                .until(
                        () -> String.valueOf(
                                call("PUT", "/v1/alerts/low", alice, alert).getString("id")),
                        equalTo("low"));
        sandbox.save("waiting").await();

        call("POST", "/v1/sandbox/jump", sandbox.token(), "{'symbol':'BTCUSDT','percent':-5}");
        sandbox.market().step(Duration.ofSeconds(5)).await();

        await().pollInterval(Polling.SLOW)
                .until(
                        () -> call("GET", "/v1/alerts", alice, "")
                                .getJsonArray("firings")
                                .size(),
                        equalTo(1));
        sandbox.restore("waiting").await();
        assertThat(call("GET", "/v1/alerts", alice, "").getJsonArray("alerts")).hasSize(1);
    }

    private static JsonObject call(String method, String path, String token, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(sandbox.url() + path))
                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return new JsonObject(HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }

    private static List<String> closes(String path) {
        return read(path).getJsonArray("candles", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .map(candle -> candle.getLong("start") + " " + candle.getString("close"))
                .toList();
    }

    private static JsonObject read(String path) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(sandbox.url() + path)).build();
        return new JsonObject(HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }

    /** Logs on, buys at the market, and returns the average price. */
    private static String buy(String id) throws Exception {
        SandboxTrader alice = sandbox.traders().getFirst();
        String text = """
        [SESSION]
        ConnectionType=initiator
        BeginString=FIX.4.4
        SenderCompID=BOT
        TargetCompID=BOURSE
        NonStopSession=Y
        HeartBtInt=30
        ResetOnLogon=Y
        ReconnectInterval=1
        SocketConnectHost=127.0.0.1
        SocketConnectPort=%d
        LogonTag=553=%s
        LogonTag1=554=%s
        """.formatted(sandbox.fixPort(), alice.key(), alice.secret());
        SessionSettings settings = new SessionSettings(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        MarketBuyer buyer = new MarketBuyer(id);
        SocketInitiator initiator = new SocketInitiator(
                buyer, new MemoryStoreFactory(), settings, new SLF4JLogFactory(settings), new DefaultMessageFactory());
        initiator.start();
        try {
            return buyer.price.get(1, TimeUnit.MINUTES);
        } finally {
            initiator.stop(true);
        }
    }

    private static final class MarketBuyer extends ApplicationAdapter {
        final CompletableFuture<String> price = new CompletableFuture<>();
        private final String id;

        MarketBuyer(String id) {
            this.id = id;
        }

        @Override
        public void onLogon(SessionID session) {
            NewOrderSingle order = new NewOrderSingle(
                    new ClOrdID(id), new Side(Side.BUY), new TransactTime(), new OrdType(OrdType.MARKET));
            order.set(new Symbol("BTCUSDT"));
            order.setString(OrderQty.FIELD, "0.01");
            Session.lookupSession(session).send(order);
        }

        @Override
        public void fromApp(Message report, SessionID session) throws FieldNotFound {
            if (report.getString(ClOrdID.FIELD).equals(id) && report.getChar(OrdStatus.FIELD) == OrdStatus.FILLED) {
                price.complete(report.getString(AvgPx.FIELD));
            }
        }
    }
}
