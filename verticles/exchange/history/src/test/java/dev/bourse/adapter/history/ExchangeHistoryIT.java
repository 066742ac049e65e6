package dev.bourse.adapter.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.adapter.history.record.OutputPosition;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.follow.RestorableExchange;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OutputListener;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.simulation.RandomOptions;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.files.library.DuckDb;
import dev.bourse.history.HistoryGroup;
import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Candle;
import dev.bourse.platform.bus.CandleJson;
import dev.bourse.platform.bus.TradeCandleRequest;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.TestSessions;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The history of an exchange")
class ExchangeHistoryIT {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 256, 1, 100_000);

    @TempDir
    private Path folder;

    private final List<byte[]> outputs = new ArrayList<>();
    private final List<String> trades = new ArrayList<>();
    private volatile int available;
    private @Nullable TestNode started;
    private HistoryDatabase database;
    private final TestSessions sessions = TestSessions.standingStill();

    /** The outputs that the test has made available. */
    private final class Recorded implements FollowedOutputs {
        private long next;

        Recorded(long from) {
            next = from;
        }

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            int read = 0;
            while (read < 100 && next <= available) {
                byte[] output = outputs.get((int) next - 1);
                consumer.onOutput(next++, new UnsafeBuffer(output), 0, output.length);
                read++;
            }
            return read;
        }

        @Override
        public long time() {
            return Clock.SYSTEM.millis() * 1_000;
        }

        @Override
        public String state() {
            return "reading a recorded session";
        }

        @Override
        public void close() {}
    }

    /** Notes each match once, by its resting order, or by the seller in an auction. */
    private final class Matches implements OutputListener {
        private long number;

        @Override
        public long number() {
            return number;
        }

        @Override
        public void onHeader(long of, long timeMicros) {
            number = of;
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            boolean auctioned = event.liquidity() == Liquidity.AUCTION && event.side() == Side.SELL;
            if (event.liquidity() == Liquidity.MAKER || auctioned) {
                trades.add(number + "," + event.matchId());
            }
        }
    }

    @BeforeEach
    void trade() {
        ExchangeCore core = new ExchangeCore(64);
        OutputDecoder matches = new OutputDecoder(new Matches());
        SimulatedSession session = new SimulatedSession(new SimulatedSession.Settings(5, 3, 40, 100, false));
        RandomOptions options = new RandomOptions(new UnsafeBuffer(session.buffer()));
        SplittableRandom random = new SplittableRandom(5);
        for (int left = 1_000; left > 0; left -= session.isSettingUp() ? 0 : 1) {
            int length = options.add(session.next(), random);
            core.apply(session.buffer(), 0, length, core.commandNumber() * 1_000, (buffer, offset, size) -> {
                session.onOutput(buffer, offset, size);
                matches.decode(buffer, offset);
                byte[] copy = new byte[size];
                buffer.getBytes(offset, copy);
                outputs.add(copy);
            });
        }
        started = TestNode.stored(folder.resolve("analysis"));
        database = new HistoryDatabase(new HistoryFolder(history()));
    }

    @AfterEach
    void end() {
        database.close();
        node().close();
    }

    private TestNode node() {
        return Objects.requireNonNull(started);
    }

    private HistoryGroup start() {
        return start(Recorded::new, 0);
    }

    private HistoryGroup start(FollowedOutputs.Source exchange, long acceptedGap) {
        return start(
                new HistoryGroup(
                        Optional.of(new ExchangeTradeSource(settings -> exchange)),
                        Optional.of(sessions.local(Optional::empty)),
                        Optional::empty),
                acceptedGap);
    }

    private HistoryGroup start(HistoryGroup group, long acceptedGap) {
        Settings settings = Settings.of(Map.of(
                "history.port",
                "0",
                "history.folder",
                history().toString(),
                "history.accept-gap",
                String.valueOf(acceptedGap),
                "history.flush",
                "1h",
                "history.query-timeout",
                "25s"));
        group.check(settings);
        assertThat(settings.faults()).isEmpty();
        group.deploy(sessions.withClock(node().node()), settings).mapEmpty().await();
        return group;
    }

    private Path history() {
        return folder.resolve("history");
    }

    private List<String> query(String sql) {
        StringBuilder csv = new StringBuilder();
        try {
            database.query(sql, LIMITS, new CsvRows(csv));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return csv.toString().lines().skip(1).toList();
    }

    @Test
    @DisplayName("has every trade once, although it was stopped in between")
    void noGapAndNoDouble() {
        available = outputs.size() / 2;
        HistoryGroup first = start();
        await().until(() -> first.firstNeededOutput() > 0);
        first.stop().await();
        available = outputs.size();

        HistoryGroup second = start();

        await().pollInterval(Polling.SLOW)
                .until(() -> query("SELECT number, match FROM trades ORDER BY number"), equalTo(trades));
        assertThat(trades).hasSizeGreaterThan(100);
        String symbol = query("SELECT min(symbol) FROM trades").getFirst();
        JsonObject firstHour = new TradeCandleRequest(symbol, Period.HOUR, 0, 1, 1).json();
        Candle hour = node().node()
                .vertx()
                .eventBus()
                .<JsonArray>request(TradeCandleRequest.ADDRESS, firstHour)
                .map(answer -> CandleJson.decode(answer.body().getJsonArray(0)))
                .await();
        assertThat(query("SELECT count(*), sum(quantity_lots) FROM trades WHERE symbol = '" + symbol + "'"))
                .containsExactly(hour.trades() + "," + hour.volume());
        second.stop().mapEmpty().await();
    }

    @Test
    @DisplayName("sets the trades of an abandoned branch aside, takes old ones from the archive, and notes a gap")
    void restoredExchange() throws IOException {
        RestorableExchange exchange = new RestorableExchange(1).trade(200).purge();
        long fork = exchange.trade(100).size();
        int lost = -exchange.trades().size() + exchange.trade(200).trades().size();
        HistoryGroup running = start(exchange, 0);
        awaitTrades(exchange.trades());

        awaitTrades(exchange.restore(fork).trade(400).trades());
        await().until(() -> running.firstNeededOutput() > exchange.trades().getLast() - 1);
        running.stop().await();
        assertThat(query("SELECT count(*) - count(DISTINCT number) FROM books")).containsExactly("0");
        try (Connection duck = DuckDb.open(64, 1);
                ResultSet aside = duck.createStatement()
                        .executeQuery("SELECT count(*) FROM '" + history() + "/abandoned/timeline-1-after-" + fork
                                + "/trades/*/*.parquet'")) {
            assertThat(aside.next() ? aside.getInt(1) : -1).isEqualTo(lost).isPositive();
        } catch (SQLException unreadable) {
            throw new IOException(unreadable);
        }

        HistoryGroup restarted = start(exchange.trade(100).purge().trade(100), 0);
        awaitTrades(exchange.trades());
        restarted.stop().await();

        long first = OutputPosition.parse(position(HistoryTable.TRADES)).number() + 1;
        long last = exchange.archive(false).trade(100).purge().size();
        HistoryGroup accepting = start(exchange.trade(100), first);
        awaitTrades(exchange.trades().stream()
                .filter(output -> output < first || output > last)
                .toList());
        accepting.stop().await();
        assertThat(history().resolve("gaps").resolve(first + "-" + last)).exists();
    }

    private String position(HistoryTable table) throws IOException {
        try (Journal journal = Journal.open(new HistoryFolder(history()), table)) {
            return journal.position();
        }
    }

    private void awaitTrades(List<Long> outputs) {
        await().until(
                        () -> query("SELECT number FROM trades ORDER BY number"),
                        equalTo(outputs.stream().map(String::valueOf).toList()));
    }

    @Test
    @DisplayName("stays readable in a signal service, which neither connects to the exchange nor holds back its purge")
    void withoutTrading() throws IOException {
        RestorableExchange exchange = new RestorableExchange(1).trade(200);
        HistoryGroup trading = start(exchange, 0);
        awaitTrades(exchange.trades());
        trading.stop().await();
        List<Long> recorded = List.copyOf(exchange.trades());
        String position = position(HistoryTable.TRADES);
        AtomicInteger connections = new AtomicInteger();
        HistoryGroup group = new HistoryGroup(
                Optional.of(new ExchangeTradeSource(settings -> {
                    connections.incrementAndGet();
                    return exchange;
                })),
                Optional.of(sessions.local(Optional::empty)),
                Optional::empty);
        Settings settings = Settings.of(Map.of(
                "trading.enabled",
                "false",
                "history.port",
                "0",
                "history.folder",
                history().toString()));

        group.checkData(settings);
        group.deploy(node().node(), settings).await();
        group.stop().await();

        assertThat(connections).hasValue(0);
        assertThat(group.firstNeededOutput()).isEqualTo(Long.MAX_VALUE);
        assertThat(position(HistoryTable.TRADES)).isEqualTo(position);
        awaitTrades(recorded);
    }

    @Test
    @DisplayName("is recorded by default if the adapter is installed")
    void installed() {
        Settings settings = Settings.of(Map.of("history.snapshot-interval", "10s"));

        new HistoryGroup().check(settings);

        assertThat(settings.faults()).isEmpty();
    }
}
