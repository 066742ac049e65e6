package dev.bourse.history.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.bar.Period;
import dev.bourse.platform.bus.TradeCandle;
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

    private static List<TradeCandle> find(Period period, long from, long to, int limit) throws IOException {
        return new TradeCandles(
                        new HistoryDatabase(new HistoryFolder(folder)),
                        new QueryLimits(Duration.ofMinutes(5), 256, 1, 1),
                        CalendarOptions.from(Settings.of(Map.of())).calendar())
                .find(new TradeCandleRequest(SYMBOL, period, from, to, limit));
    }

    @Test
    void aCandleThatStartsInTheRangeHasAllItsTradesAndAnExactTurnover() throws IOException {
        assertThat(find(Period.HOUR, 0, NOON + 1, 10))
                .containsExactly(
                        new TradeCandle(
                                LAST_WEEK,
                                HUGE,
                                HUGE,
                                HUGE,
                                HUGE,
                                HUGE,
                                BigInteger.valueOf(HUGE).pow(2),
                                1),
                        new TradeCandle(NOON, 101, 105, 99, 99, 6, BigInteger.valueOf(608), 3));
    }

    @Test
    void theLimitKeepsTheNewestCandles() throws IOException {
        assertThat(find(Period.SECOND, 0, NOON + HOUR, 2))
                .extracting(TradeCandle::start)
                .containsExactly(NOON, NOON + 90 * SECOND);
    }

    @Test
    void aCandleThatStartsBeforeTheRangeIsLeftOut() throws IOException {
        assertThat(find(Period.HOUR, NOON + 1, NOON + HOUR, 10)).isEmpty();
    }
}
