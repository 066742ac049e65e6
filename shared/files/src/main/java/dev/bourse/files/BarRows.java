package dev.bourse.files;

import dev.bourse.files.BarSpacing.BarTime;
import dev.bourse.files.layout.FileTick;
import dev.bourse.files.layout.ReadHints;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.message.TickFlags;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the rows of bars until all files are read, and then stamps each bar with its last nanosecond, at which it
 * became known. Bars with the same time are sorted by symbol, so the order of the rows has no effect. Used by one thread.
 */
final class BarRows implements AutoCloseable {
    /** A row's ids order its opening, bid, ask and bar. */
    private static final int IDS_PER_ROW = 4;

    private static final long DAY_MILLIS = 86_400_000;

    private final TickSorter sorter = TickSorter.ofBars(/* ranked= */ false);
    private final BarSpacing spacing;
    private final RegularHours hours;
    private final DailyRows dailyRows;
    private final Consumer<FileTick> sink;
    private final BiConsumer<FileTick, RecordVerdict> repeated;
    private final Set<String> notes = new LinkedHashSet<>();

    /** The epoch days with intraday bars, for each symbol that has daily bars too. */
    private final Map<Integer, BitSet> intradayDates = new HashMap<>();

    /** The latest intraday and daily bar of each symbol. It ends at the latest when the next one begins. */
    private @Nullable TimedRow[] latest = {};

    /** @param others the row's split, dividend and quote */
    private record TimedRow(FileTick bar, List<FileTick> others, BarTime time, long firstId) {}

    /**
     * @param sink gets all ticks at the end, not sorted
     * @param repeated gets each bar that is left out, because another row has its symbol and time
     */
    BarRows(ReadHints hints, Consumer<FileTick> sink, BiConsumer<FileTick, RecordVerdict> repeated) {
        this.hours = new RegularHours(hints.calendar());
        this.spacing = new BarSpacing(hints, hours);
        this.dailyRows = new DailyRows(hours, hints.calendar().zone());
        this.sink = sink;
        this.repeated = repeated;
    }

    /** Keeps a tick that has a {@link FileTick#local} time. The ticks of a row are consecutive, and its bar is last. */
    void add(FileTick tick) {
        if (TickFlags.closesBar(tick.flags)) {
            dailyRows.add(tick);
        }
        sorter.add(tick);
    }

    /**
     * Passes on all ticks, and returns how the times were understood.
     *
     * @param ranks the place of each symbol's name among all names
     */
    List<String> finish(int[] ranks) throws IOException {
        sorter.finish();
        measure();
        latest = new TimedRow[2 * ranks.length];
        List<FileTick> others = new ArrayList<>();
        TickSorter.Merge merge = sorter.read(0);
        for (FileTick tick = new FileTick(); merge.next(tick); tick = new FileTick()) {
            // A line with columns for each ticker has several rows.
            if (!others.isEmpty() && (others.getLast().origin != tick.origin || others.getLast().symbol != tick.symbol)) {
                emitEvents(others);
            }
            if (TickFlags.closesBar(tick.flags)) {
                place(tick, others, ranks[tick.symbol]);
                others = new ArrayList<>();
            } else {
                others.add(tick);
            }
        }
        emitEvents(others);
        Arrays.stream(latest).filter(Objects::nonNull).forEach(last -> emit(last, last.time.end()));
        return Stream.concat(spacing.notes().stream(), notes.stream()).toList();
    }

    private void measure() throws IOException {
        FileTick tick = new FileTick();
        for (TickSorter.Merge merge = sorter.read(0); merge.next(tick); ) {
            if (TickFlags.closesBar(tick.flags)) {
                boolean daily = dailyRows.contains(tick);
                spacing.add(tick, daily);
                if (daily) {
                    intradayDates.computeIfAbsent(tick.symbol, first -> new BitSet());
                }
            }
        }
    }

    private void emitEvents(List<FileTick> events) {
        for (FileTick tick : events) {
            tick.nanos = spacing.ofEvent(tick.symbol, tick.nanos, tick.local);
            sink.accept(tick);
        }
        events.clear();
    }

    private void place(FileTick bar, List<FileTick> others, int rank) {
        BarTime time = spacing.of(bar, dailyRows.contains(bar));
        BitSet dates = time.ofDates() ? null : intradayDates.get(bar.symbol);
        if (dates != null) {
            dates.set(epochDay(time.end() - 1));
        }
        int series = 2 * rank + (time.ofDates() ? 1 : 0);
        TimedRow before = latest[series];
        if (before == null) {
            latest[series] = new TimedRow(bar, others, time, (series + 1L) << 36);
            return;
        }
        if (time.end() == before.time.end() && !isTrade(bar, time)) {
            boolean same = values(bar, others).equals(values(before.bar, before.others));
            repeated.accept(bar, same ? RecordVerdict.REPEATED : RecordVerdict.DUPLICATE);
            return;
        }
        if (others.removeIf(tick -> isAdjustedFor(tick, before.bar, bar))) {
            notes.add("splits are ignored if the prices are already adjusted for them");
        }
        long end = before.time.end();
        if (time.namedByEnd()) {
            long start = Math.min(Math.max(time.start(), end), time.end() - FileTick.MILLI);
            time = new BarTime(start, Math.max(start, time.opening()), time.end(), time.ofDates(), true);
        } else if (time.start() >= before.time.start()) {
            end = Math.min(end, Math.max(time.start(), before.time.opening() + FileTick.MILLI));
        }
        emit(before, end);
        latest[series] = new TimedRow(bar, others, time, before.firstId + IDS_PER_ROW);
    }

    private int epochDay(long nanos) {
        return (int) Math.max(0, hours.nameOf(nanos / FileTick.MILLI) / DAY_MILLIS);
    }

    /** Some trade files name their price column "close", and have many rows in the same second. */
    private boolean isTrade(FileTick bar, BarTime time) {
        return bar.id == FileTick.NO_ID && !time.ofDates() && spacing.sharesTimes(bar.symbol);
    }

    /**
     * Whether the tick is a large split for which the prices are already adjusted. That is assumed if the open is
     * nearer to the previous close than to that close converted by the split.
     */
    private static boolean isAdjustedFor(FileTick tick, FileTick previous, FileTick bar) {
        if (TickFlags.kind(tick.flags) != TickFlags.SPLIT || !FileTick.isLargeSplit(tick.price, tick.size)) {
            return false;
        }
        double move = StrictMath.log(previous.prices().close().doubleValue() / bar.prices().open().doubleValue());
        return Math.abs(move) < Math.abs(move - StrictMath.log((double) tick.price / (double) tick.size));
    }

    private static List<BigDecimal> values(FileTick bar, List<FileTick> others) {
        Bar.Prices prices = bar.prices();
        Stream<BigDecimal> rest = Stream.concat(Stream.of(bar), others.stream().filter(tick -> TickFlags.isQuote(tick.flags)))
                .flatMap(tick -> Stream.of(BigDecimal.valueOf(tick.price, tick.priceDecimals), BigDecimal.valueOf(tick.size, tick.sizeDecimals)));
        return Stream.concat(Stream.of(prices.open(), prices.high(), prices.low()), rest)
                .map(BigDecimal::stripTrailingZeros)
                .toList();
    }

    private void emit(TimedRow row, long end) {
        FileTick bar = row.bar;
        boolean trade = isTrade(bar, row.time);
        for (FileTick tick : row.others) {
            tick.nanos = row.time.start();
            if (TickFlags.isQuote(tick.flags)) {
                tick.nanos = end - 1;
                tick.id = row.firstId + TickFlags.kind(tick.flags);
                tick.flags |= trade ? 0 : TickFlags.BAR_PART;
            }
            sink.accept(tick);
        }
        bar.start = row.time.start();
        bar.nanos = end - 1;
        bar.opening = bar.id == FileTick.WITH_OPEN ? row.time.opening() : bar.nanos;
        bar.id = row.firstId + IDS_PER_ROW - 1;
        bar.flags &= ~TickFlags.DAILY_BAR;
        if (trade) {
            notes.add("closes that share a timestamp are read as trades (--columns price=close)");
            bar.flags = TickFlags.TRADE;
        } else if (row.time.ofDates()) {
            BitSet dates = intradayDates.get(bar.symbol);
            boolean restates = dates != null && dates.previousSetBit(epochDay(bar.nanos)) >= epochDay(bar.start);
            bar.flags |= TickFlags.DAILY_BAR | (restates ? TickFlags.CORRECTION : 0);
        }
        sink.accept(bar);
    }

    /** Turns a converted bar into its {@link TickFlags#BAR_OPENING}. */
    static void toOpening(FileTick bar) {
        bar.price = bar.scaledBar().open();
        bar.origin = bar.nanos + 1;
        bar.nanos = bar.opening;
        bar.id -= IDS_PER_ROW - 1;
        bar.flags = TickFlags.BAR_OPENING | (bar.flags & TickFlags.NO_VOLUME);
    }

    @Override
    public void close() throws IOException {
        sorter.close();
    }
}
