package dev.bourse.files.layout;

import dev.bourse.files.format.SaleConditions;
import dev.bourse.files.layout.ReadHints.DateOrder;
import dev.bourse.files.layout.ReadHints.DecimalMark;
import dev.bourse.files.record.SymbolCache;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Examines the first rows of a file to detect how it writes dates and numbers, and whether it starts with the newest
 * row. If these rows are ambiguous, it reads on until a row settles the question.
 */
public final class Survey {
    private static final int SAMPLE = 200;
    private static final int MAX_UNUSABLE = 100_000;
    private static final int MAX_LAYOUTS = 1_000;
    private static final List<ColumnRole> NUMBERS = Stream.of(
                    ColumnRole.PRICES, ColumnRole.SIZES, List.of(ColumnRole.VWAP, ColumnRole.TRADES))
            .flatMap(List::stream)
            .toList();

    private final FileName file;
    private final ReadHints hints;
    private final Map<List<String>, Layout> layouts = new LinkedHashMap<>();
    private final List<Row> sample = new ArrayList<>();
    private final Map<DateOrder, Integer> orders = new EnumMap<>(DateOrder.class);
    private final Map<DecimalMark, Integer> marks = new EnumMap<>(DecimalMark.class);
    private final ClockWidth clock = new ClockWidth();
    private boolean needsOrder;
    private boolean needsMark;
    private boolean hasPoints;
    private int unusable;

    /** Starts without rows. */
    public Survey(FileName file, ReadHints hints) {
        this.file = file;
        this.hints = hints;
    }

    /** Takes the next row. Returns whether more are needed. */
    public boolean add(Row row) {
        Layout layout = layoutOf(row);
        if (!layout.isUsable()) {
            return ++unusable < MAX_UNUSABLE;
        }
        for (ColumnRole role : List.of(ColumnRole.DATE, ColumnRole.TIME)) {
            String text = row.text(layout.column(role));
            needsOrder |= DateText.needsOrder(text);
            DateText.orderOf(text).ifPresent(order -> orders.merge(order, 1, Integer::sum));
        }
        clock.add(row.text(layout.column(ColumnRole.TIME)));
        NUMBERS.stream()
                .filter(layout::has)
                .map(role -> row.text(layout.column(role)))
                .forEach(text -> {
                    needsMark |= text.contains(",");
                    hasPoints |= text.contains(".");
                    NumberText.markOf(text).ifPresent(mark -> marks.merge(mark, 1, Integer::sum));
                });
        if (sample.size() < SAMPLE) {
            return sample.add(row);
        }
        return (needsOrder && order().isEmpty())
                || (needsMark && mark().isEmpty())
                || (layout.has(ColumnRole.DATE) && hints.timeUnit().isEmpty() && clock.isOpen());
    }

    /** Whether time runs backwards in the first rows. Rows of the same time are then in reverse order too. */
    public boolean isNewestFirst() {
        Map<Layout, TimeText> readers = new HashMap<>();
        long[] times = sample.stream()
                .flatMapToLong(row -> timeOf(row, readers.computeIfAbsent(layoutOf(row), this::times)))
                .toArray();
        long back = IntStream.range(1, times.length)
                .filter(row -> times[row] < times[row - 1])
                .count();
        long forward = IntStream.range(1, times.length)
                .filter(row -> times[row] > times[row - 1])
                .count();
        return back > 4 * forward;
    }

    /**
     * Creates the reader for all rows of the file.
     *
     * @param notes receives sentences on how the file is understood, possibly more than once
     * @throws IllegalArgumentException if no row had the columns of a tick, or if a column has two readings
     */
    public RowReader reader(SymbolCache symbols, Consumer<String> notes) {
        if (sample.isEmpty() && !layouts.isEmpty()) {
            throw new IllegalArgumentException(
                    layouts.values().iterator().next().problem());
        }
        layouts.values()
                .forEach(layout -> ColumnTrends.check(
                        layout,
                        sample.stream()
                                .filter(row -> layoutOf(row).equals(layout))
                                .toList()));
        order().filter(order -> needsOrder)
                .ifPresent(order -> notes.accept(
                        "dates begin with the " + (order == DateOrder.DMY ? "day" : "month") + " (--date-order)"));
        mark().filter(mark -> needsMark)
                .ifPresent(mark -> notes.accept("a comma in a number separates "
                        + (mark == DecimalMark.COMMA ? "decimals" : "thousands") + " (--decimal-mark)"));
        if (hasPoints && mark().isEmpty()) {
            notes.accept("a point in a number separates decimals, not thousands (--decimal-mark)");
        }
        return new RowReader(this, hints.symbol().orElseGet(file::symbol), symbols, notes);
    }

    /** The kind of data in the file, judged by its first row. */
    public FileContent content() {
        Optional<Layout> first = sample.stream().findFirst().map(this::layoutOf);
        return new FileContent(
                first.map(Layout::content).orElse(FileContent.TRADES),
                first.filter(layout -> !layout.has(ColumnRole.SYMBOL)).isPresent()
                        && hints.symbol().isEmpty()
                        && file.hasOwnSymbol());
    }

    /** The rows of a table have one layout. Messages in JSON have one for each list of names. */
    Layout layoutOf(Row row) {
        if (layouts.size() > MAX_LAYOUTS) {
            throw new IllegalArgumentException("the rows have more than " + MAX_LAYOUTS + " different sets of fields");
        }
        return layouts.computeIfAbsent(row.names(), names -> new Layout(file, row, hints.columns()));
    }

    List<Row> sample() {
        return sample;
    }

    CodedColumns codes(Layout layout, Consumer<String> notes) {
        SaleConditions conditions = new SaleConditions();
        for (Row row : sample) {
            byte[] text = row.text(layoutOf(row).column(ColumnRole.CONDITIONS)).getBytes(StandardCharsets.UTF_8);
            conditions.sample(text, 0, text.length);
        }
        return new CodedColumns(layout, conditions, notes);
    }

    TimeText times(Layout layout) {
        return new TimeText(file, layout, hints, order(), clock);
    }

    Optional<DecimalMark> mark() {
        return hints.decimalMark().or(() -> mostFrequent(marks));
    }

    private Optional<DateOrder> order() {
        return hints.dateOrder().or(() -> mostFrequent(orders));
    }

    private static <T> Optional<T> mostFrequent(Map<T, Integer> counts) {
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    private static LongStream timeOf(Row row, TimeText times) {
        try {
            return LongStream.of(times.read(row));
        } catch (InvalidRow reportedLater) {
            return LongStream.empty();
        }
    }
}
