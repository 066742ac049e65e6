package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.DataGroup;
import dev.bourse.data.tick.LiveTick;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.json.JsonArray;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Bourse's own feed, with a sandbox in the place of Alpaca. */
class AlpacaFeedIT {
    private final Sandbox sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                    .withScenario(SandboxScenario.parse("stocks", """
                            calendar: us-equities
                            start: 2025-03-07T14:31:00Z
                            rateLimits: false
                            instruments:
                              - {symbol: ACME, price: 50, activity: 0.1}
                              - {symbol: BOLT, price: 20, activity: 0.02}
                            """))
                    .withPaused(true)
                    .withSeed(1))
            .await();
    private final AlpacaCaller alice = AlpacaCaller.of(sandbox, 0);

    @AfterEach
    void stop() {
        sandbox.stop().await();
    }

    @Test
    void eachTradeCountsOnceThroughFaultsAndAmendments() {
        try (TestNode data = TestNode.cluster().with("cluster.partitions", "1").start("data")) {
            Node node = data.node();
            new DataGroup().deploy(node, settings()).await();
            await().until(() -> standing(node), equalTo(traded()));

            for (String script : List.of(
                    "[{'fault':'stream-close','on':'update'}]",
                    "[{'fault':'stream-close','on':'update'},{'fault':'refusal','on':'market-query'}]",
                    "[{'fault':'stream-silence','on':'update','duration':'200ms'}]")) {
                List<?> faults = new JsonArray(script.replace('\'', '"')).getList();
                sandbox.front().inject("alice", FaultScript.read(faults)).await();
                await().untilAsserted(() -> {
                    AlpacaDataIT.buy(sandbox, 1);
                    assertThat(sandbox.front().transcript("alice").await().fired())
                            .hasSameSizeAs(faults);
                });
                sandbox.market().step(Duration.ofSeconds(20)).await();
                await().until(() -> standing(node), equalTo(traded()));
            }

            String corrected = AlpacaDataIT.buy(sandbox, 30).getString("id");
            String cancelled = AlpacaDataIT.buy(sandbox, 7).getString("id");
            await().until(() -> standing(node), equalTo(traded()));
            AlpacaDataIT.operate(
                    sandbox, "/v1/trades/" + corrected + "/correction", "{'price':'49.01','reason':'typo'}");
            AlpacaDataIT.operate(sandbox, "/v1/trades/" + cancelled + "/cancellation", "{'reason':'erroneous'}");
            await().until(() -> standing(node), equalTo(traded()));
            assertThat(logged(node)).anyMatch(tick -> TickFlags.isQuote(tick.flags()));
        }
    }

    @Test
    void theDaySoFarComesAsBarsAndTradesWhoseVolumesAddUp() {
        sandbox.market().step(Duration.ofMinutes(20)).await();
        long minutes = objects(
                        alice.get("/v2/stocks/ACME/bars?timeframe=1Min").json().getJsonArray("bars"))
                .stream()
                .mapToLong(bar -> bar.getLong("v"))
                .sum();

        try (TestNode data = TestNode.cluster().with("cluster.partitions", "1").start("data")) {
            new DataGroup().deploy(data.node(), settings()).await();

            await().until(
                            () -> logged(data.node()).stream()
                                    .filter(tick -> TickFlags.isTrade(tick.flags()))
                                    .mapToLong(tick -> tick.record() == null
                                            ? tick.size()
                                            : tick.record().volume())
                                    .sum(),
                            equalTo(minutes));
            assertThat(logged(data.node())).anyMatch(LiveTick::isBar);
        }
    }

    private Settings settings() {
        return Settings.of(Map.of(
                "data.feed",
                "alpaca:ACME,BOLT",
                "data.alpaca.key",
                alice.key(),
                "data.alpaca.secret",
                alice.secret(),
                "data.alpaca.rest",
                sandbox.url(),
                "data.alpaca.socket",
                sandbox.url().replace("http", "ws") + "/v2/iex",
                "data.alpaca.pace",
                "1ms"));
    }

    /** Time, cents and shares of ACME's trades that stand, sorted. */
    private List<String> traded() {
        return objects(alice.get("/v2/stocks/ACME/trades?limit=10000").json().getJsonArray("trades")).stream()
                .filter(trade -> !trade.containsKey("u"))
                .map(trade -> Instant.parse(trade.getString("t")).toEpochMilli() + " "
                        + Math.round(100 * trade.getDouble("p")) + " " + trade.getLong("s"))
                .sorted()
                .toList();
    }

    private static List<String> standing(Node node) {
        List<String> trades = new ArrayList<>();
        for (LiveTick tick : logged(node)) {
            String trade = tick.time() + " " + tick.price() + " " + tick.size();
            if (TickFlags.isTrade(tick.flags())) {
                trades.add(trade);
            } else if (TickFlags.kind(tick.flags()) == TickFlags.CANCEL) {
                assertThat(trades.remove(trade))
                        .as("the cancelled trade " + trade)
                        .isTrue();
            }
        }
        return trades.stream().sorted().toList();
    }

    private static List<LiveTick> logged(Node node) {
        int acme = node.instruments().universe().bySymbol("ACME").orElseThrow().id();
        List<LiveTick> ticks = new ArrayList<>();
        List<LogEntry> entries = node.logs().ticks().read(0, 0).await().entries();
        while (!entries.isEmpty()) {
            for (LogEntry entry : entries) {
                TickBatch batch = (TickBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch()));
                IntStream.range(0, batch.size())
                        .filter(at -> batch.instrument(at) == acme)
                        .forEach(at -> ticks.add(
                                batch.payload(at) instanceof BarRecord bar
                                        ? new LiveTick(acme, bar)
                                        : new LiveTick(
                                                acme,
                                                batch.time(at),
                                                batch.price(at),
                                                batch.size(at),
                                                batch.flags(at))));
            }
            entries = node.logs()
                    .ticks()
                    .read(0, entries.getLast().sequence())
                    .await()
                    .entries();
        }
        return ticks;
    }
}
