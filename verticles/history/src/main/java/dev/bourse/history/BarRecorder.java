package dev.bourse.history;

import dev.bourse.history.record.BatchRows;
import dev.bourse.history.record.LogPosition;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.TickBatch;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Records the bars in the tick log, and ends the text files of bars and ticks at the same position. The bar store
 * converts only up to such a cut, so it knows exactly which batches a warm-up includes. Driven by the
 * {@link LogRecorder} of ticks.
 */
final class BarRecorder {
    private final HistoryFolder history;
    private final TableRecorder table;
    private final RegularHours hours;
    private final RowBuilder rows = new RowBuilder();
    private final List<Waiter> waiters = new ArrayList<>();
    private volatile Cut cut;
    /** The earliest epoch millisecond whose bars have changed since the cut. */
    private volatile long changedFrom;

    /** The text files before these segments have exactly the batches up to {@code positions}, by partition. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Cut(long tickSegment, long barSegment, long[] positions) {}

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Waiter(long[] positions, Promise<Void> reached) {}

    BarRecorder(HistoryFolder history, TableRecorder table, TradingCalendar calendar) {
        this.history = history;
        this.table = table;
        this.hours = new RegularHours(calendar);
        this.cut = new Cut(0, 0, new long[0]);
    }

    /** The version of the last row before this process started. */
    long recordedVersion() {
        return table.position().isEmpty() ? 0 : Long.parseLong(table.position());
    }

    /** The version of the latest import. Blocks. */
    long reservedVersion() throws IOException {
        return history.reservedVersion();
    }

    /** The latest cut. Thread-safe. */
    Cut cut() {
        return cut;
    }

    /** Completes the promise once a cut includes these batches, and the bars before a time that have arrived so far. */
    void await(long[] positions, long before, Promise<Void> reached) {
        if (cut.tickSegment > 0 && includes(cut.positions, positions) && before <= changedFrom) {
            reached.tryComplete();
        } else {
            waiters.add(new Waiter(positions, reached));
        }
    }

    boolean isAwaited() {
        waiters.removeIf(waiter -> waiter.reached.future().isComplete());
        return !waiters.isEmpty();
    }

    /** The promises that a cut at these positions would complete. */
    List<Promise<Void>> reached(LogPosition[] positions) {
        return waiters.stream()
                .filter(waiter -> includes(sequences(positions), waiter.positions))
                .map(Waiter::reached)
                .toList();
    }

    void add(TickBatch ticks, BatchRows batches) {
        long earliest = batches.addBars(ticks, rows, hours);
        if (earliest < changedFrom) {
            changedFrom = earliest;
        }
    }

    /** The characters of the rows that are not written yet. */
    int length() {
        return rows.length();
    }

    /**
     * Call it before the ticks' position is written. After a crash in between, the store ignores the repeated rows.
     * Blocks.
     */
    void write(long latestVersion) throws IOException {
        if (rows.rows() > 0) {
            table.write(rows, String.valueOf(latestVersion));
            table.sync();
        }
    }

    /** Ends the files after all rows are written. Blocks. */
    void makeCut(TableRecorder ticks, LogPosition[] positions) throws IOException {
        cut = new Cut(ticks.cut(), table.cut(), sequences(positions));
        changedFrom = Long.MAX_VALUE;
    }

    void close() throws IOException {
        table.close();
    }

    private static long[] sequences(LogPosition[] positions) {
        return Arrays.stream(positions).mapToLong(LogPosition::sequence).toArray();
    }

    private static boolean includes(long[] positions, long[] needed) {
        return IntStream.range(0, needed.length).allMatch(partition -> positions[partition] >= needed[partition]);
    }
}
