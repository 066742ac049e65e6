package dev.bourse.reporting;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.ModelStart;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.model.ReportingModel;
import dev.bourse.reporting.model.Rewind;
import dev.bourse.reporting.model.StoredState;
import dev.bourse.reporting.storage.ReportWriter;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the outputs of the exchange for the writer. Batches are written while the next one is collected. If the next
 * one is full, the reader waits, and the exchange keeps the outputs.
 */
public final class ReportingReader extends ModelHost<ReportingModel> {
    /** The rest of both readers of the group between outputs. */
    static final Duration REST = Duration.ofMillis(20);

    private static final String NAME = "reporting";
    private static final int MAX_ROWS = 100_000;
    private final FollowedOutputs.Source outputs;
    private final ReportWriter writer;
    private final long acceptedGap;
    private final Start start;
    private final BatchPace pace;
    private @Nullable ReportingModel current;
    private volatile boolean catchesUp = true;

    /** The state from which the next model continues. Used by the model's thread. */
    private static final class Start {
        private StoredState stored = StoredState.EMPTY;
    }

    private ReportingReader(
            FollowedOutputs.Source outputs, ReportWriter writer, Clock clock, long acceptedGap, Start start) {
        super(
                outputs,
                new ModelSnapshots(NAME, SnapshotOptions.none()),
                () -> new ReportingModel(start.stored),
                clock,
                1);
        this.outputs = outputs;
        this.writer = writer;
        this.acceptedGap = acceptedGap;
        this.start = start;
        pace = new BatchPace(nanoTime());
        restBetweenOutputs(REST);
    }

    /** Creates a reader that is not started. The writer must restart it for each new connection. */
    public static ReportingReader of(FollowedOutputs.Source outputs, ReportWriter writer, Clock clock) {
        return of(outputs, writer, clock, 0);
    }

    /** @param acceptedGap the first output of a gap that the reports may have, 0 for none */
    public static ReportingReader of(
            FollowedOutputs.Source outputs, ReportWriter writer, Clock clock, long acceptedGap) {
        return new ReportingReader(outputs, writer, clock, acceptedGap, new Start());
    }

    /** Whether all outputs that the exchange has sent are in the database. */
    public boolean isUpToDate() {
        return writer.isOpen() && !catchesUp && writer.output() >= number();
    }

    @Override
    protected ModelStart first() {
        return new ModelStart(ModelStart.Kind.SNAPSHOT, ReportingModel.start(start.stored), 0, model -> {});
    }

    @Override
    protected boolean keepsRecords() {
        return true;
    }

    @Override
    protected long resume(Timelines exchange) {
        StoredState stored = writer.stored();
        if (!isCurrent(stored)) {
            throw new IllegalStateException("the reports are being reloaded");
        }
        String both = "the database contains reports for " + stored.timelines().describe()
                + ", but the nodes are running " + exchange.describe();
        switch (exchange.locate(stored.timelines(), stored.output())) {
            case Timelines.OnHistory _ -> start.stored = stored;
            case Timelines.Abandoned(long fork) -> {
                writer.rewind(new Rewind(stored, fork, stateBefore(stored, fork)));
                throw new IllegalStateException("a restore discarded outputs " + (fork + 1) + " to " + stored.output()
                        + ", whose rows are being moved to the reporting.abandoned table");
            }
            case Timelines.Later _ ->
                throw new IllegalStateException(both + ". Start the nodes from the latest restore, or restore again");
            case Timelines.Foreign _ ->
                throw new ExchangeReplacedException(both + ". Use another database, or drop the reporting schema");
        }
        return stored.output();
    }

    /** Whether the stored state is still current. If the previous model has written since, the state is reloaded. */
    private boolean isCurrent(StoredState stored) {
        if (!writer.isIdle()) {
            return false;
        }
        if (writer.output() != stored.output()) {
            writer.reload(stored);
            return false;
        }
        return true;
    }

    /**
     * Returns a state at the fork or before it. It skips states inside a gap, which have orders that the reports never
     * had.
     */
    private ExchangeState stateBefore(StoredState stored, long fork) {
        try {
            ExchangeState state = outputs.stateBefore(fork);
            for (StoredState.Gap gap : stored.gaps().reversed()) {
                if (gap.first() <= state.number() && state.number() < gap.last()) {
                    state = outputs.stateBefore(gap.first() - 1);
                }
            }
            return state;
        } catch (OutputsPurgedException none) {
            throw new IllegalStateException(
                    "the reports must be rolled back to output " + fork + " after a restore, but " + none.getMessage()
                            + ". Set exchange.archive on the nodes",
                    none);
        }
    }

    @Override
    protected boolean acceptsGap(long firstMissing) {
        return firstMissing == acceptedGap && isCurrent(start.stored);
    }

    @Override
    protected void begin(ReportingModel fresh) {
        current = fresh;
        catchesUp = true;
    }

    @Override
    protected void apply(long output, DirectBuffer buffer, int offset, int length) {
        if (current != null && current.isContradictedBy(buffer, offset, length)) {
            throw new ExchangeReplacedException("the database contains reports for another exchange: output " + output
                    + " differs. Use another database, or drop the reporting schema");
        }
        super.apply(output, buffer, offset, length);
    }

    @Override
    protected boolean isReady() {
        ReportingModel model = current;
        return writer.isOpen() && !(writer.isBusy() && model != null && model.rows() >= MAX_ROWS);
    }

    @Override
    protected void update(ReportingModel model, boolean history) {
        catchesUp = history;
        long now = nanoTime();
        // Large batches cost less for each row, so a second batch starts in parallel only if it is full.
        boolean due = (pace.isDue(model.rows(), model.number(), now) && writer.isIdle())
                || (model.rows() >= MAX_ROWS && !writer.isBusy());
        if (due && model.hasBatch()) {
            pace.begin(now);
            writer.write(model.takeBatch());
        }
    }
}
