package dev.bourse.adapter.history;

import dev.bourse.adapter.history.record.OutputPosition;
import dev.bourse.adapter.history.record.RecordedMarket;
import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.ModelStart;
import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.history.TableRecorder;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the trades, their amendments and the best prices of the exchange on its own thread. Outputs may be read again
 * after a restart. Their rows are left out if the history has them. Rows are written before a snapshot of the model is
 * taken.
 *
 * <p>The position of each table names the exchange and its timelines. After a restore, the rows of the abandoned branch
 * are set aside, and those of another exchange are refused.
 */
public final class MarketRecorder extends ModelHost<RecordedMarket> {
    /** The name of the model in metrics and snapshots. */
    static final String NAME = "history";

    private static final Duration REST = Duration.ofMillis(20);
    private static final Logger LOG = LoggerFactory.getLogger(MarketRecorder.class);

    private final FollowedOutputs.Source outputs;
    private final ModelSnapshots snapshots;
    private final Corrections corrections;
    private final long acceptedGap;
    private final TableRecorder trades;
    private final TableRecorder amendments;
    private final TableRecorder books;
    /** For each table, the number of the last output in its stored position. */
    private final Map<TableRecorder, Long> written = new HashMap<>();

    private @Nullable RecordedMarket current;
    private volatile long recorded;
    private volatile long recordedUntil;

    /** Changes to the folder other than new rows. Methods block, and may be repeated after a failure. */
    public interface Corrections {
        /** Moves the rows after an output out of the table's complete files. */
        void setAside(HistoryTable table, long fork, int timeline) throws IOException;

        /** Notes that the tables lack the rows of these outputs. */
        void noteGap(long first, long last) throws IOException;
    }

    /** @param acceptedGap the first output of a gap that the history may have, 0 for none */
    public MarketRecorder(
            FollowedOutputs.Source outputs,
            ModelSnapshots snapshots,
            TableRecorder trades,
            TableRecorder amendments,
            TableRecorder books,
            Corrections corrections,
            long acceptedGap,
            Clock clock) {
        super(outputs, snapshots, RecordedMarket::new, clock, 1);
        this.outputs = outputs;
        this.snapshots = snapshots;
        this.trades = trades;
        this.amendments = amendments;
        this.books = books;
        this.corrections = corrections;
        this.acceptedGap = acceptedGap;
        restBetweenOutputs(REST);
    }

    /** The first output that the recorder would read again after a restart. Safe for all threads. */
    long firstNeededOutput() {
        return snapshots.output() == 0 ? recorded : Math.min(recorded, snapshots.output());
    }

    /** The time of the last recorded output in microseconds. Safe for all threads. */
    long recordedUntil() {
        return recordedUntil;
    }

    @Override
    protected boolean keepsRecords() {
        return true;
    }

    @Override
    protected long resume(Timelines exchange) {
        current = null;
        recordedUntil = 0;
        resume(trades, exchange);
        resume(books, exchange);
        if (OutputPosition.parse(amendments.position()).number() == 0) {
            // This table was added later. The release that wrote the other tables had no amendments.
            long complete = Math.min(position(trades), position(books));
            write(new RowBuilder(), amendments, new OutputPosition(complete, exchange.upTo(complete)));
        }
        resume(amendments, exchange);
        recorded = Collections.min(written.values());
        return recorded;
    }

    private void resume(TableRecorder table, Timelines exchange) {
        OutputPosition stored = OutputPosition.parse(table.position());
        String both = "history.folder contains the " + table.table().wireName() + " of "
                + stored.timelines().describe() + ", but the nodes are running " + exchange.describe();
        switch (exchange.locate(stored.timelines(), stored.number())) {
            case Timelines.OnHistory _ -> written.put(table, stored.number());
            case Timelines.Abandoned(long fork) -> {
                try {
                    table.roll();
                    corrections.setAside(
                            table.table(), fork, stored.timelines().current().number());
                } catch (IOException failure) {
                    throw new UncheckedIOException("cannot set rows aside: " + failure.getMessage(), failure);
                }
                write(new RowBuilder(), table, new OutputPosition(fork, exchange.upTo(fork)));
                LOG.warn(
                        "history: a restore discarded the {} after output {}",
                        table.table().wireName(),
                        fork);
            }
            case Timelines.Later _ ->
                throw new IllegalStateException(both + ". Start the nodes from the latest restore, or restore again");
            case Timelines.Foreign _ -> throw new ExchangeReplacedException(both + ". Use another directory");
        }
    }

    /** Without a snapshot of its own, the recorder takes the books from one of the exchange. */
    @Override
    protected ModelStart first() {
        try {
            return recorded == 0 ? ModelStart.first() : ModelStart.from(outputs.stateBefore(recorded), 0);
        } catch (OutputsPurgedException none) {
            return ModelStart.first();
        }
    }

    @Override
    protected boolean acceptsGap(long firstMissing) {
        return firstMissing == acceptedGap;
    }

    @Override
    protected void begin(RecordedMarket fresh) {
        RecordedMarket before = current;
        long complete = Math.max(recorded, before == null ? 0 : before.number());
        if (fresh.number() > complete) {
            try {
                corrections.noteGap(complete + 1, fresh.number());
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        fresh.skip(position(trades), position(amendments), position(books));
        current = fresh;
        if (fresh.number() > complete) {
            store(fresh, true);
        }
    }

    @Override
    protected boolean isReady() {
        return trades.isReady() && amendments.isReady() && books.isReady();
    }

    @Override
    protected boolean isTemporary(RuntimeException fault) {
        return fault instanceof UncheckedIOException;
    }

    @Override
    protected void update(RecordedMarket market, boolean history) {
        // Without new rows, the position is only written for a snapshot or a flush.
        store(market, snapshots.isDue(market.number()));
        recordedUntil = market.time();
    }

    private void store(RecordedMarket market, boolean withoutRows) {
        // Amendments are stored first, so that none can be missing if their table has no position yet. They are rare,
        // so their position advances with the trades, and does not hold back the purge.
        store(
                market.amendments(),
                amendments,
                market.number(),
                withoutRows || market.trades().rows() > 0);
        store(market.trades(), trades, market.number(), withoutRows);
        store(market.books(), books, market.number(), withoutRows);
        recorded = Math.min(position(amendments), Math.min(position(trades), position(books)));
    }

    private void store(RowBuilder rows, TableRecorder table, long output, boolean withoutRows) {
        if (rows.rows() > 0 || (withoutRows && output > position(table))) {
            write(rows, table, new OutputPosition(output, timelines()));
        }
    }

    private long position(TableRecorder table) {
        return written.getOrDefault(table, 0L);
    }

    private void write(RowBuilder rows, TableRecorder to, OutputPosition position) {
        try {
            to.write(rows, position.toString());
            written.put(to, position.number());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    protected int work(long nowNanos) {
        if (trades.isDue() || amendments.isDue() || books.isDue()) {
            storePositions();
        }
        trades.flush();
        amendments.flush();
        books.flush();
        return 0;
    }

    @Override
    protected void end() {
        CloseHelper.closeAll(this::storePositions, trades, amendments, books);
    }

    private void storePositions() {
        RecordedMarket market = current;
        if (market != null && isReady() && market.number() == applied()) {
            store(market, true);
        }
    }
}
