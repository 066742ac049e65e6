package dev.bourse.files;

import dev.bourse.files.BarSpacing.BarTime;
import dev.bourse.files.layout.FileTick;
import dev.bourse.files.layout.ReadHints;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.message.TickFlags;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the rows of bars until all files are read, and then stamps their ticks with the times at which they became
 * known. A bar's prices come in its last nanosecond, and a {@link TickFlags#BAR_OPENING} comes at its start. Bars with
 * the same time are sorted by symbol, so the order of the rows has no effect. Used by one thread.
 */
final class BarRows implements AutoCloseable {
    /**
     * Marks the first entry of a row, whose price field holds the local time. No real tick has this kind at this stage.
     */
    private static final int HEAD = TickFlags.BAR_OPENING;

    private final TickSorter sorter = TickSorter.ofWholeRows(TickSorter.RUN_TICKS);
    private final BarSpacing spacing;
    private final RegularHours hours;
    private final FileTick head = new FileTick();

    /** The newest bar of each symbol. It ends at the latest when the next one begins. */
    private final Map<Integer, TimedRow> newest = new TreeMap<>();

    private long lastOrigin = -1;
    private boolean leftOutSplits;

    /** @param close null if the row has no bar, but a split for example */
    private record StoredRow(
            FileTick head, List<FileTick> ticks, @Nullable FileTick close) {
        /** The tick with the open, or else the close. */
        FileTick first() {
            return ticks.stream()
                    .filter(tick -> TickFlags.isOfBar(tick.flags) && TickFlags.setsLast(tick.flags))
                    .findFirst()
                    .orElseThrow();
        }

        boolean hasOpen() {
            return TickFlags.isBarPart(first().flags);
        }
    }

    /** @param lastId the highest id that the symbol's earlier bars have used */
    private record TimedRow(StoredRow row, BarTime time, long lastId) {}

    BarRows(ReadHints hints) {
        this.spacing = new BarSpacing(hints);
        this.hours = new RegularHours(hints.calendar());
    }

    /** Keeps a tick that has a {@link FileTick#local} time. The ticks of a row come one after the other. */
    void add(FileTick tick) {
        // A line with columns for each ticker has several bars.
        if (tick.origin != lastOrigin || tick.symbol != head.symbol) {
            lastOrigin = tick.origin;
            head.symbol = tick.symbol;
            head.nanos = tick.nanos;
            head.origin = tick.origin;
            head.price = tick.local;
            head.flags = HEAD;
            sorter.add(head);
        }
        sorter.add(tick);
    }

    /**
     * Passes on all ticks, not sorted. Returns how the times were understood.
     *
     * @param ranks gives the place of a symbol's name among all names
     * @param repeated gets the close of each bar that is left out, because another row has its symbol and time
     */
    List<String> finish(IntUnaryOperator ranks, Consumer<FileTick> sink, BiConsumer<FileTick, RecordVerdict> repeated)
            throws IOException {
        sorter.finish();
        forEachRow(row -> {
            if (row.close != null) {
                spacing.add(RowLedger.file(row.head.origin), row.head.symbol, row.head.nanos, row.head.price);
            }
        });
        forEachRow(row -> {
            if (row.close != null) {
                place(row, (long) (ranks.applyAsInt(row.head.symbol) + 1) << 36, sink, repeated);
                return;
            }
            for (FileTick tick : row.ticks) {
                tick.nanos = spacing.ofEvent(tick.symbol, tick.nanos, row.head.price);
                sink.accept(tick);
            }
        });
        newest.values().forEach(last -> emit(last, last.time.end(), sink));
        newest.clear();
        List<String> notes = new ArrayList<>(spacing.notes());
        if (leftOutSplits) {
            notes.add("splits are ignored if the prices are already adjusted for them");
        }
        return notes;
    }

    private void forEachRow(Consumer<StoredRow> consumer) throws IOException {
        TickSorter.Merge merge = sorter.read(0);
        FileTick next = new FileTick();
        for (boolean more = merge.next(next); more; ) {
            FileTick first = next;
            List<FileTick> ticks = new ArrayList<>();
            FileTick close = null;
            next = new FileTick();
            for (more = merge.next(next); more && next.flags != HEAD; more = merge.next(next)) {
                close = TickFlags.closesBar(next.flags) ? next : close;
                ticks.add(next);
                next = new FileTick();
            }
            consumer.accept(new StoredRow(first, ticks, close));
        }
    }

    private void place(
            StoredRow row, long firstId, Consumer<FileTick> sink, BiConsumer<FileTick, RecordVerdict> repeated) {
        BarTime time = spacing.of(RowLedger.file(row.head.origin), row.head.symbol, row.head.nanos, row.head.price);
        TimedRow before = newest.get(row.head.symbol);
        if (before == null) {
            newest.put(row.head.symbol, new TimedRow(row, time, firstId));
            return;
        }
        // Some trade files name their price column "close", and have many rows in the same second.
        if (time.end() == before.time.end() && (row.hasOpen() || time.ofDates())) {
            repeated.accept(
                    Objects.requireNonNull(row.close),
                    hasSameBar(row, before.row) ? RecordVerdict.REPEATED : RecordVerdict.DUPLICATE);
            return;
        }
        FileTick close = Objects.requireNonNull(before.row.close);
        if (row.ticks.removeIf(tick -> isAdjustedFor(tick, close, row.first()))) {
            leftOutSplits = true;
        }
        long end = before.time.end();
        if (time.namedByEnd()) {
            long start = Math.min(Math.max(time.start(), end), time.end() - 1);
            time = new BarTime(start, Math.max(start, time.opening()), time.end(), time.ofDates(), true);
        } else if (time.start() >= before.time.start()) {
            end = Math.min(end, Math.max(time.start(), before.time.opening() + 1));
        }
        newest.put(row.head.symbol, new TimedRow(row, time, emit(before, end, sink)));
    }

    /**
     * Whether the tick is a large split for which the prices are already adjusted. That is assumed if the open is
     * nearer to the previous close than to that close converted by the split.
     */
    private static boolean isAdjustedFor(FileTick tick, FileTick close, FileTick open) {
        if (TickFlags.kind(tick.flags) != TickFlags.SPLIT || !FileTick.isLargeSplit(tick.price, tick.size)) {
            return false;
        }
        double move = StrictMath.log(
                BigDecimal.valueOf(close.price, close.priceDecimals).doubleValue()
                        / BigDecimal.valueOf(open.price, open.priceDecimals).doubleValue());
        return Math.abs(move) < Math.abs(move - StrictMath.log((double) tick.price / (double) tick.size));
    }

    private static boolean hasSameBar(StoredRow one, StoredRow other) {
        List<FileTick> ours = one.ticks.stream().filter(BarRows::isPrice).toList();
        List<FileTick> theirs = other.ticks.stream().filter(BarRows::isPrice).toList();
        return ours.size() == theirs.size()
                && IntStream.range(0, ours.size()).allMatch(at -> hasSameValues(ours.get(at), theirs.get(at)));
    }

    private static boolean hasSameValues(FileTick one, FileTick other) {
        return isEqual(one.price, one.priceDecimals, other.price, other.priceDecimals)
                && isEqual(one.size, one.sizeDecimals, other.size, other.sizeDecimals);
    }

    private static boolean isEqual(long one, int decimals, long other, int otherDecimals) {
        return BigDecimal.valueOf(one, decimals).compareTo(BigDecimal.valueOf(other, otherDecimals)) == 0;
    }

    private static boolean isPrice(FileTick tick) {
        return TickFlags.isOfBar(tick.flags) || TickFlags.isQuote(tick.flags);
    }

    /** The ids order the ticks that have the same time. Returns the last id. */
    private long emit(TimedRow timed, long end, Consumer<FileTick> sink) {
        StoredRow row = timed.row;
        long id = timed.lastId;
        for (FileTick tick : row.ticks) {
            if (!isPrice(tick)) {
                tick.nanos = timed.time.start();
                sink.accept(tick);
            }
        }
        FileTick opening = opening(row, end);
        opening.nanos = row.hasOpen() ? timed.time.opening() : end - 1;
        opening.id = ++id;
        sink.accept(opening);
        int span = hours.flagsOfBar(timed.time.start() / FileTick.MILLI, Math.ceilDiv(end, FileTick.MILLI));
        for (FileTick tick : row.ticks) {
            if (isPrice(tick)) {
                tick.nanos = end - 1;
                tick.id = ++id;
                tick.flags |= TickFlags.isQuote(tick.flags) ? TickFlags.BAR_PART : span;
                sink.accept(tick);
            }
        }
        return id;
    }

    private static FileTick opening(StoredRow row, long end) {
        FileTick open = row.first();
        FileTick close = Objects.requireNonNull(row.close);
        FileTick opening = new FileTick();
        opening.symbol = close.symbol;
        opening.origin = end;
        opening.price = open.price;
        opening.priceDecimals = open.priceDecimals;
        opening.size = close.size;
        opening.sizeDecimals = close.sizeDecimals;
        opening.flags = TickFlags.BAR_OPENING | (close.flags & TickFlags.NO_VOLUME);
        return opening;
    }

    @Override
    public void close() throws IOException {
        sorter.close();
    }
}
