package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.cluster.Eventually;
import dev.bourse.platform.process.FreePorts;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corporate actions in the process of {@code ./bourse run}, while the simulated traders trade. */
class SplitMarketIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String STOCK = "AERO01";

    private String page = "";
    private String token = "";

    @Test
    void tradersMarketDataAndTheAnalysisFollowEachKindOfAction(@TempDir Path folder) throws IOException {
        StandaloneProcess market = StandaloneProcess.start(
                folder,
                FreePorts.firstOf(NodePorts.OF_A_NODE),
                "--participants.stocks=1",
                "--participants.rate=1000",
                "--participants.seed=1",
                "--marketdata.max-requests=1000000");
        try {
            page = market.page();
            String password = Files.readString(folder.resolve(".bourse/gateway/operator-password"))
                    .strip();
            token = post("/v1/session", JsonObject.of("user", "operator", "password", password))
                    .getString("accessToken");
            double price = priceAfter(0, STOCK);

            long split = act(JsonObject.of("type", "split", "newShares", 4, "oldShares", 1));
            assertAllNear(price / 4, split, STOCK);

            act(JsonObject.of("type", "dividend", "amount", "0.02"));
            long renamed = act(JsonObject.of("type", "symbol-change", "newSymbol", "APEX"));
            assertAllNear(price / 4, renamed, "APEX");

            long reverse = act(JsonObject.of("type", "split", "newShares", 1, "oldShares", 3));
            assertAllNear(price * 3 / 4, reverse, "APEX");
            assertThat(get("/v1/analysis/states/" + STOCK).getString("symbol")).isEqualTo("APEX");
            assertThat(get("/v1/analysis/instruments").encode()).doesNotContain("\"" + STOCK + "\"");
        } finally {
            market.stop();
        }
    }

    /** A price in other shares would be off by a factor of at least 3. */
    private void assertAllNear(double price, long actionTime, String symbol) {
        assertThat(priceAfter(actionTime, symbol)).isBetween(price / 2, price * 2);
        // Market data follows the exchange on its own, and can be behind the analysis.
        String later = "/v1/marketdata/trades?symbol=" + symbol + "&startTime=" + (actionTime + 1);
        Eventually.equalSlowly(false, () -> rows(later, "trades").isEmpty());
        for (String service : List.of("marketdata", "analysis")) {
            List<JsonObject> candles =
                    rows("/v1/" + service + "/candles?resolution=60&limit=30&symbol=" + symbol, "candles");
            assertThat(candles).as(service).isNotEmpty().allSatisfy(candle -> {
                assertThat(Double.parseDouble(candle.getString("high"))).isLessThan(price * 2);
                assertThat(Double.parseDouble(candle.getString("low"))).isGreaterThan(price / 2);
            });
        }
    }

    /** Waits until the analysis has a trade from well after a time, and returns its price. */
    private double priceAfter(long micros, String symbol) {
        String state = "/v1/analysis/states/" + symbol;
        Eventually.equalSlowly(
                true, () -> rows(state, "ticks").stream().anyMatch(tick -> tick.getLong("time") > micros + 1_500_000));
        return Double.parseDouble(rows(state, "ticks").getFirst().getString("price"));
    }

    /** Returns the time at which the action has taken effect. */
    private long act(JsonObject terms) {
        JsonObject action =
                post("/v1/corporateActions", terms.put("symbol", STOCK).put("now", true));
        assertThat(action.getString("status")).as(action.encode()).isEqualTo("applied");
        return action.getLong("updateTime");
    }

    private List<JsonObject> rows(String path, String name) {
        return get(path).getJsonArray(name, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private JsonObject get(String path) {
        return send(HttpRequest.newBuilder(URI.create(page + path)));
    }

    private JsonObject post(String path, JsonObject body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(page + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()));
        return send(token.isEmpty() ? request : request.header("Authorization", "Bearer " + token));
    }

    private static JsonObject send(HttpRequest.Builder request) {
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
