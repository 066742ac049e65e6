package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.drive;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;
import static org.assertj.core.api.Assertions.assertThat;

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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                .allMatch(day -> day.prices().high() % 100 == 0 && day.volume() % 1_000 == 0);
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
                        note -> assertThat(note).startsWith("--bars: 1 of 4 rows are left out, such as record 5"),
                        note -> assertThat(note).isEqualTo("--bars lists ACME"));
        assertThat(past(Period.DAY))
                .containsExactly(
                        "2024-05-30T04:00:00Z 120000 110000 100000",
                        "2024-05-31T04:00:00Z 131235 120000 200000",
                        "2024-06-03T04:00:00Z 120000 115040 300000");
        assertThat(past(Period.WEEK)).containsExactly("2024-05-27T04:00:00Z 131235 120000 300000");
        assertThat(past(Period.MINUTE)).hasSize(1_500).last().asString().contains(" 115000 ");
        assertThat(order("ACME", "sell", "'sellShort':true,'orderType':'market','quantity':'10'"))
                .isEqualTo("filled");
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
