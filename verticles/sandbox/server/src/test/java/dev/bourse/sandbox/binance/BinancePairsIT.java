package dev.bourse.sandbox.binance;

import static dev.bourse.sandbox.binance.BinanceCaller.fields;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.scenario.VenuePairs;
import dev.bourse.simulator.FlowInstrument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A paused sandbox with the pairs of a saved answer of exchangeInfo. */
class BinancePairsIT {
    /** Base, quote, tick, step, status, one more filter, and the largest quantity. */
    private static final String PAIRS = """
            BTC USDT 0.01000000 0.00001000 TRADING MAX_NUM_ORDERS 92233720368.00
            ETH USDT 0.01000000 0.00010000 TRADING MAX_NUM_ORDERS 92233720368.00
            ETH BTC 0.00001000 0.00010000 TRADING T_PLUS_SELL 92233720368.00
            TINY USDT 0.00000001 1.00 TRADING MAX_NUM_ORDERS 92233720368.00
            USDT TRY 0.01000000 1.00000000 TRADING MAX_NUM_ORDERS 92233720368.00
            OLD USDT 0.01000000 1.00000000 BREAK MAX_NUM_ORDERS 92233720368.00
            测试 USDT 0.01000000 1.00000000 TRADING MAX_NUM_ORDERS 92233720368.00""";

    @TempDir
    private static Path folder;

    private static Path file;
    private static Sandbox sandbox;

    private final BinanceCaller alice = BinanceCaller.of(sandbox, 0);

    @BeforeAll
    static void start() throws IOException {
        // The crowd's quotes are larger than these pairs allow.
        Stream<String> more =
                IntStream.range(0, 30).mapToObj(each -> "C" + each + "X USDT 0.001 0.1 TRADING MAX_NUM_ORDERS 10");
        String symbols = Stream.concat(PAIRS.lines(), more)
                .map(BinancePairsIT::symbol)
                .collect(Collectors.joining(",", "{\"symbols\": [", "]}"));
        file = Files.writeString(folder.resolve("pairs.json"), symbols);
        SandboxScenario scenario = SandboxScenario.of(VenuePairs.read(file, List.of()));
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(scenario)
                        .withPaused(true)
                        .withSeed(1))
                .await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @BeforeEach
    void reset() {
        sandbox.reset().await();
    }

    @Test
    void whatIsNotListedOrObeyedIsSaid() {
        assertThat(VenuePairs.read(file, List.of()).notes())
                .containsExactly(
                        file + ": skipped because the status is BREAK: OLDUSDT",
                        file + ": ignored unsupported filters: T_PLUS_SELL",
                        file + ": skipped because symbol must be 1 to 16 letters, digits, '.', '_' or '-': 测试USDT");
        assertThat(alice.get("ticker/24hr").list())
                .hasSize(35)
                .allSatisfy(ticker -> assertThat(fields(ticker, "bidPrice askPrice lastPrice volume")
                                .split(" ", -1))
                        .doesNotContain("0"));
    }

    @Test
    void aPairIsIdleUntilItsFirstRequestWhichFindsABookAndAPast() {
        assertThat(ownBook("C1XUSDT").getJsonArray("asks")).hasSize(5);

        assertThat(alice.get("depth?symbol=C1XUSDT").json().getJsonArray("asks"))
                .hasSizeBetween(20, 22);
        assertThat(new JsonArray(alice.get("klines?symbol=C1XUSDT&interval=5m").text()))
                .hasSize(500);
        sandbox.market().step(Duration.ofMinutes(5)).await();
        assertThat(alice.get("trades?symbol=C1XUSDT").list()).hasSizeGreaterThan(20);
        assertThat(ownBook("C2XUSDT").getJsonArray("asks")).hasSize(5);
    }

    @Test
    void aFirstOrderAtAnotherApiFillsTheBookToo() {
        String token = alice.own("POST", "/v1/sandbox/session", sandbox.token(), "{'trader':'alice'}")
                .json()
                .getString("accessToken");

        alice.own("POST", "/v1/order", token, "{'symbol':'C3XUSDT','side':'buy','orderType':'market','quantity':1}")
                .json();

        sandbox.market().step(Duration.ZERO).await();
        assertThat(ownBook("C3XUSDT").getJsonArray("bids")).hasSizeBetween(20, 22);
    }

    @Test
    void aCoinOfAFewTicksIsBoughtByTheMillionAndPaysItsFee() {
        JsonObject order = alice.signed("POST", "order", "symbol=TINYUSDT&side=BUY&type=MARKET&quantity=1000000")
                .json();

        assertThat(fields(order.getJsonArray("fills").getJsonObject(0), "qty commission commissionAsset"))
                .isEqualTo("1000000 1000 TINY");
    }

    @Test
    void pricesAgreeAcrossPairsAlsoAfterAJumpAndAnHour() {
        assertThat(List.of(price("BTCUSDT"), price("ETHBTC"), price("USDTTRY"))).containsExactly(60_000.0, 0.05, 33.33);

        sandbox.market().jump("BTCUSDT", new BigDecimal(-20)).await();
        assertThat(price("ETHBTC")).isCloseTo(0.0625, withinPercentage(0.5));

        sandbox.market().step(Duration.ofHours(1)).await();
        assertThat(price("ETHBTC")).isCloseTo(price("ETHUSDT") / price("BTCUSDT"), withinPercentage(0.5));
    }

    @Test
    void aRestoreKnowsWhichPairsWereAskedFor() {
        alice.get("depth?symbol=C4XUSDT").json();
        sandbox.market().step(Duration.ofSeconds(20)).await();
        sandbox.save("asked").await();
        sandbox.market().step(Duration.ofSeconds(20)).await();
        JsonObject book = ownBook("C4XUSDT");

        sandbox.restore("asked").await();
        sandbox.market().step(Duration.ofSeconds(20)).await();

        assertThat(ownBook("C4XUSDT")).isEqualTo(book);
    }

    @Test
    void aWrongFileOrSymbolIsNamed() throws IOException {
        Path refusal = Files.writeString(folder.resolve("refusal"), "{\"code\": 0, \"msg\": \"Service unavailable\"}");
        Path cut = Files.writeString(folder.resolve("cut"), "{\"symbols\": [");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> VenuePairs.read(refusal, List.of()))
                .withMessageEndingWith("but is Service unavailable");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VenuePairs.read(cut, List.of()))
                .withMessageContaining("must be a complete JSON object");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VenuePairs.read(file, List.of("ETHBTC", "OLDUSDT")))
                .withMessageContainingAll("has no pair OLDUSDT", "the status is BREAK");
    }

    @Test
    void theUsualMarketHasTwentyPairsAndTheBalancesOfAPrivateTrader() {
        Sandbox usual = Sandbox.start(SandboxOptions.DEFAULTS.withPaused(true)).await();
        try {
            assertThat(BinanceCaller.of(usual, 0).get("ticker/price").list()).hasSize(23);
            assertThat(usual.traders().getFirst().balances().entrySet())
                    .map(each -> each.getValue().stripTrailingZeros().toPlainString() + " " + each.getKey())
                    .containsExactly(
                            "100 AERO01",
                            "200 BANK01",
                            "10 BNB",
                            "0.1 BTC",
                            "3 ETH",
                            "40 TECH01",
                            "10000 USD",
                            "10000 USDC",
                            "10000 USDT");
        } finally {
            usual.stop().await();
        }
    }

    @Test
    void anInstrumentOfAScenarioWithTheSymbolOfAPairHasItsDefaults() {
        SandboxScenario scenario = SandboxScenario.parse("s.yaml", "instruments: [{symbol: SOLUSDT, price: 20}]");
        FlowInstrument sol = scenario.crowd().stocks().getFirst().instrument();

        assertThat(sol.currency() + " " + sol.lot()).isEqualTo("USDT 0.001");
        assertThat(scenario.termsOf(sol).feeAsset()).isEqualTo(FeeAsset.RECEIVED);
        assertThat(scenario.termsOf(sol).filters().byType()).containsKey("NOTIONAL");
    }

    private double price(String symbol) {
        return Double.parseDouble(
                alice.get("ticker/24hr?symbol=" + symbol).json().getString("lastPrice"));
    }

    /** A query of Bourse's own API leaves a pair idle. */
    private JsonObject ownBook(String symbol) {
        return alice.own("GET", "/v1/marketdata/orderBook/L2?depth=50&symbol=" + symbol, sandbox.token(), "")
                .json();
    }

    private static String symbol(String row) {
        return """
            {"symbol": "%1$s%2$s", "status": "%5$s", "baseAsset": "%1$s", "quoteAsset": "%2$s", "filters": [
              {"filterType": "PRICE_FILTER", "minPrice": "%3$s", "maxPrice": "1000000.00", "tickSize": "%3$s"},
              {"filterType": "LOT_SIZE", "minQty": "%4$s", "maxQty": "%7$s", "stepSize": "%4$s"},
              {"filterType": "NOTIONAL", "minNotional": "0.0001", "applyMinToMarket": true, "maxQty": ""},
              {"filterType": "%6$s", "maxNumOrders": 200}]}""".formatted((Object[]) row.split(" +", -1));
    }
}
