package dev.bourse.sandbox.binance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.market.HouseFaults;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An account with a past, and others who act on it, as a client of Binance's API sees them among the crowd. */
class AccountFaultsIT {
    private static final String ETH = "symbol=ETHUSDT";
    private static Sandbox sandbox;

    private final BinanceCaller alice = BinanceCaller.of(sandbox, 0);

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(options("""
                rateLimits: false
                traders:
                  - {name: alice, balances: {USDT: 100000, ETH: 3, BTC: 1}}
                  - {name: bob, balances: {USDT: 1}, faults: {script: [{fault: old-position}]}}
                """)).await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @AfterEach
    void reset() {
        assertThat(sandbox.market().call(market -> market.view().violation()).await())
                .isEmpty();
        sandbox.reset().await();
    }

    @Test
    void thePastOfAScenarioIsThereOnceAfterAResetAndAfterARestore() {
        BinanceCaller bob = BinanceCaller.of(sandbox, 1);
        sandbox.save("used").await();
        sandbox.restore("used").await();
        assertThat(free(bob, "ETH")).isEqualByComparingTo("0.999");

        sandbox.reset().await();

        assertThat(free(bob, "ETH")).isEqualByComparingTo("0.999");
        assertThat(free(bob, "USDT")).isEqualByComparingTo("1");
        assertThat(bob.signed("GET", "myTrades", ETH).list())
                .extracting(trade -> trade.getString("qty"))
                .containsExactly("1.00000000");
    }

    @Test
    void aScenarioWithAnImpossiblePastDoesNotStart() {
        SandboxOptions options = options("traders: [{name: alice, faults: {script: [{fault: dust, symbol: NONE}]}}]");

        assertThatThrownBy(() -> Sandbox.start(options.withEmptyMarket()).await())
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("script[0].symbol must be an instrument of this market, but is 'NONE'");
    }

    @Test
    void aScriptWithAnImpossiblePastChangesNothing() {
        assertThat(post("{'fault':'dust'},{'fault':'old-position','quantity':9001}")
                        .text())
                .contains("script[1].quantity must be at most 9000, but is '9001'");
        assertThat(free(alice, "ETH")).isEqualByComparingTo("3");
    }

    @Test
    void anEmptyWalletDoesNotCoverTheFeeOfAPurchase() {
        script("{'fault':'empty-wallet'},{'fault':'early-fill'}");

        order(limit("BUY", "1", "0.99")).json();

        assertThat(free(alice, "ETH")).isEqualByComparingTo("0.999");
        assertThat(order("side=SELL&type=MARKET&quantity=1").text()).contains("insufficient balance");
    }

    @ParameterizedTest
    @CsvSource({"SELL, 0.97, 0, 0", "BUY, 1.03, 0, 0", "SELL, 0.999, 50, 0.1"})
    void anIocOrderMissesItsFillAndTheNextOneGetsIt(String side, String price, int percent, String filled) {
        String ioc = limit(side, "0.2", price).replace("GTC", "IOC");
        script("{'fault':'missed-fill','percent':" + percent + "}");

        JsonObject missed = order(ioc).json();

        assertThat(missed.getString("status")).isEqualTo("EXPIRED");
        assertThat(number(missed, "executedQty")).isEqualByComparingTo(filled);
        assertThat(fired()).containsExactly("missed-fill");
        assertThat(order(ioc).json().getString("status")).isEqualTo("FILLED");
    }

    @Test
    void dustCannotBeSoldAndLittleMoneyBuysLittle() {
        script("{'fault':'dust'},{'fault':'little-money','quantity':0.5}");

        BigDecimal dust = free(alice, "ETH");
        String rounded = dust.setScale(4, RoundingMode.DOWN).toPlainString();
        assertThat(order("side=SELL&type=MARKET&quantity=" + dust).text()).contains("LOT_SIZE");
        assertThat(order("side=SELL&type=MARKET&quantity=" + rounded).text()).contains("NOTIONAL");
        assertThat(order(limit("BUY", "0.55", "1")).text()).contains("insufficient balance");
        assertThat(order(limit("BUY", "0.5", "1")).status()).isEqualTo(200);
        assertThat(fired()).containsExactly("dust", "little-money");
    }

    @Test
    void foreignOrdersHaveTheMinimumValueAndAreNotTakenForThoseOfTheProgram() {
        script("{'fault':'foreign-orders','quantity':'0.00001'},{'fault':'manual-cancel','on':'query'}");
        sandbox.market().step(Duration.ofSeconds(10)).await();
        openOrders();

        assertThat(openOrders()).hasSize(2).allSatisfy(order -> {
            assertThat(order.getString("clientOrderId")).startsWith(HouseFaults.PERSON);
            assertThat(number(order, "price").multiply(number(order, "origQty")))
                    .isBetween(new BigDecimal(5), new BigDecimal(6));
        });
        assertThat(fired()).containsExactly("foreign-orders");
    }

    @Test
    void aPersonSellsAllThatIsAvailableWithoutMovingThePrice() {
        BigDecimal before = price("ETHUSDT");
        sandbox.market().setBalance(1, "ETH", new BigDecimal("10001.00005")).await();
        script("{'fault':'manual-trade'}");

        order(limit("SELL", "1", "1.1")).json();

        assertThat(free(alice, "ETH")).isEqualByComparingTo("0.00005");
        assertThat(openOrders()).hasSize(1);
        assertThat(price("ETHUSDT")).isCloseTo(before, withinPercentage(0.1));
    }

    @ParameterizedTest
    @CsvSource({
        "order, side=SELL&type=STOP_LOSS&stopPrice=LOW",
        "order, side=SELL&type=STOP_LOSS&trailingDelta=500",
        "order, side=SELL&type=STOP_LOSS_LIMIT&timeInForce=GTC&stopPrice=LOW&price=LOW",
        "order, side=SELL&type=STOP_LOSS_LIMIT&timeInForce=IOC&stopPrice=LOW&price=LOW",
        "order, side=BUY&type=STOP_LOSS&stopPrice=HIGH",
        "order, side=BUY&type=STOP_LOSS_LIMIT&timeInForce=GTC&stopPrice=HIGH&price=HIGH",
        "order/oco, side=SELL&price=HIGH&stopPrice=LOW&stopLimitPrice=LOW&stopLimitTimeInForce=GTC"
    })
    void aStopFiresAndIsFilled(String path, String terms) {
        script("{'fault':'stop-fires'}");
        order(limit("BUY", "0.1", "0.5")).json();
        String priced = terms.replace("LOW", share("0.85")).replace("HIGH", share("1.15"));

        alice.signed("POST", path, ETH + "&quantity=2&" + priced).json();

        assertThat(alice.signed("GET", "allOrders", ETH).list())
                .filteredOn(order -> order.getString("type").startsWith("STOP"))
                .extracting(order -> order.getString("status"))
                .containsExactly("FILLED");
        assertThat(openOrders()).hasSize(1);
        assertThat(fired()).containsExactly("stop-fires");
    }

    @Test
    void aDelistedPairRefusesOrdersAndKeepsItsHistory() {
        script("{'fault':'delisting'}");
        String bid = limit("BUY", "1", "0.9");
        String placed = ETH + "&orderId=" + order(bid).json().getLong("orderId");

        assertThat(alice.signed("GET", "order", placed).text()).contains("EXPIRED", "EXCHANGE_CANCELED");
        sandbox.market().step(Duration.ofSeconds(10)).await();

        assertThat(alice.get("exchangeInfo?" + ETH).text()).contains("\"status\":\"BREAK\"");
        assertThat(order(bid).text()).contains("-2010", "Market is closed.");
        assertThat(order("side=SELL&type=MARKET&quantity=1").text()).contains("-2010", "Market is closed.");
        assertThat(alice.signed("DELETE", "order", placed).text()).contains("-2011");
        assertThat(free(alice, "USDT")).isEqualByComparingTo("100000");
        assertThat(List.of("depth", "trades", "avgPrice", "ticker/24hr", "ticker/price", "ticker/bookTicker"))
                .allSatisfy(
                        path -> assertThat(alice.get(path + "?" + ETH).status()).isEqualTo(200));
    }

    @Test
    void aSplitAdjustsOpenOrders() {
        script("{'fault':'split'}");

        BigDecimal limit = number(order(limit("BUY", "1", "0.9")).json(), "price");

        assertThat(openOrders()).singleElement().satisfies(order -> {
            assertThat(number(order, "origQty")).isEqualByComparingTo("2");
            assertThat(number(order, "price")).isCloseTo(limit.divide(BigDecimal.TWO), withinPercentage(0.01));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETH", "BTC"})
    void afterTwoSplitsTheCrowdGoesOnAtAQuarterOfThePrice(String asset) {
        BigDecimal four = new BigDecimal(4);
        BigDecimal price = price(asset + "USDT");
        BigDecimal held = free(alice, asset);
        script("{'fault':'split','on':'query'},{'fault':'split','on':'query'}");

        free(alice, asset);
        free(alice, asset);

        assertThat(free(alice, asset)).isEqualByComparingTo(held.multiply(four));
        assertThat(price(asset + "USDT").multiply(four)).isCloseTo(price, withinPercentage(1));
        sandbox.save("split").await();
        sandbox.restore("split").await();
        sandbox.market().step(Duration.ofSeconds(30)).await();
        assertThat(price(asset + "USDT").multiply(four)).isCloseTo(price, withinPercentage(3));
    }

    private static SandboxOptions options(String scenario) {
        return SandboxOptions.DEFAULTS
                .withPaused(true)
                .withSeed(1)
                .withScenario(SandboxScenario.parse("test", scenario));
    }

    private BinanceCaller.Response post(String items) {
        String body = "{'trader':'alice','script':[" + items + "]}";
        return alice.own("POST", "/v1/sandbox/faults", sandbox.token(), body.replace('\'', '"'));
    }

    private void script(String items) {
        post(items).json();
    }

    private static List<String> fired() {
        return sandbox.front().finalTranscript("alice").await().fired().stream()
                .map(fired -> fired.fault().kind().wireName())
                .toList();
    }

    private BinanceCaller.Response order(String terms) {
        return alice.signed("POST", "order", ETH + "&" + terms);
    }

    private String limit(String side, String quantity, String shareOfPrice) {
        return "side=" + side + "&type=LIMIT&timeInForce=GTC&quantity=" + quantity + "&price=" + share(shareOfPrice);
    }

    private String share(String ofPrice) {
        return price("ETHUSDT")
                .multiply(new BigDecimal(ofPrice))
                .setScale(2, RoundingMode.DOWN)
                .toPlainString();
    }

    private BigDecimal price(String symbol) {
        return number(alice.get("ticker/price?symbol=" + symbol).json(), "price");
    }

    private List<JsonObject> openOrders() {
        return alice.signed("GET", "openOrders", ETH).list();
    }

    private static BigDecimal free(BinanceCaller trader, String asset) {
        return BinanceCaller.objects(trader.signed("GET", "account", "").json().getJsonArray("balances")).stream()
                .filter(balance -> balance.getString("asset").equals(asset))
                .map(balance -> number(balance, "free"))
                .findFirst()
                .orElseThrow();
    }

    private static BigDecimal number(JsonObject json, String field) {
        return new BigDecimal(json.getString(field));
    }
}
