package dev.bourse.reporting;

import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.reporting.query.Reconciliation;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the reports with the exchange at an interval, in the process that writes them, and keeps the result for
 * metrics. {@link #tick} is called on one event loop.
 */
final class PeriodicReconciliation {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicReconciliation.class);
    /** The first attempt, and the next one after a failure, come no later than this. */
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<Future<Reconciliation.Result>> comparison;
    private final BooleanSupplier writing;
    private final long intervalNanos;
    private final LongSupplier nanoTime;
    private boolean running;
    private long dueAt;
    private volatile long completedAt;
    private volatile long differences;
    private volatile long missing;

    /** @param writing whether this process writes the reports. The others would only repeat its work */
    PeriodicReconciliation(
            Supplier<Future<Reconciliation.Result>> comparison,
            BooleanSupplier writing,
            Duration interval,
            LongSupplier nanoTime) {
        this.comparison = comparison;
        this.writing = writing;
        this.nanoTime = nanoTime;
        intervalNanos = interval.toNanos();
        completedAt = nanoTime.getAsLong();
        dueAt = completedAt + Math.min(intervalNanos, RETRY_NANOS);
    }

    void measure(Telemetry telemetry) {
        telemetry.gauge(
                "reporting.reconciliation.differences",
                "balances that differed in the last reconciliation",
                this::differences);
        telemetry.gauge(
                "reporting.reconciliation.missing",
                "Outputs missing from the reports in the last reconciliation",
                this::missing);
        telemetry.gauge(
                "reporting.reconciliation.overdue.seconds",
                "How long reconciliation is overdue, or 0 if another process is the writer",
                this::overdueSeconds);
    }

    long differences() {
        return differences;
    }

    long missing() {
        return missing;
    }

    double overdueSeconds() {
        return Math.max(0, nanoTime.getAsLong() - completedAt - intervalNanos) / 1e9;
    }

    /** Begins a reconciliation if one is due. */
    void tick() {
        long now = nanoTime.getAsLong();
        if (!writing.getAsBoolean()) {
            completedAt = now;
            differences = 0;
            missing = 0;
        } else if (!running && now - dueAt >= 0) {
            running = true;
            dueAt = now + Math.min(intervalNanos, RETRY_NANOS);
            comparison
                    .get()
                    .onSuccess(this::take)
                    .onFailure(failure -> LOG.info("reconciliation postponed: {}", failure.getMessage()))
                    .onComplete(done -> running = false);
        }
    }

    private void take(Reconciliation.Result result) {
        if (!result.table().rows().isEmpty()) {
            LOG.error(
                    "{} balances differ between the reports and the exchange after output {}."
                            + " 'bourse report reconciliation' lists them",
                    result.table().rows().size(),
                    result.output());
        }
        if (result.missing() > missing) {
            LOG.error("the reports are missing {} exchange outputs, see the reporting.gaps table", result.missing());
        }
        differences = result.table().rows().size();
        missing = result.missing();
        completedAt = nanoTime.getAsLong();
        dueAt = completedAt + intervalNanos;
    }
}
