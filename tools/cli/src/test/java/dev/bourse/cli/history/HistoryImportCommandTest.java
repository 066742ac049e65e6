package dev.bourse.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.BarStore;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports into a history whose database stays open, as that of a running Bourse does. */
final class HistoryImportCommandTest {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 256, 1, 1_000);
    private static final String TRADES = "time,symbol,price,size,side\n";
    private static final String BARS = "date,symbol,open,high,low,close,volume\n";
    private static final String MORNING = TRADES + """
        2025-03-04T15:00:01.000001Z,A,10,1,buy
        2025-03-04T15:00:02Z,A,12,2,sell
        2025-03-04T15:00:02Z,A,12,2,sell
        """;

    @TempDir
    private Path folder;

    private HistoryFolder history;
    private HistoryDatabase database;
    private String said = "";

    @BeforeEach
    void open() {
        history = new HistoryFolder(folder.resolve("history"));
        database = new HistoryDatabase(history);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void tradesBecomeTicksAndBarsAndASecondImportDoesNotDoubleThem() throws IOException {
        for (int run = 0; run < 2; run++) {
            assertThat(load(MORNING)).as(said).isZero();

            assertThat(query("SELECT time, price, aggressor FROM ticks ORDER BY sequence"))
                    .containsExactly(
                            "2025-03-04 15:00:01.000001,10,buy",
                            "2025-03-04 15:00:02,12,sell",
                            "2025-03-04 15:00:02,12,sell");
            assertThat(query("FROM bars"))
                    .containsExactly("2025-03-04,2025-03-04 15:00,A,10,12,10,12,5,3,1,4,58,00:01:00,");
        }
        assertThat(said).contains("imported  3 ticks and 1 bars", "replaced  4 stored rows");
    }

    @Test
    void theNextPartOfARecordingIsAddedAndACorrectedPartReplacesItsTime() throws IOException {
        String next = TRADES + "2025-03-04T15:00:02Z,A,13,10,buy\n2025-03-04T15:00:09Z,A,9,20,buy\n";
        load(MORNING);
        load(next);
        load(next.replace(",13,10,", ",14,10,"));

        assertThat(query("SELECT open, high, close, volume FROM bars")).containsExactly("10,14,9,35");
    }

    @Test
    void quotesJoinTheTradesOfAnotherImport() throws IOException {
        load(MORNING);
        load("time,symbol,bid,ask\n2025-03-04T15:00:00Z,A,9,10\n2025-03-04T15:00:01.5Z,A,12,13\n");

        assertThat(query("SELECT t.price, q.bid FROM ticks t ASOF JOIN quotes q"
                        + " ON t.symbol = q.symbol AND t.sequence > q.sequence ORDER BY ALL"))
                .containsExactly("10,9", "12,12", "12,12");
    }

    @Test
    void aBarIsOneRowAndNoTradesAndGivesWayToANewerBar() throws IOException {
        load(BARS + "2025-02-28,A,10,12,9,11,100\n2025-03-03,A,11,13,10,12,200\n2025-03-04,A,12,14,11,13,300\n");
        assertThat(query("FROM ticks")).isEmpty();

        load(MORNING);
        load(BARS + "2025-03-03,A,11,13,10,12.5,250\n2025-03-04,A,12,14,11,13,300\n");

        assertThat(said).contains("replaced  2 stored rows");
        assertThat(query("SELECT time, open, high, low, close, volume FROM bars ORDER BY time"))
                .containsExactly(
                        "2025-02-28 00:00,10,12,9,11,100",
                        "2025-03-03 00:00,11,13,10,12.5,250",
                        "2025-03-04 00:00,12,14,11,13,300",
                        "2025-03-04 15:00,10,12,10,12,5");
    }

    @Test
    void aRecordedMinuteStaysAndTheRetentionSparesWhatWasImported() throws IOException, SQLException {
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            RowBuilder rows = new RowBuilder();
            rows.row(Instant.parse("2025-03-04T15:00:30Z").toEpochMilli() * 1_000);
            rows.put("A").put(1).put(11).put(7).skip().skip().skip().skip().end();
            journal.append(rows.lines(), "1");

            load(MORNING + "2025-03-04T15:01:00Z,A,0.000000000123,4,buy\n");

            assertThat(said).contains("skipped   3 rows", "20 decimals");
            assertThat(query("SELECT close, volume FROM bars ORDER BY time"))
                    .containsExactly("11,7", "0.000000000123,4");
            journal.roll();
        }
        ParquetFiles files = new ParquetFiles(history);
        try (BarStore store = new BarStore(history, TradingCalendar.of("continuous"), folder.resolve("work"), 1)) {
            store.convert(files, 2, 0);
        }
        files.deleteBefore(LocalDate.parse("2026-01-01"));

        assertThat(query("SELECT price FROM ticks")).containsExactly("0.000000000123");
    }

    @Test
    void whatTheFeedSendsAfterItsImportCountsOnce() throws IOException {
        load(MORNING + "2025-03-04T15:01:00Z,A,12,4,buy\n");
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            RowBuilder rows = new RowBuilder();
            rows.row(Instant.parse("2025-03-04T15:00:30Z").toEpochMilli() * 1_000);
            rows.put("A").put(1).put(11).put(7).skip().skip().skip().skip().end();
            journal.append(rows.lines(), "1");

            assertThat(query("SELECT volume FROM bars ORDER BY time")).containsExactly("7", "4");
            assertThat(query("SELECT price FROM ticks ORDER BY time")).containsExactly("11", "12");
        }
    }

    @Test
    void aFileThatIsNotUnderstoodChangesNothingAndARejectedRowIsReported() throws IOException {
        assertThat(load("a,b\n1,2\n")).isOne();
        assertThat(query("FROM raw_ticks")).isEmpty();

        assertThat(load(MORNING + "never,A,1,1,buy\n")).isEqualTo(3);
        assertThat(history.imported().resolve("rejects.csv")).content().contains("never");
    }

    @Test
    void warnsOfSplitSizedJumpsThatNoSplitExplains() throws IOException {
        String raw = "date,symbol,close,split\n2025-03-03,A,700,1\n2025-03-04,A,101,%s\n";
        load(raw.formatted(1));
        assertThat(said).contains("warning   A jumps by a factor of 0.144 on 2025-03-04, and no split explains it");
        load(raw.formatted(7));
        assertThat(said).doesNotContain("warning");
        load(raw.formatted(1).replace("700", "100"));
        assertThat(said).contains("import it again with --adjusted");
    }

    @Test
    void sparseCorrectionsReplaceOnlyTheirOwnBars() throws IOException {
        assertThat(load(minutes(1, 1, 1))).as("a single bar has no length").isOne();
        load(minutes(1, 30, 1));
        load(minutes(1, 1, 100));
        load(minutes(7, 3, 100));
        load(BARS + "2025-02-03,A,1,1,1,1,5\n2025-02-10,A,1,1,1,1,5\n");
        assertThat(load(BARS + "2025-03-04T00:00:00Z,A,1,1,1,1,5\n"))
                .as("a day or its first minute")
                .isOne();
        assertThat(load(minutes(5, 6, 1_000))).isOne();

        assertThat(said).contains("seems to last 300 s", "--bar-length");
        assertThat(query("SELECT count(*), sum(volume) FROM bars WHERE day = '2025-03-04'"))
                .containsExactly("30,327");
        assertThat(query("SELECT day FROM daily_bars ORDER BY day")).containsExactly("2025-02-03", "2025-02-10");
    }

    private static String minutes(int step, int count, int volume) {
        return IntStream.range(0, count)
                .mapToObj(at -> Instant.parse("2025-03-04T15:00:00Z").plusSeconds(60L * step * at) + ",A,1,1,1,1,"
                        + volume + "\n")
                .collect(Collectors.joining("", BARS, ""));
    }

    @Test
    void skipsABarThatHasNotEnded() throws IOException {
        load(BARS + "2025-03-03,A,11,13,10,12,200\n2025-03-04,A,11,13,10,12,200\n2199-03-04,A,12,14,11,13,300\n");
        assertThat(said).contains("and 2 bars", "skipped   1 bars");
    }

    @Test
    void onlyOneImportRunsAtATime() throws IOException {
        try (FolderLock _ = FolderLock.acquire(Files.createDirectories(history.imported()))) {
            assertThat(load(MORNING)).isOne();
        }
        assertThat(said).contains(history.imported().toString());
    }

    private int load(String table) throws IOException {
        Path file = Files.writeString(folder.resolve("table.csv"), table);
        StringWriter text = new StringWriter();
        int code = CommandLines.of(new HistoryCommand())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute("import", file.toString(), "--folder", history.path().toString());
        said = text.toString();
        return code;
    }

    private List<String> query(String sql) throws IOException {
        StringBuilder csv = new StringBuilder();
        database.query(sql, LIMITS, new CsvRows(csv));
        return csv.toString().lines().skip(1).toList();
    }
}
