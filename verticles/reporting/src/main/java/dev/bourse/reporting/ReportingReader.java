package dev.bourse.reporting;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.ModelStart;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.model.ReportingModel;
import dev.bourse.reporting.model.StoredState;
import dev.bourse.reporting.storage.ReportWriter;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the outputs of the exchange for the writer. Batches are written while the next one is collected. If the next
 * one is full, the reader waits, and the exchange keeps the outputs.
 */
final class ReportingReader extends ModelHost<ReportingModel> {
    private static final String NAME = "reporting";
    private static final int MAX_ROWS = 100_000;
    /** Time between two transactions, unless there are many rows. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int MANY_ROWS = 2_000;

    private final ReportWriter writer;
    private final Start start;
    private @Nullable ReportingModel current;
    private long writtenAt = System.nanoTime();
    private volatile boolean catchesUp = true;

    /** The state from which the next model continues. Used by the model's thread. */
    private static final class Start {
        private StoredState stored = StoredState.EMPTY;
    }

    private ReportingReader(FollowedOutputs.Source outputs, ReportWriter writer, Clock clock, Start start) {
        super(
                outputs,
                new ModelSnapshots(NAME, ReportingModel.LAYOUT, SnapshotOptions.none()),
                () -> new ReportingModel(start.stored),
                clock,
                1);
        this.writer = writer;
        this.start = start;
    }

    static ReportingReader of(FollowedOutputs.Source outputs, ReportWriter writer, Clock clock) {
        return new ReportingReader(outputs, writer, clock, new Start());
    }

    /** Whether all outputs that the exchange has sent are in the database. */
    boolean isUpToDate() {
        return writer.isOpen() && !catchesUp && writer.output() >= number();
    }

    @Override
    protected ModelStart first() {
        StoredState stored = writer.stored();
        start.stored = stored;
        return new ModelStart(ModelStart.Kind.SNAPSHOT, ReportingModel.start(stored), 0, model -> {});
    }

    @Override
    protected void begin(ReportingModel fresh) {
        current = fresh;
        catchesUp = true;
    }

    @Override
    protected boolean isReady() {
        ReportingModel model = current;
        return writer.isOpen() && !(writer.isBusy() && model != null && model.rows() >= MAX_ROWS);
    }

    @Override
    protected void update(ReportingModel model, boolean history) {
        catchesUp = history;
        long now = System.nanoTime();
        // Large batches cost less for each row, so only a full one begins beside another.
        boolean due = writer.isIdle()
                ? model.rows() >= MANY_ROWS || now - writtenAt >= INTERVAL_NANOS
                : model.rows() >= MAX_ROWS && !writer.isBusy();
        if (due && model.hasBatch()) {
            writtenAt = now;
            writer.write(model.takeBatch());
        }
    }
}
