package dev.bourse.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.reporting.query.Filter;
import dev.bourse.reporting.query.JournalReport;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.query.TaxReport;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The tax report counts a corrected transfer as if it had been right. In a story, "move" is a transfer, and "fix"
 * corrects the transfer with an index. The steps have the times 1, 2, 3 and so on.
 */
class CorrectedTaxIT {
    private static Vertx vertx;
    private static String url;
    private static Pool database;

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
        url = TestPostgres.create();
        Database opened =
                Database.of(vertx, DatabaseOptions.from(Settings.of(Map.of("database.url", url)), "reporting"));
        opened.migrate(ReportWriter.SCHEMA).await();
        database = opened.pool();
        execute("CREATE TABLE reporting.all_transfers PARTITION OF reporting.transfers DEFAULT");
        execute("CREATE TABLE reporting.all_executions PARTITION OF reporting.executions DEFAULT");
        execute("INSERT INTO reporting.assets VALUES (1, 'USD', 1), (2, 'ACME', 1)");
        execute("INSERT INTO reporting.instruments VALUES (1, 'ACME', 2, 1, 1, 1, 1)");
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        buy 10 100, move 10, fix -10 0, sell 10 110                      | 100
        move 10, buy 10 100, sell 5 110, fix -10 0                       | 50
        buy 10 100, move 10, sell 5 110, fix -4 0, fix -6 0              | 50
        buy 10 100, move 10, fix 5 0, fix -15 0, sell 10 110             | 100
        buy 10 100, move -10, fix 10 0, sell 10 110                      | 100
        buy 10 100, move 10, fix -10 0, fix 10 1, fix -10 2, sell 10 110 | 100
        move 10, sell 10 110, buy 4 100, buy 6 105, fix -10 0            | 70
        move 10, buy 10 100, fix -4 0, sell 10 110                       | 700
        move 10, buy 10 100, fix -10 0, fix 10 1, sell 10 110            | 1100
        buy 10 100, buy 10 105, move -10, fix 4 0, sell 10 110           | 70
        buy 2 90, buy 10 100, move 10, fix -12 0, sell 10 110            | 100
        """)
    void aCorrectionReversesWhatItCorrectsAndNoMore(String story, long gain) {
        store(story);

        assertThat(gain(0, Filter.NO_END)).isEqualTo(gain);
    }

    @Test
    void aCorrectionChangesThePeriodOfTheSale() {
        store("move 10, sell 10 110, buy 11 100, sell 1 107, fix -10 0");

        assertThat(gain(0, 3)).isEqualTo(100);
        assertThat(gain(3, Filter.NO_END)).isEqualTo(7);
    }

    @Test
    void theJournalOfVeryManyFillsCountsThemAllAndHasOnePageAndABoundedCurve() {
        store("move 1, fix -1 0");
        execute("""
            INSERT INTO reporting.executions
            SELECT n, n, n, 1, 1, 2, 1, n % 2 = 0, 'maker', 100 + n % 2, 1, 100 + n % 2, 0
            FROM generate_series(10, 12009) n;
            UPDATE reporting.position SET time = 999999999999\
            """);
        Filter all = new Filter(OptionalInt.of(1), OptionalInt.empty(), 5, Filter.NO_END, Optional.empty(), 100);
        Reports reports = new Reports(
                database, CalendarOptions.from(Settings.of(Map.of())).calendar());

        JournalReport.Journal journal = new JournalReport(reports).of(1, all).await();

        assertThat(journal.roundTrips().rows()).hasSize(100);
        assertThat(journal.results().getFirst().wins()).isEqualTo(6_000);
        assertThat(journal.results().getFirst().curve()).hasSizeBetween(2, 241);
    }

    private static void store(String story) {
        execute("DELETE FROM reporting.transfers; DELETE FROM reporting.executions");
        int time = 0;
        int transfers = 0;
        for (String step : story.split(", ", -1)) {
            String[] words = (step + " -1").split(" ", -1);
            int shares = Integer.parseInt(words[1]);
            int other = Integer.parseInt(words[2]);
            time++;
            if (words[0].matches("buy|sell")) {
                execute("INSERT INTO reporting.executions VALUES (%d, %d, 1, 1, 1, 2, 1, %b, 'maker', %d, %d, %d, 0)"
                        .formatted(time, time, words[0].equals("buy"), other, shares, shares * other));
            } else {
                transfers++;
                execute("INSERT INTO reporting.transfers VALUES (%d, %d, 1, 2, %d, '', '', 'paid', %d, %d, '')"
                        .formatted(time, time, shares, transfers, other + 1));
            }
        }
    }

    private static long gain(long start, long end) {
        Filter filter = new Filter(OptionalInt.of(1), OptionalInt.empty(), start, end, Optional.empty(), 100);
        Reports reports = new Reports(
                database, CalendarOptions.from(Settings.of(Map.of())).calendar());
        return new TaxReport(reports)
                .of(1, filter).await().rows().stream()
                        .mapToLong(row -> Long.parseLong(row.getString("gain")))
                        .sum();
    }

    private static void execute(String sql) {
        database.query(sql).execute().await();
    }
}
