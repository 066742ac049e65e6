package dev.bourse.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A paused sandbox with the usual crowd, as a test in any language drives it. */
class SandboxIT {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String BOOK = "/v1/marketdata/orderBook/L2?symbol=BTCUSDT";
    private static final String BUY = "{'symbol':'BTCUSDT','side':'buy','orderType':'market','quantity':'0.02'}";

    private static Sandbox sandbox;
    private static String alice;

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS.withPaused(true).withSeed(1))
                .await();
        alice = drive("session", "{'trader':'alice'}").getString("accessToken");
    }

    @AfterAll
    static void stop() {
        HTTP.close();
        sandbox.stop().await();
    }

    @BeforeEach
    void reset() {
        drive("reset", "");
    }

    @Test
    void theSameSeedAndTheSameCallsGiveTheSameBytes() {
        List<JsonObject> first = trade();
        drive("reset", "{'seed':2}");
        assertThat(trade()).isNotEqualTo(first);

        drive("reset", "");
        assertThat(trade()).isEqualTo(first);
    }

    @Test
    void afterARestoreTheSameCallsGiveTheSameBytes() {
        trade();
        JsonObject saved = drive("save", "{'name':'before'}");
        List<JsonObject> first = trade();
        drive("reset", "{'seed':2}");

        assertThat(drive("restore", "{'name':'before'}")).isEqualTo(saved);
        assertThat(trade()).isEqualTo(first);
    }

    private static List<JsonObject> trade() {
        JsonObject order = call("POST", "/v1/order", alice, BUY);
        assertThat(order.getString("status")).isEqualTo("filled");
        drive("step", "{'duration':'20s'}");
        return List.of(
                order,
                read(BOOK),
                read("/v1/account"),
                read("/v1/orders"),
                read("/v1/marketdata/trades?symbol=BTCUSDT"));
    }

    @Test
    void whenItIsReadyBooksAreFilledAndCandlesHaveAPastWithoutAGap() {
        assertThat(read(BOOK + "&depth=20").getJsonArray("asks")).hasSize(20);

        JsonArray candles = read("/v1/marketdata/candles?symbol=TECH01&resolution=60&limit=500")
                .getJsonArray("candles");

        assertThat(candles).hasSize(500);
        assertThat(candles.getJsonObject(499).getString("open"))
                .isEqualTo(candles.getJsonObject(498).getString("close"));
    }

    @Test
    void aBalanceCanBeSetUpAndDown() {
        for (String amount : List.of("100.50000000", "0.00000000")) {
            drive("balance", "{'trader':'alice','asset':'BTC','amount':'" + amount + "'}");

            assertThat(read("/v1/account").getJsonArray("balances"))
                    .contains(JsonObject.of("asset", "BTC", "available", amount, "held", "0.00000000"));
        }
    }

    @Test
    void aHaltShowsAtOnceAndEndsByTheMarketsTime() {
        drive("halt", "{'symbol':'BTCUSDT','duration':'5s'}");
        assertThat(read(BOOK).getString("phase")).isEqualTo("halted");
        assertThat(call("POST", "/v1/order", alice, BUY).getString("code")).isEqualTo("phase-refuses-orders");

        drive("step", "{'duration':'5s'}");
        assertThat(call("POST", "/v1/order", alice, BUY).getString("status")).isEqualTo("filled");

        drive("halt", "{'symbol':'BTCUSDT'}");
        drive("step", "{'duration':'5s'}");
        drive("unhalt", "{'symbol':'BTCUSDT'}");
        assertThat(call("POST", "/v1/order", alice, BUY).getString("status")).isEqualTo("filled");
    }

    @Test
    void newsReachesItsReadersAndMovesThePrice() {
        List<String> headlines = new CopyOnWriteArrayList<>();
        sandbox.market().onNews(headline -> headlines.add(headline.text())).await();

        drive("news", "{'symbol':'BTCUSDT','headline':'A fund sells','percent':-10}");

        assertThat(headlines).endsWith("A fund sells");
        assertThat(new BigDecimal(
                        read(BOOK).getJsonArray("asks").getJsonObject(0).getString("price")))
                .isBetween(new BigDecimal(53_500), new BigDecimal(54_500));
    }

    @Test
    void aResetEndsAStepThatIsUnderWay() {
        Future<Void> step = sandbox.market().step(Duration.ofDays(10_000));
        assertThat(call("POST", "/v1/sandbox/close", sandbox.token(), "").getString("code"))
                .isEqualTo("conflict");

        drive("reset", "");

        assertThatThrownBy(step::await).hasMessage("The sandbox was reset, restored or stopped");
    }

    @Test
    void aWrongValueIsNamedAndChangesNothing() {
        List<JsonObject> before = List.of(drive("pause", "{}"), read(BOOK), read("/v1/account"));
        """
        step duration {'duration':'25h'}
        step duration {'duration':5}
        speed speed {'speed':'0'}
        restore name {'name':'never'}
        reset seed {'seed':1e30}
        reset sead {'sead':1}
        balance trader {'trader':'eve','asset':'BTC','amount':'1'}
        balance asset {'trader':'alice','asset':'EUR','amount':'1'}
        balance amount {'trader':'alice','asset':'BTC','amount':'0.000000001'}
        balance amount {'trader':'alice','asset':'BTC','amount':'-1'}
        balance amount {'trader':'alice','asset':'BTC','amount':1e999999999}
        news percent {'symbol':'BTCUSDT','headline':'Gone','percent':'-100'}
        halt symbol {'symbol':'NONE'}
        session trader {'trader':'eve'}
        """.lines().map(line -> line.split(" ", -1)).forEach(wrong -> assertThat(
                        call("POST", "/v1/sandbox/" + wrong[0], sandbox.token(), wrong[2])
                                .getString("field"))
                .as(wrong[2])
                .isEqualTo(wrong[1]));

        assertThat(List.of(drive("pause", ""), read(BOOK), read("/v1/account"))).isEqualTo(before);
    }

    @Test
    void onlyTheTokenDrivesItAndTheContractOfARealMarketHasNoneOfItsCalls() {
        JsonObject paths = read("/v1/sandbox/openapi.json").getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            paths.getJsonObject(path).forEach(method -> {
                boolean open = path.endsWith("/ready") || path.endsWith(".json");
                assertThat(call(method.getKey().toUpperCase(Locale.ROOT), path, alice, "")
                                .getString("code"))
                        .as(path)
                        .isEqualTo(open ? null : "not-authenticated");
            });
        }
        assertThat(Contract.readAll().getJsonObject("paths").fieldNames())
                .doesNotContainAnyElementsOf(paths.fieldNames());
    }

    @Test
    void aSecondSandboxTakesItsMarketAndKeysFromTheScenarioOfTheGuide() throws IOException {
        SandboxScenario scenario = SandboxScenario.parse(
                "guide.yaml", DocumentExamples.of("guides/sandbox.md", "yaml").getFirst());
        Sandbox second = Sandbox.start(
                        SandboxOptions.DEFAULTS.withScenario(scenario).withPaused(true))
                .await();
        try {
            assertThat(second.token()).isEqualTo("only-for-tests");
            assertThat(second.traders().getFirst().key()).isEqualTo("key-of-carol");
            ListedInstrument listed = second.gateway().exchange().model().listed("SOLEUR");
            assertThat(List.of(
                            listed.base().symbol(),
                            listed.quote().symbol(),
                            listed.fees().takerPpm()))
                    .containsExactly("SOL", "EUR", 500);
        } finally {
            second.stop().await();
        }
    }

    @Test
    void aScenarioNamesAllItsFaultsButNoSecret() {
        assertThatThrownBy(() -> SandboxScenario.parse("s.yaml", "start: soon\ntraders: [{name: eve, secret: hush}]"))
                .hasMessageContainingAll("s.yaml:1: start must be", "but is 'soon'", "s.yaml:2: secret must be")
                .hasMessageNotContaining("hush");
    }

    private static JsonObject drive(String name, String body) {
        return succeeded(call("POST", "/v1/sandbox/" + name, sandbox.token(), body));
    }

    private static JsonObject read(String path) {
        return succeeded(call("GET", path, alice, ""));
    }

    private static JsonObject succeeded(JsonObject answer) {
        assertThat(answer.getString("detail")).isNull();
        return answer;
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
}
