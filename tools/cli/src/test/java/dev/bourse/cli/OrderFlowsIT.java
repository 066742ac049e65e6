package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.Eventually;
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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The crowd and a recording by the wall clock, in the groups of {@code ./bourse run}. */
class OrderFlowsIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path folder;

    private String address = "";
    private String token = "";

    @Test
    void theCrowdQuotesTradesWithAUserAndMakesNews() throws IOException {
        Map<String, String> settings =
                Map.of("participants.stocks", "2", "participants.seed", "7", "marketdata.max-requests", "1000000");
        try (LiveMarket market = LiveMarket.start(folder, settings)) {
            address = market.address();
            Eventually.equal(true, () -> levels("AERO01", "asks").size() >= 10);
            token = post("demo", "").getString("accessToken");

            JsonObject bought = post("order", "{'symbol':'AERO01','side':'buy','orderType':'market','quantity':'10'}");

            assertThat(bought.getString("status")).as(bought.encode()).isEqualTo("filled");
            Eventually.equal(
                    false,
                    () -> rows("marketdata/trades?symbol=AERO02", "trades").isEmpty());
            Eventually.equal(
                    true, () -> get("analysis/news?symbol=AERO01").encode().contains("Aldervane"));
            // The analysis follows the exchange, and knows a stock only after its first tick.
            String past = "analysis/candles?symbol=AERO01&period=1d&limit=50&simulated=true";
            Eventually.equal(50, () -> rows(past, "candles").size());
        }
    }

    @Test
    void aRecordingIsListedInItsCurrencyAndAnOwnOrderJoinsItsQueue() throws IOException {
        Path orders = Files.writeString(folder.resolve("btceur.csv"), """
            id,timestamp,exchange_timestamp,price,volume,action,direction
            1,1777689383000,1777689383000,70000.0,0.50000001,created,bid
            2,1777689383000,1777689383000,70001.0,0.25,created,ask
            3,1777689385000,1777689385000,140000.0,1.0,created,ask
            """);
        Map<String, String> settings = Map.of(
                "participants.replay",
                orders.toString(),
                "data.file.symbol",
                "BTC-EUR",
                "participants.rate",
                "1000",
                "marketdata.max-requests",
                "1000000");
        try (LiveMarket market = LiveMarket.start(folder, settings)) {
            address = market.address();
            Eventually.equal(List.of("70001 0.25000000 1", "140000 1.00000000 1"), () -> levels("BTC-EUR", "asks"));
            token = post("demo", "").getString("accessToken");

            post("order", "{'symbol':'BTC-EUR','side':'buy','orderType':'limit','price':'70000','quantity':'0.1'}");
            post("order", "{'symbol':'BTC-EUR','side':'buy','orderType':'market','quantity':'0.05'}");

            Eventually.equal(List.of("70000 0.60000001 2"), () -> levels("BTC-EUR", "bids"));
            Eventually.equal(List.of("70001 0.20000000 1", "140000 1.00000000 1"), () -> levels("BTC-EUR", "asks"));
            assertThat(rows("account", "balances"))
                    .extracting(balance -> balance.getString("asset") + " " + balance.getString("available"))
                    .containsExactly("EUR 89499.95", "BTC 0.05000000");
        }
    }

    private List<String> levels(String symbol, String side) {
        return rows("marketdata/orderBook/L2?depth=50&symbol=" + symbol, side).stream()
                .map(level ->
                        level.getValue("price") + " " + level.getValue("quantity") + " " + level.getValue("orders"))
                .toList();
    }

    private List<JsonObject> rows(String path, String name) {
        return get(path).getJsonArray(name, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private JsonObject get(String path) {
        return send(HttpRequest.newBuilder(URI.create(address + "v1/" + path)));
    }

    private JsonObject post(String path, String body) {
        return send(HttpRequest.newBuilder(URI.create(address + "v1/" + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    private JsonObject send(HttpRequest.Builder request) {
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try {
            return new JsonObject(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
