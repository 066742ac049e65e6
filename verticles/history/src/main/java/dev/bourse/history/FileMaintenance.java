package dev.bourse.history;

import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts complete text files to Parquet and deletes old days, at an interval and on a worker thread. */
final class FileMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(FileMaintenance.class);

    private final Vertx vertx;
    private final ParquetFiles files;
    private final BarQueries bars;
    private final HistoryOptions options;
    private final Clock clock;
    private final Counter conversions;
    private final Counter failures;
    private Future<Void> running = Future.succeededFuture();
    private long timer = -1;
    private volatile long converted;

    FileMaintenance(
            Vertx vertx,
            ParquetFiles files,
            BarQueries bars,
            HistoryOptions options,
            Clock clock,
            Telemetry telemetry) {
        this.bars = bars;
        this.vertx = vertx;
        this.files = files;
        this.options = options;
        this.clock = clock;
        this.conversions = conversions(telemetry);
        this.failures = TableRecorder.failures(telemetry);
        telemetry.gauge("history.parquet.bytes", "Bytes written to Parquet files since startup", files::bytes);
    }

    static Counter conversions(Telemetry telemetry) {
        return telemetry.counter("history.conversions", "Text files converted to Parquet");
    }

    /** Starts the timer. */
    void start() {
        timer = vertx.setPeriodic(options.flush().toMillis(), due -> run());
    }

    /** Stops the timer. Completes when no file is being written. */
    Future<Void> stop() {
        vertx.cancelTimer(timer);
        return running.otherwiseEmpty();
    }

    private void run() {
        if (!running.isComplete()) {
            return;
        }
        running = bars.flush()
                .compose(flushed -> vertx.executeBlocking(this::convert, false))
                .compose(bars::maintain)
                .<Void>mapEmpty()
                .onFailure(failure -> {
                    failures.increment();
                    LOG.warn("history: cannot convert or delete files, retrying at the next flush", failure);
                });
    }

    /** Returns the oldest day to keep. */
    private LocalDate convert() throws IOException, SQLException {
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(clock.millis()), ZoneOffset.UTC);
        // A replayed day is still growing. Merging it into one file at every flush would take quadratic time.
        conversions.add(files.convert(conversions.count() > converted ? files.latestDay(today) : today));
        converted = conversions.count();
        LocalDate reached = LocalDate.ofInstant(Instant.ofEpochMilli(clock.retentionMillis()), ZoneOffset.UTC);
        LocalDate oldest =
                files.latestDay(reached).minusDays(options.retention().toDays());
        files.deleteBefore(oldest);
        return oldest;
    }
}
