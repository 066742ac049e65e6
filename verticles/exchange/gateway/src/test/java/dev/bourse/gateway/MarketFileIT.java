package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.gateway.backoffice.market.MarketUpdate;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A market file lists what is missing, and changes only what has changed in it. */
class MarketFileIT {
    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(folder.resolve("gateway"), TestGateway.UNLIMITED);
        operator = gateway.operator();
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void aRealMarketStartsWithItsFileAndSimulatesNothing() throws Exception {
        Path file = Files.writeString(
                folder.resolve("market.yaml"),
                file("REAL", "takerFeeBps: 10, margin: {initialBps: 5000, maintenanceBps: 2500}"));
        try (TestGateway real = TestGateway.start(
                folder.resolve("real"), Map.of("market.simulated", "false", "market", file.toString()))) {
            assertThat(real.call("GET", "/v1/instruments", Map.of(), "").json().encode())
                    .contains("\"symbol\":\"REAL\"", "\"takerFeeBps\":10", "\"initialBps\":10000");
            assertThat(real.apply(Files.readString(file)).await().notes())
                    .singleElement()
                    .asString()
                    .contains("warning: margin terms are ignored");
            assertThat(real.call("POST", "/v1/demo", Map.of(), "").code()).isEqualTo("demo-closed");

            expect(
                    201,
                    real.call(
                            "POST",
                            "/v1/user",
                            (String) null,
                            JsonObject.of("user", "ann", "password", TestGateway.PASSWORD)));
            JsonObject paper = JsonObject.of("symbol", "REAL", "side", "buy", "quantity", "1", "paper", true);
            assertThat(real.call("POST", "/v1/routing/orders", real.logIn("ann", TestGateway.PASSWORD), paper)
                            .field())
                    .isEqualTo("paper");
        }
    }

    @Test
    void theAuditLogHasTheCallsOfAFileOnceHoweverOftenItIsApplied() {
        String file = file("ONCE", "takerFeeBps: 10, limits: {maxPosition: 500}, priceBand: {bandBps: null}");
        apply(file);
        List<String> audited = audited();

        assertThat(apply(file).summary()).isEqualTo("market.yaml was applied with no changes");
        assertThat(apply(file.replace("500", "'500.0'")).summary()).endsWith("no changes");
        assertThat(audited()).isEqualTo(audited).endsWith("addAsset", "addInstrument", "setLimits", "setPriceBand");
        assertThat(rules("ONCE")).contains("\"takerFeeBps\":10", "\"maxPosition\":\"500\"", "\"bandBps\":null");
    }

    @Test
    void theInstrumentsOfALargeFileAreNumberedInItsOrder() throws Exception {
        List<String> symbols =
                IntStream.range(0, 80).mapToObj(i -> "S" + (i * 37 % 80)).toList();
        StringBuilder assets = new StringBuilder("assets:\n  - {symbol: EUR, decimals: 2}\n");
        StringBuilder instruments = new StringBuilder("instruments:\n");
        for (String symbol : symbols) {
            assets.append("  - {symbol: %s, decimals: 0}\n".formatted(symbol));
            instruments.append(
                    "  - {symbol: %1$s, base: %1$s, quote: EUR, tickSize: 0.01, lotSize: 1}\n".formatted(symbol));
        }
        try (TestGateway large = TestGateway.start(folder.resolve("large"), TestGateway.UNLIMITED)) {
            large.apply(assets.toString() + instruments).await();

            assertThat(symbols.stream().map(large::instrumentId)).isSorted();
        }
    }

    @Test
    void anOperatorsChangeStaysUntilTheSameValueChangesInTheFile() {
        apply(file("KEPT", "makerFeeBps: 5, takerFeeBps: 10"));
        expect(200, gateway.call("PUT", "/v1/instruments/KEPT/fees", operator, JsonObject.of("takerFeeBps", 8)));
        expect(200, gateway.call("PUT", "/v1/instruments/KEPT/limits", operator, JsonObject.of("maxPosition", "9")));

        assertThat(apply(file("KEPT", "makerFeeBps: 6, takerFeeBps: 10")).notes())
                .contains("market.yaml:5: instrument KEPT: takerFeeBps remains 8, because an operator"
                        + " set it. The file specifies 10");
        assertThat(rules("KEPT")).contains("\"makerFeeBps\":6,\"takerFeeBps\":8", "\"maxPosition\":\"9\"");

        apply(file("KEPT", "takerFeeBps: 12"));
        assertThat(rules("KEPT")).contains("\"makerFeeBps\":0,\"takerFeeBps\":12", "\"maxPosition\":\"9\"");
    }

    @Test
    void aListingThatWasCutOffIsCompleted() {
        apply("assets: [{symbol: EUR, decimals: 2}, {symbol: HALF, decimals: 0}]");
        JsonObject bare =
                JsonObject.of("symbol", "HALF", "base", "HALF", "quote", "EUR", "tickSize", "0.01", "lotSize", "1");
        expect(201, gateway.call("POST", "/v1/instruments", operator, bare));

        apply(file(
                "HALF",
                "matchingPolicy: pro-rata, referencePrice: 12.50, limits: {maxOrderValue: 1000},"
                        + " bounds: {minOrderValue: 5, maxTrades: 50}"));

        assertThat(rules("HALF")).contains("\"referencePrice\":\"12.50\"", "\"maxOrderValue\":\"1000.00\"");
        assertThat(audited()).contains("setMatchingPolicy");
        assertThat(rules("HALF")).contains("\"minOrderValue\":\"5.00\"", "\"maxTrades\":50");
    }

    @Test
    void aFileThatChangesWhatIsFixedChangesNothing() {
        apply(file("FIXED", "takerFeeBps: 10"));
        List<String> audited = audited();
        String changed = file("FIXED", "takerFeeBps: 20")
                .replace("lotSize: 1", "lotSize: 5")
                .replace("assets:", "assets:\n  - {symbol: NEW, decimals: 0}")
                .replace("decimals: 2", "decimals: 3");

        assertThatThrownBy(() -> apply(changed))
                .hasMessageContainingAll(
                        "market.yaml:3: asset EUR: decimals must be 2, but is 3",
                        "market.yaml:6: instrument FIXED: lotSize must be 1, but is 5");
        assertThat(audited()).isEqualTo(audited);
    }

    @Test
    void aFileChangesTheTick() {
        String file = file("FINER", "takerFeeBps: 10");
        apply(file);

        apply(file.replace("0.01", "0.005"));
        assertThat(rules("FINER")).contains("\"tickSize\":\"0.005\"");
        List<String> audited = audited();
        apply(file.replace("0.01", "0.005"));
        assertThat(audited()).isEqualTo(audited);
    }

    @Test
    void aFileNeitherDelistsNorListsAgain() {
        apply(file("GONE", "takerFeeBps: 10"));

        assertThat(apply("instruments: []").notes()).singleElement().asString().contains("stay listed", "GONE");
        expect(200, gateway.call("DELETE", "/v1/instruments/GONE", operator, null));
        assertThat(apply(file("GONE", "takerFeeBps: 20")).notes())
                .contains("market.yaml:5: instrument GONE: is permanently delisted, remove it from the file");
    }

    private static String file(String symbol, String rules) {
        return """
            assets:
              - {symbol: EUR, decimals: 2, approvalLimit: 1000}
              - {symbol: %1$s, decimals: 0}
            instruments:
              - {symbol: %1$s, base: %1$s, quote: EUR, tickSize: 0.01, lotSize: 1, %2$s}
            """.formatted(symbol, rules);
    }

    private static MarketUpdate.Result apply(String file) {
        return gateway.apply(file).await();
    }

    private static String rules(String symbol) {
        return expect(200, gateway.call("GET", "/v1/instruments/" + symbol + "/rules", operator, null))
                .json()
                .encode();
    }

    /** The calls of all files so far. */
    private static List<String> audited() {
        return gateway.call("GET", "/v1/audit?user=~market", operator, null).json().getJsonArray("entries").stream()
                .map(entry -> ((JsonObject) entry).getString("call"))
                .toList();
    }
}
