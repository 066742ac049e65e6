package dev.bourse.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryException;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.RecordedScores;
import dev.bourse.history.record.BatchRows;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.BarReader;
import dev.bourse.history.storage.BarStore;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.Segments;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.score.HorizonScore;
import dev.bourse.platform.bus.BarRequest;
import dev.bourse.platform.http.FormulaFilter;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows on their way from a text file to the merged file of a day, with the same answers at each step. */
class HistoryQueryTest {
    private static final Instant NOON = Instant.parse("2026-12-22T12:00:00Z");
    private static final LocalDate TODAY = LocalDate.parse("2026-12-22");
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 256, 1, 1_000);

    @TempDir
    Path folder;

    private HistoryFolder history;
    private ParquetFiles files;
    private HistoryDatabase database;
    private final TickBatchBuilder batch = new TickBatchBuilder(100);
    private long numbered;

    @BeforeEach
    void open() {
        history = new HistoryFolder(folder);
        files = new ParquetFiles(history);
        database = new HistoryDatabase(history);
    }

    @AfterEach
    void close() {
        database.close();
    }

    private static RowBuilder tick(RowBuilder rows, String symbol, long sequence, long seconds, long cents) {
        rows.row(NOON.plusSeconds(seconds).toEpochMilli() * 1_000)
                .put(symbol)
                .put(sequence)
                .put(cents, 2)
                .put(10, 0)
                .put(sequence % 2 == 0 ? "buy" : "sell")
                .skip()
                .skip()
                .skip()
                .end();
        return rows;
    }

    private void add(long seconds, long cents, long size, int flags) {
        batch.add(0, ++numbered, NOON.plusSeconds(seconds).toEpochMilli(), cents, size, flags, 0);
    }

    /** Records the added ticks as one segment, and converts it. */
    private void convertAdded() throws IOException, SQLException {
        RowBuilder rows = new RowBuilder();
        BatchRows batches = new BatchRows(rows);
        TickBatch ticks = batch.build(new BatchHeader(0, 1, 1, 0, 0, 0));
        batches.unknown(ticks, Universe.of(List.of(new Instrument(0, "M&M 'B'", 2, 0, 1, 1, 0))));
        batches.add(ticks, BatchRows.Filter.ALL);
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            journal.append(rows.lines(), "1");
            journal.roll();
        }
        convert(TODAY);
    }

    private BarStore store(TradingCalendar calendar) {
        return new BarStore(history, calendar, folder.resolve("work"), 1);
    }

    private int convert(LocalDate today) throws IOException, SQLException {
        long open = history.journalNames("ticks").stream()
                .mapToLong(name -> Segments.of(name).orElseThrow().first())
                .max()
                .orElse(0);
        try (BarStore store = store(TradingCalendar.of(TradingCalendar.CONTINUOUS))) {
            int converted = store.convert(files, open, 0) + files.convert(today);
            store.merge(files, today.isAfter(TODAY) ? Long.MAX_VALUE : 0);
            return converted;
        }
    }

    private String query(String sql) throws IOException {
        StringBuilder csv = new StringBuilder();
        database.query(sql, LIMITS, new CsvRows(csv));
        return csv.toString();
    }

    @Test
    void noFunctionReadsHiddenInputsFromTheFiles() throws IOException, SQLException {
        RowBuilder rows = new RowBuilder();
        for (String version : List.of("1", "2")) {
            rows.row(NOON.toEpochMilli() * 1_000)
                    .put("A")
                    .put(1)
                    .put("trend")
                    .put(version)
                    .put("UP")
                    .put(1, 4)
                    .put("canary_last=7 last=1.5 #neutral #reason=YQ==")
                    .end();
        }
        try (Journal journal = Journal.open(history, HistoryTable.SIGNALS)) {
            journal.append(rows.lines(), "1");
            journal.roll();
            convert(TODAY);
            journal.append(rows.lines(), "2");
        }
        Files.createDirectories(history.table("ticks"));
        FormulaFilter formulas = FormulaFilter.of(JsonObject.of("trend", "2"));
        StringBuilder csv = new StringBuilder();

        database.query(
                "SELECT version, inputs, count(*) AS n FROM (FROM signals UNION ALL FROM signals_2026_12"
                        + " UNION ALL FROM signals_2026_12_21) GROUP BY ALL ORDER BY 1",
                LIMITS,
                formulas,
                new CsvRows(csv));

        assertThat(csv.toString().lines())
                .containsExactly(
                        "version,inputs,n",
                        "1,last=1.5 #neutral,4",
                        "2,canary_last=7 last=1.5 #neutral #reason=YQ==,4");
        assertThat(query("SELECT count(*) AS n FROM signals_2026_12_22")).isEqualTo("n\n4\n");
        assertSignalFilesAreDenied(formulas);
    }

    private void assertSignalFilesAreDenied(FormulaFilter formulas) {
        HistoryFiles recorded = history.files("signals");
        for (String file :
                List.of(recorded.parts().getFirst(), recorded.journals().getFirst())) {
            String relative = folder.relativize(Path.of(file)).toString();
            for (String path : List.of(
                    file,
                    "file://" + file,
                    "/proc/self/root" + file,
                    folder + "/ticks/../" + relative,
                    folder + "/ticks/.[.]/" + relative,
                    folder + "/ticks/**/../" + relative,
                    folder + "/**")) {
                for (String function :
                        List.of("read_blob", file.endsWith(".parquet") ? "parquet_metadata" : "read_csv")) {
                    String attack = "SELECT f.* FROM signals, " + function + "('" + path + "') f";
                    StringBuilder result = new StringBuilder();

                    Throwable denied =
                            catchThrowable(() -> database.query(attack, LIMITS, formulas, new CsvRows(result)));
                    assertThat(result.toString().lines().skip(1)).as(attack).isEmpty();
                    assertThat(String.valueOf(denied))
                            .as(attack)
                            .containsPattern("^null$|Permission Error|No files found");
                }
            }
        }
    }

    @Test
    void barsAreTheSameInTextFilesInPartsAndInTheFileOfADay() throws IOException, SQLException {
        String bars = "SELECT time, symbol, open, high, low, close, volume, trades FROM bars ORDER BY symbol, time";
        String expected = """
            time,symbol,open,high,low,close,volume,trades
            2026-12-22 12:00,A,1.01,1.05,0.99,1.02,50,5
            2026-12-22 12:01,A,1.03,1.03,1.03,1.03,10,1
            2026-12-22 12:00,B,7,7,7,7,10,1
            """;
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            RowBuilder first = new RowBuilder();
            tick(first, "A", 1, 0, 101);
            tick(first, "A", 2, 1, 105);
            tick(first, "B", 1, 2, 700);
            tick(first, "A", 3, 60, 103);
            journal.append(first.lines(), "1");
            journal.roll();
            RowBuilder second = new RowBuilder();
            // Late ticks of the first minute. The last two have the same time.
            tick(second, "A", 4, 30, 99);
            tick(second, "A", 5, 59, 100);
            tick(second, "A", 6, 59, 102);
            journal.append(second.lines(), "2");
            journal.roll();
            assertEquals(expected, query(bars));

            assertEquals(2, convert(TODAY));
            assertEquals(2, history.segments(BarSql.INTRADAY, "2026-12-22").size());
            assertEquals(expected, query(bars));

            assertEquals(0, convert(TODAY.plusDays(1)));
            assertEquals(1, history.segments(BarSql.INTRADAY, "2026-12-22").size());
            assertEquals(1, history.segments("ticks", "2026-12-22").size());
            assertEquals(expected, query(bars));
            assertEquals("n\n7\n", query("SELECT count(*) AS n FROM ticks WHERE day = '2026-12-22'"));
        }
    }

    @Test
    void barsFollowConditionsAndLaterCancelsAndFinerPrices() throws IOException, SQLException {
        add(0, 90, 1, TickFlags.NO_LAST);
        add(1, 100, 2, TickFlags.TRADE);
        add(1, 100, 2, TickFlags.TRADE);
        add(2, 999, 4, TickFlags.TRADE);
        add(3, 500, 8, TickFlags.VOLUME_ONLY);
        add(60, 101, 1, TickFlags.TRADE);
        convertAdded();
        add(1, 100, 2, TickFlags.CANCEL);
        add(2, 999, 4, TickFlags.CANCEL);
        add(60, 101, 1, TickFlags.CANCEL);
        add(4, -259_156_993_297_133L, 16, TickFlags.extraDecimals(18, 0));
        convertAdded();
        String bars = "SELECT open, high, close, volume, trades FROM bars";
        String expected = "open,high,close,volume,trades\n1,1,-0.000002591569932971,27,4\n";

        assertEquals(expected, query(bars));

        convert(TODAY.plusDays(1));
        assertEquals(expected, query(bars));
        assertEquals("price\n0.9\n1\n5\n-0.00000259156993297133\n", query("SELECT price FROM ticks ORDER BY time"));
    }

    @Test
    void aFeedBarIsOneRowOfTheBarsAtItsStartAndNoTrade() throws IOException, SQLException {
        for (long minutes : List.of(1L, 5L)) {
            long last = minutes == 1 ? 59 : 599;
            add(last, 100, BarPrice.sizeOfOpen(minutes * 60_000), BarPrice.OPEN.flags());
            add(last, 90, 0, BarPrice.LOW.flags());
            add(last, 120, 0, BarPrice.HIGH.flags());
            add(last, 110, 7, BarPrice.CLOSE.flags());
        }
        convertAdded();

        assertEquals("""
            time,open,high,low,close,volume,trades
            2026-12-22 12:00,1,1.2,0.9,1.1,7,0
            2026-12-22 12:05,1,1.2,0.9,1.1,7,0
            """, query("SELECT time, open, high, low, close, volume, trades FROM bars ORDER BY time"));
        assertEquals("price\n", query("SELECT price FROM ticks"));
    }

    @Test
    void quotesAndSplitsAreTablesOfTheirOwn() throws IOException, SQLException {
        add(0, 100, 1, TickFlags.BID | TickFlags.ASK_FOLLOWS);
        add(0, 103, 1, TickFlags.ASK);
        add(1, 103, 1, TickFlags.BUY);
        add(2, 0, 0, TickFlags.ASK | TickFlags.EMPTY);
        add(3, 100, 1, TickFlags.SELL);
        add(4, 3, 2, TickFlags.SPLIT);
        convertAdded();

        assertEquals(
                "price,bid,ask,mid\n1.03,1,1.03,1.015\n1,1,,\n",
                query("SELECT price, bid, ask, mid FROM ticks ASOF JOIN quotes USING (symbol, time) ORDER BY time"));
        assertEquals("new_shares,old_shares\n3,2\n", query("SELECT new_shares, old_shares FROM splits"));
    }

    @Test
    void theCandleOfAMinuteWithSplitsIsInTheNewestShares() throws IOException, SQLException {
        add(1, 1200, 1, TickFlags.BUY);
        add(61, 1260, 1, TickFlags.BUY);
        add(61, 2, 1, TickFlags.SPLIT);
        add(61, 660, 1, TickFlags.BUY);
        add(63, 3, 1, TickFlags.SPLIT);
        add(64, 190, 1, TickFlags.BUY);
        add(65, 999, 1, TickFlags.BUY);
        add(65, 999, 1, TickFlags.CANCEL);
        add(121, 195, 1, TickFlags.BUY);
        convertAdded();

        assertEquals(
                List.of(
                        "2.000000 2.000000 2.000000 6",
                        "2.100000 2.200000 1.900000 10",
                        "1.950000 1.950000 1.950000 1"),
                openHighCloseAndVolume());
    }

    @Test
    void aCandleOfMidsFollowsASplitInItsMinute() throws IOException, SQLException {
        add(0, 200, 1, TickFlags.BID | TickFlags.ASK_FOLLOWS);
        add(0, 204, 1, TickFlags.ASK);
        add(1, 2, 1, TickFlags.SPLIT);
        add(2, 101, 1, TickFlags.BID | TickFlags.ASK_FOLLOWS);
        add(2, 103, 1, TickFlags.ASK);
        convertAdded();

        assertEquals(List.of("1.010000 1.020000 1.020000 0"), openHighCloseAndVolume());
    }

    @Test
    void aDailyCandleHasTheClosingPrintAndAVendorsDailyBarButNoExtendedHours() throws IOException, SQLException {
        add(-36 * 3_600, 50, 100, BarPrice.CLOSE.flags() | TickFlags.DAILY_BAR);
        add(0, 900, 1, TickFlags.TRADE);
        add(3 * 3_600, 100, 2, TickFlags.TRADE);
        add(9 * 3_600 + 1, 101, 4, TickFlags.REGULAR_HOURS);
        add(9 * 3_600 + 2, 900, 8, TickFlags.TRADE);
        convertAdded();

        assertEquals(
                List.of("0.500000 0.500000 0.500000 100", "1.000000 1.010000 1.010000 6"),
                openHighCloseAndVolume(TradingCalendar.US_EQUITIES, BarSize.DAY));
        assertEquals(
                3,
                openHighCloseAndVolume(TradingCalendar.US_EQUITIES, BarSize.MINUTE)
                        .size());
    }

    @Test
    void aDailyCandleHasAnUnmarkedClosingAuctionAfterFiveSilentMinutes() throws IOException, SQLException {
        add(-15 * 3_600 - 300, 50, 1, TickFlags.TRADE);
        add(-15 * 3_600, 900, 2, TickFlags.TRADE);
        add(9 * 3_600 - 301, 100, 4, TickFlags.TRADE);
        add(9 * 3_600, 101, 8, TickFlags.TRADE);
        add(9 * 3_600 + 60, 900, 16, TickFlags.TRADE);
        convertAdded();

        String sameHours = "zone America/New_York\ndays monday-friday\nsession 09:30-16:00";
        assertEquals(
                List.of("0.500000 0.500000 0.500000 1", "1.000000 1.010000 1.010000 12"),
                openHighCloseAndVolume(TradingCalendar.parse("pausing", sameHours), BarSize.DAY));
        assertEquals(
                List.of("0.500000 0.500000 0.500000 1", "1.000000 1.000000 1.000000 4"),
                openHighCloseAndVolume(TradingCalendar.US_EQUITIES, BarSize.DAY));
    }

    private List<String> openHighCloseAndVolume() throws IOException, SQLException {
        return openHighCloseAndVolume(TradingCalendar.CONTINUOUS, BarSize.MINUTE);
    }

    private List<String> openHighCloseAndVolume(String calendar, BarSize size) throws IOException, SQLException {
        return openHighCloseAndVolume(TradingCalendar.of(calendar), size);
    }

    private List<String> openHighCloseAndVolume(TradingCalendar calendar, BarSize size)
            throws IOException, SQLException {
        try (BarStore store = store(calendar)) {
            return new BarReader(history, store, calendar)
                    .read(new BarRequest("M&M 'B'", size, BarRequest.NOW, 10, 6, 0)).stream()
                            .map(bar -> {
                                Bar.Prices prices = bar.prices().orElseThrow();
                                return prices.open() + " " + prices.high() + " " + prices.close() + " "
                                        + bar.totals().volume();
                            })
                            .toList();
        }
    }

    @Test
    void aConversionThatWasInterruptedIsRepeatedWithoutASecondRow() throws IOException, SQLException {
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            journal.append(tick(new RowBuilder(), "A", 1, 0, 101).lines(), "1");
            journal.roll();
            Path text = folder.resolve("journal/ticks/000000000001.tsv");
            byte[] rows = Files.readAllBytes(text);
            convert(TODAY);
            // As if the process had died before it deleted the text file.
            Files.write(text, rows);

            assertEquals("n\n1\n", query("SELECT count(*) AS n FROM ticks"));
            convert(TODAY);
            assertEquals("n\n1\n", query("SELECT count(*) AS n FROM ticks"));
        }
    }

    @Test
    void theDaysOfManyMonthsAreComplete() throws IOException, SQLException {
        int days = 150;
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            RowBuilder rows = new RowBuilder();
            // As in files that have one instrument after the other.
            for (String symbol : List.of("A", "B", "C")) {
                for (int day = 0; day < days; day++) {
                    tick(rows, symbol, day, -86_400L * day, 101);
                }
            }
            journal.append(rows.lines(), "1");
            journal.roll();
        }
        convert(TODAY);

        assertEquals("n,days\n450,150\n", query("SELECT count(*) AS n, count(DISTINCT day) AS days FROM ticks"));
        assertEquals("n\n450\n", query("SELECT count(*) AS n FROM bars"));
    }

    @Test
    void decimalsAreExact() throws IOException, SQLException {
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            RowBuilder rows = new RowBuilder();
            rows.row(NOON.truncatedTo(ChronoUnit.SECONDS).toEpochMilli() * 1_000)
                    .put("A")
                    .put(1)
                    .put(9_999_999_999_999L, 9)
                    .put(10_000_000_000_000L, 0)
                    .skip()
                    .skip()
                    .skip()
                    .skip()
                    .end();
            journal.append(rows.lines(), "1");
            journal.roll();
            convert(TODAY);
        }

        assertEquals("price,quantity\n9999.999999999,10000000000000\n", query("SELECT price, quantity FROM ticks"));
    }

    @Test
    void barsStayExactWhenALaterFileHasLargerPrices() throws IOException, SQLException {
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            RowBuilder rows = new RowBuilder();
            for (int instrument = 0; instrument < 10_000; instrument++) {
                tick(rows, "S" + instrument, 1, 0, 101);
            }
            journal.append(rows.lines(), "1");
            journal.roll();
            journal.append(
                    tick(new RowBuilder(), "S1", 2, 1, 123_456_789_012_345L).lines(), "2");
            journal.roll();
        }
        String range = "SELECT max(high) AS high, min(low) AS low FROM ";

        for (LocalDate today : List.of(TODAY, TODAY.plusDays(1))) {
            convert(today);
            assertEquals("high,low\n1234567890123.45,1.01\n", query(range + "bars"));

            assertEquals("n\n10000\n", query("SELECT count(*) AS n FROM bars"));
        }
    }

    @Test
    void retentionCountsFromTheLatestRecordedDayButNotFromTheFuture() throws IOException, SQLException {
        add(0, 100, 1, TickFlags.TRADE);
        convertAdded();

        assertEquals(TODAY, files.latestDay(TODAY.plusYears(13)));
        assertEquals(TODAY.minusDays(1), files.latestDay(TODAY.minusDays(1)));
    }

    @Test
    void scoresAreAdjustedForSplitsFollowLateTicksAndSurviveARestart() throws IOException, SQLException {
        try (Journal journal = Journal.open(history, HistoryTable.SIGNALS)) {
            RowBuilder rows = new RowBuilder();
            rows.row(NOON.toEpochMilli() * 1_000)
                    .put("M&M 'B'")
                    .put(1)
                    .put("trend")
                    .put("1")
                    .put("UP")
                    .put(0)
                    .skip()
                    .end();
            journal.append(rows.lines(), "1");
        }
        add(70, 10_000, 1, 0);
        add(125, 2, 1, TickFlags.SPLIT);
        add(130, 5_500, 1, 0);
        add(3 * 86_400, 5_500, 1, 0);
        convertAdded();
        try (RecordedScores running = new RecordedScores(history, TradingCalendar.of("continuous"), 256);
                RecordedScores restarted = new RecordedScores(history, TradingCalendar.of("continuous"), 256)) {
            assertEquals(new BigDecimal("0.10000000"), afterOneMinute(running).meanReturn());
            assertEquals("no-market", afterOneMinute(running).verdict());

            add(121, 12_000, 1, 0);
            convertAdded();

            assertEquals(new BigDecimal("0.20000000"), afterOneMinute(running).meanReturn());
            assertEquals(running.update(Universe.EMPTY), restarted.update(Universe.EMPTY));
        }
    }

    private static HorizonScore afterOneMinute(RecordedScores scores) throws IOException {
        return scores.update(Universe.EMPTY).getFirst().horizons().getFirst();
    }

    @Test
    void daysBeforeTheRetentionAreDeleted() throws IOException, SQLException {
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            journal.append(tick(new RowBuilder(), "A", 1, 0, 101).lines(), "1");
            journal.append(tick(new RowBuilder(), "A", 2, 86_400, 102).lines(), "2");
            journal.roll();
        }
        convert(TODAY);

        assertEquals(1, files.deleteBefore(TODAY.plusDays(1)));
        assertEquals("day\n2026-12-23\n", query("SELECT day FROM ticks"));
    }

    @Test
    void aQueryCanOnlyReadTheHistory() throws IOException {
        Files.createDirectories(folder);
        Path secret = Files.writeString(folder.resolveSibling(folder.getFileName() + "-secret"), "secret");
        try {
            assertRefused("SELECT * FROM read_text('" + secret + "')", "file system operations are disabled");
            assertRefused("SELECT * FROM read_text('" + folder + "/../" + secret.getFileName() + "')", "disabled");
        } finally {
            Files.delete(secret);
        }
        assertRefused("SELECT * FROM read_blob('" + folder + "/snapshots/*')", "disabled");
        assertRefused("COPY (SELECT 1) TO '" + folder + "/x.csv'", "only one SELECT");
        String copy = "WITH w AS (COPY (SELECT 1) TO '" + folder + "/ticks' (FORMAT parquet)) SELECT 1";
        assertRefused(copy, "it must be read-only");
        assertRefused("FROM Query('" + copy.replace("'", "''") + "')", "it must be read-only");
        assertRefused("SET enable_external_access = true", "only one SELECT");
        assertRefused("SELECT 1; DROP VIEW ticks", "only one SELECT");
        assertRefused("SELECT 1; SELECT 2", "only one SELECT is allowed, not 2");
        assertRefused("ATTACH '" + folder + "/x.db'", "only one SELECT");
        assertRefused("SELECT * FROM enable_logging(storage = 'file', storage_path = '" + folder + "/ticks')", "");
        assertRefused("SELECT prize FROM ticks", "prize");
        assertEquals(0, folder.toFile().list().length, "nothing was written");
    }

    @Test
    void aTableOfAnotherVersionIsNeitherReadNorContinued() throws IOException {
        Journal.open(history, HistoryTable.TRADES).close();
        Files.writeString(folder.resolve("journal/trades/columns"), "number BIGINT");

        String reason = "has columns (number BIGINT), but this version requires (number BIGINT, match";
        assertThatThrownBy(() -> query("FROM trades")).hasMessageContaining(reason);
        assertThatThrownBy(() -> Journal.open(history, HistoryTable.TRADES)).hasMessageContaining(reason);
    }

    private void assertRefused(String sql, String reason) {
        QueryException refused = assertThrows(QueryException.class, () -> query(sql));
        assertEquals(QueryException.Reason.INVALID, refused.reason());
        String message = String.valueOf(refused.getMessage());
        assertTrue(message.contains(reason), message);
    }

    @Test
    void anEndlessQueryIsCancelled() {
        QueryLimits second = new QueryLimits(Duration.ofSeconds(1), 256, 1, 1_000);
        QueryException refused = assertThrows(
                QueryException.class,
                () -> new HistoryDatabase(history)
                        .query(
                                "SELECT count(*) FROM range(10000000) a, range(10000000) b WHERE a.range * b.range % 7"
                                        + " = 3",
                                second, new CsvRows(new StringBuilder())));

        assertEquals(QueryException.Reason.TOO_EXPENSIVE, refused.reason());
        assertEquals("the query took longer than 1 s, select fewer days or symbols", refused.getMessage());
    }
}
