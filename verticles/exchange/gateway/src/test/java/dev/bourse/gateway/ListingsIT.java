package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways of one exchange list and open things at the same time. Neither of them guesses a number. */
class ListingsIT {
    private static final int AT_ONCE = 8;

    @TempDir
    static Path folder;

    private static TestNodes nodes;
    private static List<TestGateway> gateways;
    private static String operator;

    @BeforeAll
    static void start() throws Exception {
        nodes = TestNodes.start(folder, 1);
        TestGateway first = TestGateway.start(folder.resolve("first"), settings(Map.of()));
        gateways = List.of(
                first, TestGateway.start(folder.resolve("second"), settings(SeveralGatewaysIT.sharedWith(first))));
        operator = first.operator();
        for (TestGateway gateway : gateways) {
            await().until(
                            () -> gateway.call("GET", "/v1/assets", operator, null)
                                    .status(),
                            equalTo(200));
        }
        first.openMarket(operator);
    }

    @AfterAll
    static void stop() throws Exception {
        for (TestGateway gateway : gateways) {
            gateway.close();
        }
        nodes.close();
    }

    @Test
    void eightListingsAtOnceAllSucceedAlsoIfTheAssetCameThroughTheOtherGateway() {
        List<Answer> answers = atOnce(n -> {
            expect(201, post(n, "/v1/assets", operator, asset("S" + n)));
            return post(
                    n + 1,
                    "/v1/instruments",
                    operator,
                    instrument("S" + n, "S" + n).put("matchingPolicy", n % 2 == 0 ? "pro-rata" : "price-time"));
        });

        for (int n = 0; n < AT_ONCE; n++) {
            assertThat(expect(201, answers.get(n)).json().getMap())
                    .containsEntry("symbol", "S" + n)
                    .containsEntry("base", "S" + n)
                    .containsEntry("matchingPolicy", n % 2 == 0 ? "pro-rata" : "price-time");
        }
    }

    @Test
    void aRefusedSymbolNamesTheOneRuleThatItBreaks() {
        assertThat(post(0, "/v1/assets", operator, asset("=A")).json().getString("detail"))
                .startsWith("The symbol '=A' cannot begin with =");
    }

    @Test
    void ofEightListingsWithOneSymbolExactlyOneSucceeds() {
        List<Answer> assets = atOnce(n -> post(n, "/v1/assets", operator, asset("SAME")));
        List<Answer> instruments = atOnce(n -> post(n, "/v1/instruments", operator, instrument("SAME", "SAME")));

        assertThat(assets)
                .extracting(Answer::code)
                .containsOnly("", "asset-exists")
                .containsOnlyOnce("");
        assertThat(instruments)
                .extracting(Answer::code)
                .containsOnly("", "instrument-exists")
                .containsOnlyOnce("");
    }

    @Test
    void bothGatewaysApplyOneFileAtOnce() {
        String file = """
            assets: [{symbol: EUR, decimals: 2}, {symbol: F1, decimals: 0}, {symbol: F2, decimals: 0}]
            instruments:
              - &stock {symbol: F1, base: F1, quote: EUR, tickSize: 0.01, lotSize: 1, limits: {maxPosition: 7}}
              - {<<: *stock, symbol: F2, base: F2}
            """;

        gateways.stream().map(gateway -> gateway.apply(file)).toList().forEach(applied -> applied.await());

        for (TestGateway gateway : gateways) {
            JsonObject rules = gateway.call("GET", "/v1/instruments/F2/rules", operator, null)
                    .json();
            assertThat(rules.getJsonObject("limits").getString("maxPosition")).isEqualTo("7");
        }
    }

    @Test
    void eightUsersGetEightAccountsAndEightCallsOfOneUserGetOne() {
        List<String> users = IntStream.rangeClosed(0, AT_ONCE)
                .mapToObj(n -> gateways.getFirst().user(operator, "user" + n, "trader"))
                .toList();
        await().until(
                        () -> gateways.getLast()
                                .call("GET", "/v1/keys", users.getLast(), null)
                                .status(),
                        equalTo(200));

        assertThat(atOnce(n -> post(n, "/v1/account", users.get(n), TestGateway.documents())))
                .extracting(answer -> expect(201, answer).json().getInteger("account"))
                .doesNotHaveDuplicates();
        assertThat(atOnce(n -> post(n, "/v1/account", users.getLast(), TestGateway.documents())).stream()
                        .filter(answer -> answer.status() == 201)
                        .map(answer -> answer.json().getInteger("account"))
                        .distinct())
                .hasSize(1);
    }

    @Test
    void theDatabaseRefusesAGatewayOfTheOtherKind() {
        Map<String, String> real = settings(SeveralGatewaysIT.sharedWith(gateways.getFirst()));
        real.put("market.simulated", "false");

        assertThatThrownBy(() -> TestGateway.start(folder.resolve("real"), real))
                .hasMessageContainingAll("the database", "belongs to a simulated market");
    }

    @Test
    void theExchangeRefusesAGatewayOfTheOtherKindWithADatabaseOfItsOwn() throws Exception {
        try (TestGateway real =
                TestGateway.start(folder.resolve("apart"), settings(Map.of("market.simulated", "false")))) {
            assertThatThrownBy(real::awaitExchange).hasMessageContaining("the exchange belongs to a simulated market");
            assertThat(real.call("GET", "/v1/assets", Map.of(), "").status()).isEqualTo(503);
        }
    }

    private static Map<String, String> settings(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("gateway.command-timeout", "1m");
        settings.put("exchange.port", String.valueOf(nodes.port));
        settings.put("exchange.secrets", folder.resolve("secrets").toString());
        return settings;
    }

    private static List<Answer> atOnce(IntFunction<Answer> call) {
        List<CompletableFuture<Answer>> calls = IntStream.range(0, AT_ONCE)
                .mapToObj(n -> CompletableFuture.supplyAsync(() -> call.apply(n), Thread::startVirtualThread))
                .toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    private static Answer post(int gateway, String path, String token, JsonObject body) {
        return gateways.get(gateway % gateways.size()).call("POST", path, token, body);
    }

    private static JsonObject asset(String symbol) {
        return JsonObject.of("symbol", symbol, "decimals", 0);
    }

    private static JsonObject instrument(String symbol, String base) {
        return JsonObject.of("symbol", symbol, "base", base, "quote", "USD", "tickSize", "0.01", "lotSize", "1");
    }
}
