package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recording by the wall clock, in the groups of {@code ./bourse run}. */
class RecordedMarketIT {
    @Test
    void aRecordingIsListedInItsCurrencyAndAnOwnOrderJoinsItsQueue(@TempDir Path folder) throws IOException {
        Path orders = Files.writeString(folder.resolve("btceur.csv"), """
                id,timestamp,exchange_timestamp,price,volume,action,direction
                1,1777689383000,1777689383000,70000.0,0.50000001,created,bid
                2,1777689383000,1777689383000,70001.0,0.25,created,ask
                3,1777689385000,1777689385000,140000.0,1.0,created,ask
                """);
        Map<String, String> settings = Map.of(
                "participants.replay", orders.toString(), "data.file.symbol", "BTC-EUR", "participants.rate", "1000");
        try (LiveMarket market = LiveMarket.start(folder, settings)) {
            MarketApi api = market.api();

            await().until(() -> levels(api, "asks"), equalTo(List.of("70001 0.25000000 1", "140000 1.00000000 1")));
            MarketApi user = api.demoUser();
            user.post(
                    "order", "{'symbol':'BTC-EUR','side':'buy','orderType':'limit','price':'70000','quantity':'0.1'}");
            user.post("order", "{'symbol':'BTC-EUR','side':'buy','orderType':'market','quantity':'0.05'}");

            await().until(() -> levels(api, "bids"), equalTo(List.of("70000 0.60000001 2")));
            await().until(() -> levels(api, "asks"), equalTo(List.of("70001 0.20000000 1", "140000 1.00000000 1")));
            assertThat(user.rows("account", "balances"))
                    .extracting(balance -> balance.getString("asset") + " " + balance.getString("available"))
                    .containsExactly("EUR 89499.95", "BTC 0.05000000");
        }
    }

    private static List<String> levels(MarketApi api, String side) {
        return api.rows("marketdata/orderBook/L2?symbol=BTC-EUR", side).stream()
                .map(level ->
                        level.getValue("price") + " " + level.getValue("quantity") + " " + level.getValue("orders"))
                .toList();
    }
}
