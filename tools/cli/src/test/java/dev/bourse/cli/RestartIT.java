package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.cluster.Eventually;
import dev.bourse.platform.process.FreePorts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops and starts the whole process of {@code ./bourse run} in one folder, and restores a moment of it. */
class RestartIT {
    private static final int STOCKS = 5;

    @TempDir
    private Path folder;

    private final int exchangePort = FreePorts.firstOf(NodePorts.OF_A_NODE);

    /** A running process, and the address of its page. */
    private record Running(Process process, String page) implements AutoCloseable {
        private static final HttpClient HTTP = HttpClient.newHttpClient();

        JsonObject get(String path) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(page + path))
                    .version(HttpClient.Version.HTTP_1_1)
                    .build();
            try {
                HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
                return response.statusCode() == 200 ? new JsonObject(response.body()) : new JsonObject();
            } catch (IOException closed) {
                assertThat(process.isAlive()).as("the process has ended").isTrue();
                return new JsonObject();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(interrupted);
            }
        }

        /** Waits until the analysis has every trade of the exchange, which does not trade any more. */
        void awaitAllTrades() {
            Eventually.equalSlowly(true, () -> symbols().size() >= STOCKS && hasAllTrades());
        }

        private boolean hasAllTrades() {
            for (String symbol : symbols()) {
                String exchange = volumes("/v1/marketdata/candles?resolution=86400&symbol=" + symbol);
                if (exchange.isEmpty()
                        || !exchange.equals(volumes("/v1/analysis/candles?symbol=" + symbol + "&resolution=86400"))) {
                    return false;
                }
            }
            return true;
        }

        private String volumes(String path) {
            return get(path).getJsonArray("candles", new JsonArray()).stream()
                    .map(candle -> ((JsonObject) candle).getString("volume"))
                    .collect(Collectors.joining(" "));
        }

        /** What the page shows of each stock: its candles, its signals, and its state. */
        Map<String, JsonObject> answers() {
            Map<String, JsonObject> answers = new TreeMap<>();
            for (String symbol : symbols()) {
                JsonObject state = get("/v1/analysis/states/" + symbol);
                // The index changes with the time.
                state.remove("index");
                JsonObject answer = new JsonObject().put("state", state);
                for (int resolution : List.of(60, 300, 3_600, 86_400)) {
                    answer.put(
                            "candles " + resolution,
                            get("/v1/analysis/candles?symbol=" + symbol + "&resolution=" + resolution)
                                    .getJsonArray("candles"));
                }
                answer.put("signals", signals(symbol));
                answers.put(symbol, answer);
            }
            return answers;
        }

        JsonArray signals(String symbol) {
            return get("/v1/analysis/signals?limit=1000&symbol=" + symbol).getJsonArray("signals", new JsonArray());
        }

        void awaitSignals() {
            Eventually.equalSlowly(
                    (long) STOCKS,
                    () -> symbols().stream()
                            .filter(symbol -> !signals(symbol).isEmpty())
                            .count());
        }

        List<JsonObject> trades(String symbol) {
            return get("/v1/marketdata/trades?symbol=" + symbol).getJsonArray("trades", new JsonArray()).stream()
                    .map(JsonObject.class::cast)
                    .toList();
        }

        /** Waits for trades that are older than the newest one. */
        List<JsonObject> awaitPastTrades(String symbol) {
            Eventually.equal(false, () -> pastTrades(symbol).isEmpty());
            return pastTrades(symbol);
        }

        private List<JsonObject> pastTrades(String symbol) {
            List<JsonObject> all = trades(symbol);
            return all.stream()
                    .filter(trade -> trade.getLong("time") < all.getLast().getLong("time"))
                    .toList();
        }

        /** The stocks. The index changes with the time. */
        private List<String> symbols() {
            return get("/v1/analysis/instruments").getJsonArray("instruments", new JsonArray()).stream()
                    .map(row -> ((JsonObject) row).getString("symbol"))
                    .filter(symbol -> !symbol.startsWith("^"))
                    .toList();
        }

        void stop() throws InterruptedException {
            process.toHandle().destroy();
            process.waitFor();
        }

        void kill() throws InterruptedException {
            process.destroyForcibly().waitFor();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    @Test
    void chartsSignalsAndStatesAreTheSameAfterAStopAndAfterACrashAndThePastCanBeRestored() throws Exception {
        Map<String, JsonObject> first;
        String stock;
        List<JsonObject> past;
        try (Running trading = start(1_000)) {
            trading.awaitSignals();
            first = trading.answers();
            stock = first.keySet().iterator().next();
            past = trading.awaitPastTrades(stock);
            trading.stop();
        }
        Map<String, JsonObject> stopped;
        try (Running quiet = start(0)) {
            quiet.awaitAllTrades();
            // The candles come from the state group, and say nothing about classification.
            quiet.awaitSignals();
            stopped = quiet.answers();
            quiet.kill();
        }
        for (String symbol : first.keySet()) {
            assertThat(Objects.requireNonNull(stopped.get(symbol)).getJsonArray("signals"))
                    .as("signals of %s before and after the stop", symbol)
                    .containsAll(Objects.requireNonNull(first.get(symbol)).getJsonArray("signals"));
        }
        Path archive = folder.resolve("backup");
        try (Running restarted = start(0, "--exchange.archive=" + archive, "--exchange.archive-interval=2s")) {
            restarted.awaitAllTrades();
            Eventually.equalSlowly(stopped, restarted::answers);
            // The index is archived last.
            Eventually.equal(true, () -> Files.exists(archive.resolve("index")));
            restarted.stop();
        }
        assertRestored(archive, stock, past);
    }

    private void assertRestored(Path archive, String stock, List<JsonObject> past)
            throws IOException, InterruptedException {
        StandaloneProcess started =
                StandaloneProcess.inspect(folder, archive, past.getLast().getLong("time"));
        try (Running restored = new Running(started.process(), started.page())) {
            long last = past.getLast().getLong("sequence");
            Eventually.equalSlowly(
                    true, () -> restored.trades(stock).stream().anyMatch(trade -> trade.getLong("sequence") >= last));
            assertThat(restored.trades(stock)).endsWith(past.toArray(JsonObject[]::new));
            StandaloneProcess.kill(restored.process());
        }
    }

    private Running start(int rate, String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "--participants.stocks=" + STOCKS,
                "--participants.rate=" + rate,
                "--participants.seed=1",
                "--marketdata.max-requests=1000000"));
        settings.addAll(List.of(more));
        StandaloneProcess started = StandaloneProcess.start(folder, exchangePort, settings.toArray(String[]::new));
        return new Running(started.process(), started.page());
    }
}
