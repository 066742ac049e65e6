package dev.bourse.adapter.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.bar.Period;
import dev.bourse.market.bar.Split;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.platform.bus.TradeCandleRequest;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TradeCandlesTest {
    private static final long NOON = Instant.parse("2026-12-22T12:00:00Z").toEpochMilli() * 1_000;
    private static final long SECOND = 1_000_000;
    private static final long HOUR = 3_600 * SECOND;
    private static final long LAST_WEEK = NOON - 7 * 24 * HOUR;
    private static final long HUGE = 4_000_000_000_000L;
    private static final String SYMBOL = "O'NEIL/USD";

    @TempDir
    private static Path folder = Path.of("");

    @BeforeAll
    static void record() throws IOException, SQLException {
        HistoryFolder history = new HistoryFolder(folder);
        try (Journal journal = Journal.open(history, HistoryTable.TRADES)) {
            trade(journal, 1, LAST_WEEK, HUGE, HUGE);
            trade(journal, 2, NOON, 101, 1);
            trade(journal, 3, NOON, 105, 2);
            journal.roll();
            new ParquetFiles(history).convert(LocalDate.parse("2026-12-22"));
            trade(journal, 4, NOON + 90 * SECOND, 99, 3);
        }
    }

    private static void trade(Journal journal, long number, long time, long ticks, long lots) throws IOException {
        RowBuilder rows = new RowBuilder();
        rows.row(time)
                .put(number)
                .put(number)
                .put(SYMBOL)
                .put(ticks, 2)
                .put(lots, 0)
                .put("buy")
                .put(ticks)
                .put(lots)
                .end();
        journal.append(rows.lines(), String.valueOf(number));
    }

    private static List<Candle> find(Period period, long from, long to, int limit) throws IOException {
        return find(new TradeCandleRequest(SYMBOL, period, from, to, limit));
    }

    private static List<Candle> find(TradeCandleRequest request) throws IOException {
        return new TradeCandles(
                        new HistoryDatabase(new HistoryFolder(folder)),
                        new QueryLimits(Duration.ofMinutes(5), 256, 1, 1),
                        CalendarOptions.from(Settings.of(Map.of())).calendar())
                .find(request);
    }

    @Test
    void aCandleThatStartsInTheRangeHasAllItsTradesAndAnExactTurnover() throws IOException {
        assertThat(find(Period.HOUR, 0, NOON + 1, 10))
                .containsExactly(
                        new Candle(
                                LAST_WEEK,
                                Prices.of(HUGE),
                                HUGE,
                                BigInteger.valueOf(HUGE).pow(2),
                                1),
                        new Candle(NOON, new Prices(101, 105, 99, 99), 6, BigInteger.valueOf(608), 3));
    }

    @Test
    void tradesBeforeAFinerTickAreCountedInTheNewTicks() throws IOException {
        SortedMap<Long, Integer> factors = new TreeMap<>(Map.of(3L, 10, 4L, 2));

        assertThat(find(new TradeCandleRequest(SYMBOL, Period.HOUR, NOON, NOON + 1, 10, factors, List.of(), List.of())))
                .containsExactly(new Candle(NOON, new Prices(1_010, 1_010, 99, 99), 6, BigInteger.valueOf(1_727), 3));
    }

    @Test
    void aCandleHasTheLatestTermsOfItsTradesAndNoneThatWereCancelled(@TempDir Path other) throws IOException {
        HistoryFolder history = new HistoryFolder(other);
        try (Journal trades = Journal.open(history, HistoryTable.TRADES);
                Journal amendments = Journal.open(history, HistoryTable.AMENDMENTS)) {
            trade(trades, 1, NOON, 101, 1);
            trade(trades, 2, NOON, 150, 2);
            trade(trades, 3, NOON, 50, 3);
            RowBuilder rows = new RowBuilder();
            for (long[] row : new long[][] {{4, 2, 120, 2}, {5, 3, 0, 0}, {6, 2, 105, 1}}) {
                rows.row(NOON + 24 * HOUR)
                        .put(row[0])
                        .put(row[1])
                        .put(SYMBOL)
                        .put(row[2], 2)
                        .put(row[3], 0)
                        .put(row[2])
                        .put(row[3])
                        .end();
            }
            amendments.append(rows.lines(), "6");
        }

        assertThat(new TradeCandles(
                                new HistoryDatabase(history),
                                new QueryLimits(Duration.ofMinutes(5), 256, 1, 1),
                                CalendarOptions.from(Settings.of(Map.of())).calendar())
                        .find(new TradeCandleRequest(SYMBOL, Period.MINUTE, NOON, NOON + 1, 1)))
                .containsExactly(new Candle(NOON, new Prices(101, 105, 101, 105), 2, BigInteger.valueOf(206), 2));
    }

    @Test
    void tradesBeforeASplitAndUnderAFormerSymbolAreCountedInPresentShares() throws IOException {
        List<Split> splits = List.of(new Split(NOON + SECOND, 2, 1));

        assertThat(find(new TradeCandleRequest(
                        "NEW", Period.HOUR, NOON, NOON + 1, 10, new TreeMap<>(), List.of(SYMBOL), splits)))
                .containsExactly(new Candle(NOON, new Prices(50, 99, 50, 99), 9, BigInteger.valueOf(608), 3));
    }

    @Test
    void theLimitKeepsTheNewestCandles() throws IOException {
        assertThat(find(Period.SECOND, 0, NOON + HOUR, 2))
                .extracting(Candle::start)
                .containsExactly(NOON, NOON + 90 * SECOND);
    }

    @Test
    void aCandleThatStartsBeforeTheRangeIsLeftOut() throws IOException {
        assertThat(find(Period.HOUR, NOON + 1, NOON + HOUR, 10)).isEmpty();
    }
}
