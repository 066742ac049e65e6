package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.drive;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.matching.Side;
import dev.bourse.files.FileOptions;
import dev.bourse.market.bar.Period;
import dev.bourse.platform.config.Settings;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.scenario.UserBars;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The market and the account that a request of Alpaca's API finds, as Bourse's own API shows them. */
class BrokerMarketIT {

    private static final SandboxOptions PAUSED =
            SandboxOptions.DEFAULTS.withPaused(true).withSeed(1);

    private @Nullable Sandbox started;

    @AfterEach
    void stop() {
        sandbox().stop().await();
    }

    @Test
    void theFirstRequestBringsStocksAndAPaperAccountWhichASaveKeepsAndAResetRemoves() {
        started = Sandbox.start(PAUSED).await();
        assertThat(own("alice", "GET", "/v1/instruments", "").text()).doesNotContain("AAPL");
        String ofBob = own("bob", "GET", "/v1/account", "").text();

        AlpacaCaller.of(sandbox(), 0).get("/v2/clock");

        assertThat(margin("alice")).isEqualTo("100000.00 100000.00");
        assertThat(new JsonObject(own("bob", "GET", "/v1/account", "").text()).getJsonArray("balances"))
                .isEqualTo(new JsonObject(ofBob).getJsonArray("balances"));
        assertThat(sandbox().market().limits().past().of("AAPL", Period.DAY))
                .hasSize(1_500)
                .allMatch(day -> day.prices().high() % 100 == 0 && day.volume() % 1_000_000 == 0);
        assertThat(order("AAPL", "buy", "'orderType':'market','quantity':'600.5'"))
                .isEqualTo("filled");
        assertThat(order("TSLA", "sell", "'sellShort':true,'orderType':'market','quantity':'10'"))
                .isEqualTo("filled");
        assertThat(order("F", "buy", "'orderType':'limit','price':'0.9999','quantity':'1'"))
                .isEqualTo("new");
        assertThat(order("F", "buy", "'orderType':'limit','price':'1.0001','quantity':'1'"))
                .isEqualTo("400");

        drive(sandbox(), "step", "{'duration':'1m'}");
        drive(sandbox(), "save", "{'name':'traded'}");
        drive(sandbox(), "step", "{'duration':'1m'}");
        String later = margin("alice");
        drive(sandbox(), "restore", "{'name':'traded'}");
        AlpacaCaller.of(sandbox(), 0).get("/v2/clock");
        drive(sandbox(), "step", "{'duration':'1m'}");
        assertThat(margin("alice")).isEqualTo(later);

        drive(sandbox(), "reset", "{}");
        assertThat(own("alice", "GET", "/v1/instruments", "").text()).doesNotContain("AAPL");
        drive(sandbox(), "jump", "{'symbol':'AAPL','percent':'-10'}");
        drive(sandbox(), "balance", "{'trader':'alice','asset':'USD','amount':'500'}");
        AlpacaCaller.of(sandbox(), 0).get("/v2/clock");
        assertThat(margin("alice")).isEqualTo("500.00 500.00");
    }

    @Test
    void theFirstRequestLeavesTheInstrumentsIdleThatNobodyHasAskedFor() {
        started = Sandbox.start(PAUSED).await();
        own("bob", "GET", "/api/v3/depth?symbol=ETHUSDT", "");
        int full = bids("BTCUSDT");

        AlpacaCaller.of(sandbox(), 0).get("/v2/clock");

        assertThat(bids("BTCUSDT")).isEqualTo(5).isLessThan(full);
        assertThat(bids("ETHUSDT")).isGreaterThan(20);

        JsonObject depth = own("bob", "GET", "/api/v3/depth?symbol=BTCUSDT", "").json();

        assertThat(depth.getJsonArray("bids").size()).isGreaterThan(30);
    }

    @Test
    void theStocksOfAScenarioCanBeSoldShortAndSplitEvenInAnEmptyMarket() {
        started = Sandbox.start(PAUSED.withEmptyMarket().withScenario(SandboxScenario.parse("stocks.yaml", """
                        calendar: us-equities
                        instruments:
                          - {symbol: ACME, price: 25}
                          - {symbol: APEX, price: 50, usStock: true}
                        """)))
                .await();

        AlpacaCaller.of(sandbox(), 0).get("/v2/clock");

        assertThat(own("alice", "GET", "/v1/instruments", "").text()).doesNotContain("AAPL");
        assertThat(margin("alice")).isEqualTo("100000.00 100000.00");
        assertThat(order("ACME", "sell", "'sellShort':true,'orderType':'limit','price':'25','quantity':'2000'"))
                .isEqualTo("new");
        assertThat(order("APEX", "buy", "'orderType':'limit','price':'50','quantity':'2999.5'"))
                .isEqualTo("new");
        String split = "{'symbol':'ACME','type':'split','newShares':10,'oldShares':1,'now':true}";
        assertThat(own("operator", "POST", "/v1/corporateActions", split).text())
                .contains("applied");
    }

    @Test
    void theBarsOfAFileAreThePastOfAStockThatGoesOnFromTheLastClose(@TempDir Path folder) throws IOException {
        Path bars = Files.writeString(folder.resolve("bars.csv"), """
                date,symbol,open,high,low,close,volume
                2024-05-30,ACME,10,12,9,11,100
                2024-05-31,ACME,11,13.123456,10,12,200
                2024-06-03,ACME,12,12,11,11.504,300
                2024-06-31,ACME,12,12,11,11,300
                """);
        Path calendar = Files.writeString(folder.resolve("hours.yaml"), "calendar: us-equities");
        List<String> notes = new ArrayList<>();
        UserBars read = UserBars.read(List.of(bars), FileOptions.from(Settings.of(Map.of())), List.of(), notes::add);
        started = Sandbox.start(PAUSED.withScenario(SandboxScenario.ofBars(read, Optional.of(calendar))))
                .await();

        assertThat(AlpacaCaller.of(sandbox(), 0).get("/v2/clock").json().getString("timestamp"))
                .isEqualTo("2024-06-04T09:31:00-04:00");
        assertThat(notes)
                .satisfiesExactly(
                        note -> assertThat(note).startsWith("--bars: skipped 1 of 4 rows, such as record 5"),
                        note -> assertThat(note).isEqualTo("--bars lists ACME"));
        assertThat(past(Period.DAY))
                .containsExactly(
                        "2024-05-30T04:00:00Z 120000 110000 100000000",
                        "2024-05-31T04:00:00Z 131235 120000 200000000",
                        "2024-06-03T04:00:00Z 120000 115040 300000000");
        assertThat(past(Period.WEEK)).containsExactly("2024-05-27T04:00:00Z 131235 120000 300000000");
        assertThat(past(Period.MINUTE)).hasSize(1_500).last().asString().contains(" 115000 ");
        assertThat(order("ACME", "sell", "'sellShort':true,'orderType':'market','quantity':'10'"))
                .isEqualTo("filled");
    }

    @Test
    void anyPlausibleTickerIsListedByEachRouteAndSurvivesARestore() {
        started = Sandbox.start(PAUSED).await();
        AlpacaCaller alice = AlpacaCaller.of(sandbox(), 0);

        assertThat(fields(alice.get("/v2/assets/BF.B").json(), "tradable shortable marginable"))
                .isEqualTo("true true true");
        assertThat(alice.get("/v2/stocks/GE/bars?timeframe=1Day&start=2020-01-01&limit=200")
                        .json()
                        .getJsonArray("bars"))
                .hasSize(200);
        assertThat(alice.get("/v2/stocks/quotes/latest?symbols=T,SOL,NOSUCHSTOCK")
                        .json()
                        .getJsonObject("quotes")
                        .fieldNames())
                .containsExactly("SOL", "T");
        assertThat(trade("IBM", "'side':'sell','qty':3")).isEqualTo("filled 3");
        assertThat(trade("SOL", "'side':'buy','qty':3")).isEqualTo("filled 3");
        assertThat(alice.get("/v2/assets/NOSUCHSTOCK").status()).isEqualTo(404);
        drive(sandbox(), "jump", "{'symbol':'UBER','percent':'-10'}");

        drive(sandbox(), "save", "{'name':'listed'}");
        drive(sandbox(), "step", "{'duration':'1m'}");
        String positions = alice.get("/v2/positions").text();
        drive(sandbox(), "restore", "{'name':'listed'}");
        drive(sandbox(), "step", "{'duration':'1m'}");
        assertThat(alice.get("/v2/positions").text()).isEqualTo(positions);
    }

    @Test
    void aSubscriptionListsItsTickersUpToTheLimit() {
        started = Sandbox.start(PAUSED.withPaused(false)).await();
        AlpacaCaller alice = AlpacaCaller.of(sandbox(), 0);
        AlpacaCaller.Socket stream = alice.socket("/v2/iex")
                .send("{'action':'auth','key':'%s','secret':'%s'}".formatted(alice.key(), alice.secret()))
                .send("{'action':'subscribe','trades':['IBM']}");
        assertThat(Stream.generate(stream::next).skip(3).limit(3))
                .allMatch(message -> message.startsWith("[{\"T\":\"t\",\"S\":\"IBM\""));

        List<String> many = IntStream.range(0, 1_000)
                .mapToObj(n -> "Z%c%c%c".formatted('A' + n / 100, 'A' + n / 10 % 10, 'A' + n % 10))
                .toList();
        assertThatThrownBy(() -> sandbox().market().listStocks(many).await())
                .hasMessageContaining("at most 1000 tickers");
    }

    @Test
    void fractionsTradeToAMillionthOfAShareAndDividendsKeepTheirCents() {
        started = Sandbox.start(PAUSED).await();

        assertThat(trade("SPY", "'side':'buy','qty':'0.173611'")).isEqualTo("filled 0.173611");
        assertThat(trade("SPY", "'side':'sell','qty':'0.173611999'")).isEqualTo("filled 0.173611");
        assertThat(AlpacaCaller.of(sandbox(), 0).get("/v2/positions").list()).isEmpty();
        assertThat(trade("SPY", "'side':'buy','notional':'100'")).matches("filled 0\\.169\\d+");
        assertThat(trade("SPY", "'side':'sell','notional':'1'")).startsWith("filled 0.00169");
        assertThat(trade("F", "'side':'buy','qty':10000")).isEqualTo("filled 10000");

        String dividend = "{'symbol':'F','type':'dividend','amount':'0.155','now':true}";
        assertThat(own("operator", "POST", "/v1/corporateActions", dividend)
                        .json()
                        .getString("amount"))
                .isEqualTo("0.155");
        JsonObject paid = AlpacaCaller.of(sandbox(), 0)
                .get("/v2/account/activities/DIV")
                .list()
                .getFirst();
        assertThat(fields(paid, "per_share_amount net_amount")).isEqualTo("0.155 1550");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v2/stocks/SPY/trades?start=2020-01-01",
                "/api/v3/trades?symbol=ETHUSDT",
                "/api/v3/trades?symbol=SOLUSDT"
            })
    void aWatchedSymbolTradesHundredsOfTimesAMinute(String path) {
        started = Sandbox.start(PAUSED).await();
        AlpacaCaller alice = AlpacaCaller.of(sandbox(), 0);
        AlpacaCaller anyVenue = new AlpacaCaller(sandbox().url(), alice.key(), alice.secret());
        anyVenue.get(path);

        drive(sandbox(), "step", "{'duration':'1m'}");

        AlpacaCaller.Answer trades = anyVenue.get(path);
        assertThat(
                        path.startsWith("/v2")
                                ? trades.json().getJsonArray("trades").size()
                                : trades.list().size())
                .isGreaterThan(200);
    }

    /** The status and the filled quantity of a market order through Alpaca's API. */
    private String trade(String symbol, String terms) {
        AlpacaCaller alice = AlpacaCaller.of(sandbox(), 0);
        JsonObject order = alice.send(
                        "POST",
                        "/v2/orders",
                        "{'symbol':'%s','type':'market','time_in_force':'day',%s}".formatted(symbol, terms))
                .json();
        return fields(alice.get("/v2/orders/" + order.getString("id")).json(), "status filled_qty");
    }

    /** The start, the high, the close and the volume of each candle. */
    private List<String> past(Period period) {
        return sandbox().market().limits().past().of("ACME", period).stream()
                .map(each -> Instant.ofEpochMilli(each.start() / 1_000) + " "
                        + each.prices().high() + " " + each.prices().close() + " " + each.volume())
                .toList();
    }

    /** The orders on one side of a book. Unlike a request, this does not ask for the instrument. */
    private int bids(String symbol) {
        AtomicInteger orders = new AtomicInteger();
        return sandbox()
                .market()
                .call(market -> {
                    market.view().book(market.instrument(symbol)).visitOrders(Side.BUY, _ -> orders.incrementAndGet());
                    return orders.get();
                })
                .await();
    }

    private Sandbox sandbox() {
        return Objects.requireNonNull(started);
    }

    private String margin(String trader) {
        return fields(own(trader, "GET", "/v1/account", "").json().getJsonObject("margin"), "equity buyingPower");
    }

    /** The status of Alice's order, or that of the answer if it is refused. */
    private String order(String symbol, String side, String terms) {
        AlpacaCaller.Answer answer =
                own("alice", "POST", "/v1/order", "{'symbol':'%s','side':'%s',%s}".formatted(symbol, side, terms));
        return answer.status() < 300 ? answer.json().getString("status") : String.valueOf(answer.status());
    }

    private AlpacaCaller.Answer own(String trader, String method, String path, String body) {
        String token =
                drive(sandbox(), "session", "{'trader':'" + trader + "'}").getString("accessToken");
        return AlpacaCaller.own(sandbox(), token, method, path, body);
    }
}
