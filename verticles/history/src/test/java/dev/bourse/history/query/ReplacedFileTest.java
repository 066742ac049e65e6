package dev.bourse.history.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.HistoryImport;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore, a cancelled trade and an import replace a file under its name, after a query may have read its index. */
class ReplacedFileTest {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 256, 1, 1_000);
    private static final long TIME = 1_766_400_000_000_000L;

    @TempDir
    private Path folder;

    @Test
    void aQueryIsRepeatedIfARecordedFileIsReplaced() throws Exception {
        HistoryFolder history = new HistoryFolder(folder);
        RowBuilder rows = new RowBuilder();
        for (int i = 1; i <= 300; i++) {
            rows.row(TIME + i)
                    .put(i)
                    .put(i)
                    .put("A")
                    .put(i, 0)
                    .put("1")
                    .put("buy")
                    .put(i)
                    .put(1)
                    .end();
        }
        try (Journal journal = Journal.open(history, HistoryTable.TRADES)) {
            journal.append(rows.lines(), "1");
            journal.roll();
        }
        new ParquetFiles(history).convert(LocalDate.parse("2025-12-22"));

        assertThat(sumWhileReplaced("trades", history.table("trades"))).isEqualTo("55");
    }

    @Test
    void aQueryIsRepeatedIfAnImportedFileIsReplaced() throws Exception {
        HistoryFolder history = new HistoryFolder(folder);
        try (HistoryImport target = new HistoryImport(history, TradingCalendar.of(TradingCalendar.CONTINUOUS), 0)) {
            for (int i = 1; i <= 300; i++) {
                target.add(new Instrument(0, "A", 0, 0, 1, 1, 0), TIME + i * 1_000L, i, 1, TickFlags.BUY);
            }
            target.finish();
        }

        assertThat(sumWhileReplaced("ticks", history.imported().resolve("ticks")))
                .isEqualTo("55");
    }

    /** The query itself replaces the only file by one with ten rows, so that this happens between plan and scan. */
    private String sumWhileReplaced(String table, Path files) throws IOException {
        Path file;
        try (Stream<Path> found = Files.walk(files)) {
            file = found.filter(Files::isRegularFile).findFirst().orElseThrow();
        }
        Path before = Files.copy(file, folder.resolve("before.parquet"));
        String sql = """
            CREATE TABLE total AS
            WITH replaced AS (COPY (FROM '%s' WHERE price <= 10) TO '%s' (FORMAT parquet))
            SELECT sum(price) FROM %s;
            FROM total
            """.formatted(before, file, table);
        StringBuilder csv = new StringBuilder();
        try (HistoryDatabase database = new HistoryDatabase(new HistoryFolder(folder), false)) {
            database.query(sql, LIMITS, new CsvRows(csv));
        }
        return csv.toString().lines().toList().getLast();
    }
}
