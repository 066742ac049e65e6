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
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The tables count in ticks, so a finer tick must not change the prices of what they already have. */
@ExtendWith(VertxExtension.class)
class TickDivisorsIT {
    private static final Filter ACCOUNT =
            new Filter(OptionalInt.of(1), OptionalInt.empty(), 0, Filter.NO_END, Optional.empty(), 100);

    @Test
    void tradesOrdersAndCandlesKeepTheirPricesAlsoUnderANewSymbol(Vertx vertx) {
        RecordedExchange exchange = ExampleMarket.withFinerTick().renamed().exchange;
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

        assertThat(reports.instrument("FIRST").await())
                .isEqualTo(reports.instrument("SECOND").await());
        assertThat(reports.trades(ACCOUNT).await().rows())
                .extracting(row -> row.getString("symbol"))
                .containsOnly("SECOND");
        assertThat(reports.trades(ACCOUNT).await().rows())
                .extracting(row -> row.getString("price") + " for " + row.getString("value"))
                .containsExactly("99.995 for 100.00", "99.990 for 99.99", "100.00 for 100.00");
        assertThat(reports.orders(ACCOUNT).await().rows())
                .extracting(row -> row.getString("price"))
                .containsExactly("99.995", "99.990", "100.00");
        assertThat(database.pool()
                        .query("SELECT high * reporting.candle_tick_size(instrument, time) || ' to ' "
                                + "|| low * reporting.candle_tick_size(instrument, time) FROM reporting.candles")
                        .execute()
                        .await())
                .extracting(row -> row.getString(0))
                .containsExactly("100.000 to 99.990");
    }
}
