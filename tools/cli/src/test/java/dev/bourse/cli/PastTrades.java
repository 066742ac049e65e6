package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** All trades of a stock up to a moment. A later trade has shown that no other one belongs to that moment. */
record PastTrades(String symbol, List<JsonObject> trades) {
    static PastTrades of(MarketApi api, String symbol) {
        await().pollInterval(Polling.SLOW)
                .until(() -> !beforeTheNewest(api, symbol).isEmpty());
        return new PastTrades(symbol, beforeTheNewest(api, symbol));
    }

    /** Runs {@code ./bourse inspect} for the moment, which must show these trades and no later one. */
    void assertInspected(Path folder, Path archive) throws IOException {
        JsonObject last = trades.getLast();
        StandaloneProcess restored = StandaloneProcess.inspect(folder, archive, last.getLong("time"));
        try {
            MarketApi api = new MarketApi(restored.page());
            await().pollInterval(Polling.SLOW).until(() -> all(api, symbol).contains(last));
            assertThat(all(api, symbol)).endsWith(trades.toArray(JsonObject[]::new));
        } finally {
            StandaloneProcess.kill(restored.process());
        }
    }

    private static List<JsonObject> beforeTheNewest(MarketApi api, String symbol) {
        List<JsonObject> all = all(api, symbol);
        return all.stream()
                .filter(trade -> trade.getLong("time") < all.getLast().getLong("time"))
                .toList();
    }

    private static List<JsonObject> all(MarketApi api, String symbol) {
        return api.rows("marketdata/trades?symbol=" + symbol, "trades");
    }
}
