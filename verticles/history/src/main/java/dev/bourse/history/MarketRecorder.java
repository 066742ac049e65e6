package dev.bourse.history;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.history.record.OutputPosition;
import dev.bourse.history.record.RecordedMarket;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.agrona.CloseHelper;

/**
 * Records the trades and best prices of the exchange on its own thread. Outputs may be read again after a restart.
 * Their rows are left out if the history has them. Rows are written before a snapshot of the model is taken.
 */
final class MarketRecorder extends ModelHost<RecordedMarket> {
    private static final String NAME = "history";

    private final TableRecorder trades;
    private final TableRecorder books;
    private volatile long recordedUntil;

    MarketRecorder(
            FollowedOutputs.Source outputs,
            SnapshotOptions snapshots,
            TableRecorder trades,
            TableRecorder books,
            Clock clock) {
        super(outputs, new ModelSnapshots(NAME, RecordedMarket.LAYOUT, snapshots), RecordedMarket::new, clock, 1);
        this.trades = trades;
        this.books = books;
    }

    /** The time of the last recorded output in microseconds. Safe for all threads. */
    long recordedUntil() {
        return recordedUntil;
    }

    @Override
    protected void begin(RecordedMarket fresh) {
        fresh.skip(OutputPosition.parse(trades.position()), OutputPosition.parse(books.position()));
    }

    @Override
    protected boolean isReady() {
        return trades.isReady() && books.isReady();
    }

    @Override
    protected boolean isTemporary(RuntimeException fault) {
        return fault instanceof UncheckedIOException;
    }

    @Override
    protected void update(RecordedMarket market, boolean history) {
        OutputPosition position = new OutputPosition(market.number(), market.origin());
        write(market.trades(), trades, position);
        write(market.books(), books, position);
        recordedUntil = market.time();
    }

    private static void write(RowBuilder rows, TableRecorder to, OutputPosition position) {
        if (rows.rows() > 0) {
            try {
                to.write(rows, position.toString());
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    @Override
    protected int work(long nowNanos) {
        trades.flush();
        books.flush();
        return 0;
    }

    @Override
    protected void end() {
        CloseHelper.closeAll(trades, books);
    }
}
