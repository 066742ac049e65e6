package dev.bourse.reporting;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.storage.ReportRetention;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;

/** A process that writes the reports of a recorded exchange until it is killed. */
public final class WriterProcess {
    static final Duration RETENTION = Duration.ofDays(30);

    private WriterProcess() {}

    /** @param arguments seed, number of commands, and the address of the database */
    public static void main(String[] arguments) {
        RecordedExchange exchange =
                new RecordedExchange(Long.parseLong(arguments[0])).trade(Integer.parseInt(arguments[1]));
        start(Vertx.vertx(), exchange, arguments[2]);
    }

    /** Starts a writer and its reader. */
    static ReportingReader start(Vertx vertx, RecordedExchange exchange, String url) {
        return start(vertx, exchange, url, 0);
    }

    /** @param acceptedGap as {@code reporting.accept-gap} */
    static ReportingReader start(Vertx vertx, RecordedExchange exchange, String url, long acceptedGap) {
        ReportWriter writer = writer(vertx, url);
        ReportingReader reader = ReportingReader.of(exchange, writer, Clock.SYSTEM, acceptedGap);
        writer.start(reader::restart);
        reader.start();
        return reader;
    }

    static ReportWriter writer(Vertx vertx, String url) {
        return writer(vertx, url, 0);
    }

    static ReportWriter writer(Vertx vertx, String url, int maxDailyRows) {
        Settings settings = Settings.of(Map.of("database.url", url));
        return new ReportWriter(
                vertx,
                Database.of(vertx, DatabaseOptions.from(settings, "reporting")),
                new ReportRetention(RETENTION, maxDailyRows),
                Clock.SYSTEM);
    }
}
