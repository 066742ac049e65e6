package dev.bourse.history;

import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the rows of one table and begins a new file at each flush, so that the others can be converted. If the disk
 * fails, the rows stay with the caller, who tries again later. Used by one thread.
 */
public final class TableRecorder implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(TableRecorder.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final HistoryTable table;
    private final Journal journal;
    private final LongSupplier nanoTime;
    private final long flushNanos;
    private final Counter rows;
    private final Counter failures;
    private long flushedAt;
    private long retryAt;

    /**
     * Opens the newest file of a table. Blocks.
     *
     * @param flush the time after which a new file begins
     */
    public TableRecorder(
            HistoryFolder history, HistoryTable table, Duration flush, Telemetry telemetry, LongSupplier nanoTime)
            throws IOException {
        this.nanoTime = nanoTime;
        flushedAt = nanoTime.getAsLong();
        retryAt = flushedAt;
        this.table = table;
        this.journal = Journal.open(history, table);
        this.flushNanos = flush.toNanos();
        this.rows = telemetry.counter("history.rows", "Rows written to the history", "table", table.wireName());
        this.failures = failures(telemetry);
    }

    /** Counts failures of the disk and of DuckDB. */
    static Counter failures(Telemetry telemetry) {
        return telemetry.counter("history.failures", "Failed history writes, conversions and deletions");
    }

    /** The position of the source after the last row. */
    public String position() {
        return journal.position();
    }

    /** Whether a write may succeed now. False for a second after a failure. */
    public boolean isReady() {
        return nanoTime.getAsLong() - retryAt >= 0;
    }

    /** Appends all rows and clears them. After a failure, they remain, and the file is as before. */
    public void write(RowBuilder added, String position) throws IOException {
        try {
            journal.append(added.lines(), position);
            rows.add(added.rows());
            added.clear();
        } catch (IOException failure) {
            retryAt = nanoTime.getAsLong() + RETRY_NANOS;
            failures.increment();
            throw new IOException(
                    "cannot write to the history of " + table.wireName() + ": " + failure.getMessage(), failure);
        }
    }

    /** See {@link Journal#sync}. */
    void sync() throws IOException {
        journal.sync();
    }

    /** Begins a new file if there are rows, and returns the number of the file that further rows go to. */
    long cut() throws IOException {
        journal.roll();
        flushedAt = nanoTime.getAsLong();
        return journal.segment();
    }

    /** The table that is written. */
    public HistoryTable table() {
        return table;
    }

    /** Begins a new file now, so that all rows so far can be converted. */
    public void roll() throws IOException {
        journal.roll();
    }

    /** Whether a new file should begin. */
    public boolean isDue() {
        return nanoTime.getAsLong() - flushedAt >= flushNanos || journal.isFull();
    }

    /** Begins a new file if it is time. */
    public void flush() {
        if (!isDue()) {
            return;
        }
        flushedAt = nanoTime.getAsLong();
        try {
            journal.roll();
        } catch (IOException failure) {
            failures.increment();
            LOG.warn("history: cannot start a new file for {}, retrying at the next flush", table.wireName(), failure);
        }
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
