package dev.bourse.history.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.snapshot.DataVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Converts a history that release 0.4.0 wrote from invented data: daily bars imported without a calendar, imported
 * minutes and trades, and two fed days of trades, splits, and 1m, 5m and 1d bars. {@code served.csv} has that release's
 * {@code bars} and {@code splits}.
 */
class LegacyBarsTest {
    private static final Path FIXTURE = Path.of("src/test/resources/history-0.4.0");
    private static final TradingCalendar CALENDAR = TradingCalendar.of(TradingCalendar.US_EQUITIES);
    private static final List<String> UNITS = List.of(
            "imported/bars/2024-01.parquet",
            "imported/bars/2024-02.parquet",
            "imported/bars/2024-03.parquet",
            "imported/ticks/day=2024-03-01/ticks.parquet",
            "ticks/day=2024-03-04/000000000001-000000000002.parquet",
            "ticks/day=2024-03-05/000000000001-000000000002.parquet");

    private final HistoryFolder history;
    private final BarStore store;

    LegacyBarsTest(@TempDir Path folder) throws IOException {
        history = new HistoryFolder(folder.resolve("history"));
        store = new BarStore(history, CALENDAR, folder.resolve("work"), 1);
        try (Stream<Path> files = Files.walk(FIXTURE)) {
            for (Path file : files.toList()) {
                Files.copy(file, history.path().resolve(FIXTURE.relativize(file)));
            }
        }
    }

    @AfterEach
    void close() throws SQLException {
        DataVersion.setOfCluster(DataVersion.NEWEST);
        store.close();
    }

    @Test
    void aConversionResumesAfterFailingAtEachUnit() throws IOException, SQLException {
        for (String unit : UNITS) {
            Path file = Files.writeString(history.path().resolve(unit), "unreadable");
            assertThatThrownBy(this::convert).hasMessageContaining(unit);
            assertThat(LegacyBars.isUnconverted(history)).isTrue();
            Files.write(file, Files.readAllBytes(FIXTURE.resolve(unit)));
        }
        convert();

        assertSameRows();
        assertThat(history.table("bars")).doesNotExist();
        assertThat(history.imported().resolve("bars")).doesNotExist();
    }

    @Test
    void theOldFilesStayUntilTheSwitchAndCanBeConvertedTwice() throws IOException, SQLException {
        DataVersion.setOfCluster(4);
        convert();
        // As after a crash between a unit's commit and its progress note.
        Files.delete(store.notes().resolve("conversion"));
        convert();

        assertSameRows();
        assertThat(history.table("bars")).isNotEmptyDirectory();
        assertThat(UNITS)
                .allSatisfy(
                        unit -> assertThat(history.path().resolve(unit)).hasSameBinaryContentAs(FIXTURE.resolve(unit)));
    }

    private void convert() throws IOException, SQLException {
        try (store) {
            new LegacyBars(history, store, CALENDAR).convert();
        }
    }

    private void assertSameRows() throws IOException, SQLException {
        store.execute("CREATE TABLE bars AS " + history.barView("bars"));
        // Daily bars that were imported without a calendar move from midnight to the open.
        List<String> rows = store.texts("""
            SELECT concat_ws(',', symbol, epoch_ms(if(day < '2024-03-01', day, time)), open, high, low, close, volume,
                trades, turnover) FROM bars
            UNION ALL SELECT concat_ws(',', symbol, epoch_ms(time), new_shares, old_shares, 0, 0, 0, 0, 0) FROM (%s)
            """.formatted(history.barView("splits")));
        assertThat(rows)
                .map(row -> row.replaceAll("(?:\\.|(\\.\\d*?))0+\\b", "$1"))
                .containsExactlyInAnyOrderElementsOf(Files.readString(FIXTURE.resolve("served.csv"))
                        .lines()
                        .skip(1)
                        .toList());
        assertThat(store.texts("SELECT DISTINCT symbol || ' ' || period FROM bars WHERE day >= '2024-03-01'"))
                .containsExactlyInAnyOrder(
                        "DAY 24:00:00", "FIVE 00:05:00", "MIN 00:01:00", "TICK 00:01:00", "^INDEX 00:01:00");
    }
}
