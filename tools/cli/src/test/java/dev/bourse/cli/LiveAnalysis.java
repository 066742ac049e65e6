package dev.bourse.cli;

import static org.awaitility.Awaitility.await;

import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the analysis of a running market shows of some stocks. */
record LiveAnalysis(MarketApi api, List<String> symbols) {
    /** Waits until it has every trade of the exchange, which does not trade any more. */
    void awaitAllTrades() {
        for (String symbol : symbols) {
            await().pollInterval(Polling.SLOW).until(() -> {
                List<Long> traded = tradesOfDays("marketdata", symbol);
                return !traded.isEmpty() && traded.equals(tradesOfDays("analysis", symbol));
            });
        }
    }

    /** Waits until each stock has a signal. */
    void awaitSignals() {
        for (String symbol : symbols) {
            await().pollInterval(Polling.SLOW).until(() -> !signals(symbol).isEmpty());
        }
    }

    /** The state and the candles of each stock, by their paths. */
    Map<String, Object> statesAndCandles() {
        Map<String, Object> answers = new TreeMap<>();
        for (String symbol : symbols) {
            JsonObject state = api.get("analysis/states/" + symbol);
            // The index changes with the time.
            state.remove("index");
            answers.put("analysis/states/" + symbol, state);
            for (int resolution : List.of(60, 300, 3_600, 86_400)) {
                String path = "analysis/candles?symbol=" + symbol + "&resolution=" + resolution;
                answers.put(path, api.rows(path, "candles"));
            }
        }
        return answers;
    }

    List<JsonObject> signals() {
        return symbols.stream().flatMap(symbol -> signals(symbol).stream()).toList();
    }

    private List<JsonObject> signals(String symbol) {
        return api.rows("analysis/signals?limit=1000&symbol=" + symbol, "signals");
    }

    /** Volumes would differ, because the first day of the analysis has that of the invented past. */
    private List<Long> tradesOfDays(String service, String symbol) {
        return api.rows(service + "/candles?resolution=86400&symbol=" + symbol, "candles").stream()
                .map(candle -> candle.getLong("trades"))
                .toList();
    }
}
