package dev.bourse.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.query.Filter;
import dev.bourse.reporting.query.JournalReport;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.query.TaxReport;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The reports of a buy that pays its fee in the base asset. */
@ExtendWith(VertxExtension.class)
class BaseFeesIT {
    private static final Filter ACCOUNT =
            new Filter(OptionalInt.of(1), OptionalInt.empty(), 0, Filter.NO_END, Optional.empty(), 100);

    @Test
    void tradesLedgerTaxLotsAndJournalFollowACorrectedFee(Vertx vertx) {
        RecordedExchange exchange = ExampleMarket.withReceivedFees().exchange;
        String url = TestPostgres.create();
        Settings settings = Settings.of(Map.of("database.url", url));
        Database database = Database.of(vertx, DatabaseOptions.from(settings, "reporting"));
        database.migrate(ReportWriter.SCHEMA).await();
        Reports reports =
                new Reports(database.pool(), CalendarOptions.from(settings).calendar());
        ReportWriter writer = WriterProcess.writer(vertx, url);
        try (ReportingReader reader = ReportingReader.of(exchange, writer, Clock.SYSTEM, 0)) {
            writer.start(reader::restart);
            reader.start();
            await().until(() -> reports.position().await().output(), equalTo(exchange.size()));
        }
        writer.stop().await();

        assertThat(reports.trades(ACCOUNT).await().rows())
                .extracting(row -> row.getString("fee") + " " + row.getString("baseFee"))
                .containsExactly("1.10 null", "0.00 0.00100000");
        assertThat(database.pool()
                        .query("SELECT account || ': ' || b.amount || ' ' || sum(l.amount) FROM reporting.ledger l "
                                + "JOIN reporting.balances b USING (account, asset) WHERE asset = 2 "
                                + "GROUP BY account, b.amount ORDER BY account")
                        .execute()
                        .await())
                .extracting(row -> row.getString(0))
                .containsExactly("0: 100000 100000", "1: 49900000 49900000", "2: 150000000 150000000");
        assertThat(new TaxReport(reports).of(1, ACCOUNT).await().rows())
                .extracting(row -> row.getString("cost"))
                .containsExactly("1001.00");
        assertThat(new JournalReport(reports)
                        .of(1, ACCOUNT)
                        .await()
                        .roundTrips()
                        .rows())
                .extracting(row -> row.getString("quantity") + " " + row.getString("fees"))
                .containsExactly("0.99900000 3.10");
    }
}
