package dev.bourse.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.platform.process.DocumentExamples;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples of {@code docs/guides/history.md}, over one row of each table. */
class HistoryDocumentIT {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 256, 1, 1_000);

    @TempDir
    static Path folder;

    @BeforeAll
    static void recordOneRowOfEachTable() throws IOException, SQLException {
        HistoryFolder history = new HistoryFolder(folder.resolve("data/history"));
        Instant now = Instant.now();
        long time = now.toEpochMilli() * 1_000;
        RowBuilder rows = new RowBuilder();
        for (String kind : List.of("bid", "")) {
            rows.row(time).put("AERO01").put(rows.rows() + 1).put(2_250, 2).put(10, 0);
            rows.skip().put(kind).skip().skip().end();
        }
        record(history, HistoryTable.TICKS, rows);
        rows.row(time)
                .put("AERO01")
                .put(1)
                .put("range")
                .put("1")
                .put("HIGH")
                .put(10_000, 4)
                .put("last=1")
                .end();
        record(history, HistoryTable.SIGNALS, rows);
        rows.row(time)
                .put(7)
                .put("AERO01")
                .put("22.4")
                .put("5")
                .put("22.5")
                .put("9")
                .end();
        record(history, HistoryTable.BOOKS, rows);
        rows.row(time)
                .put(8)
                .put(1)
                .put("AERO01")
                .put("22.5")
                .put("9")
                .put("buy")
                .put(225)
                .put(9)
                .end();
        record(history, HistoryTable.TRADES, rows);
        new ParquetFiles(history).convert(LocalDate.ofInstant(now, ZoneOffset.UTC));
    }

    private static void record(HistoryFolder history, HistoryTable table, RowBuilder rows) throws IOException {
        try (Journal journal = Journal.open(history, table)) {
            journal.append(rows.lines(), "1");
            journal.roll();
        }
        rows.clear();
    }

    static List<String> queries() throws IOException {
        return DocumentExamples.of("guides/history.md", "sql");
    }

    @ParameterizedTest
    @MethodSource("queries")
    void aQueryOfTheDocumentFindsTheRow(String sql) throws IOException {
        StringBuilder csv = new StringBuilder();
        new HistoryDatabase(new HistoryFolder(folder.resolve("data/history")))
                .query(sql.replace("'data/history", "'" + folder + "/data/history"), LIMITS, new CsvRows(csv));

        assertThat(csv.toString().lines()).as(csv.toString()).hasSize(2);
    }

    @Test
    void theExampleForPandasPrintsTheVolumeOfTheTrade() throws IOException, InterruptedException {
        String output = DocumentExamples.runWithPandas(
                DocumentExamples.of("guides/history.md", "python").getFirst(), folder);

        assertThat(output).contains("AERO01").contains("9.0");
    }
}
