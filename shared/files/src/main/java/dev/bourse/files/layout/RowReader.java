package dev.bourse.files.layout;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.market.csv.Csv;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the rows of one file into ticks, using what its {@link Survey} has detected. Used by one thread. */
public final class RowReader {
    /** Begins a note on something that can make the result of a backtest wrong. */
    public static final String DOUBT = "for backtests: ";

    /** yfinance has these in the time column of its second and third line. */
    private static final Set<String> FURTHER_HEADERS = Set.of("Ticker", "Date", "Datetime");

    private final Survey survey;
    private final String symbolOfFile;
    private final byte[] symbolBytes;
    private final SymbolCache symbols;
    private final Consumer<String> notes;
    private final Map<List<String>, Shape> shapes = new HashMap<>();
    private @Nullable Shape last;
    private long venueNanos;

    /** The readers for rows that have the same column names. */
    private final class Shape {
        private final List<String> names;
        private final Layout layout;
        private final TimeText times;
        private final SameSecondParser shortcut;
        private final RowTicks ticks;
        private final boolean hasReceiveTime;
        private final boolean hasBarsOrSplits;
        private boolean described;

        /**
         * In a file without dividends, the column of the adjusted close. Cleared once it has differed from the close.
         */
        private int adjusted;

        Shape(Row first) {
            names = first.names();
            layout = survey.layoutOf(first);
            times = survey.times(layout);
            shortcut = new SameSecondParser(times, layout.column(ColumnRole.TIME));
            ticks = new RowTicks(layout, new NumberText(survey.mark()), survey.codes(layout, notes), notes);
            adjusted = layout.has(ColumnRole.DIVIDEND) ? Layout.NONE : layout.unused("adj(usted)?close");
            hasReceiveTime =
                    layout.has(ColumnRole.TIME) && layout.name(ColumnRole.TIME).equals(Row.RECEIVED);
            hasBarsOrSplits = layout.has(ColumnRole.CLOSE)
                    || Stream.of(ColumnRole.PRICE, ColumnRole.BID, ColumnRole.ASK)
                            .noneMatch(layout::has);
        }
    }

    RowReader(Survey survey, String symbolOfFile, SymbolCache symbols, Consumer<String> notes) {
        this.survey = survey;
        this.symbolOfFile = symbolOfFile;
        this.symbolBytes = symbolOfFile.getBytes(StandardCharsets.UTF_8);
        this.symbols = symbols;
        this.notes = notes;
    }

    /**
     * Passes on the ticks of a row, if the whole row is valid.
     *
     * @throws InvalidRow if the row is rejected
     */
    public RecordVerdict read(Row row, long origin, Consumer<FileTick> sink) {
        Shape shape = last;
        if (shape == null || !shape.names.equals(row.names())) {
            shape = shapes.computeIfAbsent(row.names(), names -> new Shape(row));
            last = shape;
        }
        try {
            RecordVerdict verdict = shape.ticks.read(row);
            if (verdict == RecordVerdict.ACCEPTED) {
                emit(shape, row, origin, sink);
            }
            return verdict;
        } catch (InvalidRow invalid) {
            // A spreadsheet writes #N/A or ##### for a lost value, which is no comment.
            if (row.toString().matches("[, ]*|(?!#[#A-Z/0!?]+,)#.*")) {
                return RecordVerdict.BLANK;
            }
            if (row.toString().equals(String.join(",", row.names()))
                    || FURTHER_HEADERS.contains(row.text(shape.layout.column(ColumnRole.TIME)))) {
                return RecordVerdict.HEADER;
            }
            throw invalid;
        }
    }

    /**
     * The shortcut for a table, if most of its first rows are plain trades. Call it before the first row.
     *
     * @param sink gets each tick, which has no origin yet, and the number of its row
     */
    public Optional<PlainTrades> plainTrades(ObjLongConsumer<FileTick> sink) {
        List<Row> sample = survey.sample();
        if (sample.isEmpty() || survey.mark().equals(Optional.of(ReadHints.DecimalMark.COMMA))) {
            return Optional.empty();
        }
        Layout layout = survey.layoutOf(sample.getFirst());
        if (!PlainTrades.suits(layout) || sample.stream().noneMatch(this::describesFile)) {
            return Optional.empty();
        }
        PlainTrades trades = new PlainTrades(
                layout, survey.times(layout), survey.codes(layout, notes), row -> symbol(layout, row), sink);
        return 2 * sample.stream().filter(trades::isPlain).count() > sample.size()
                ? Optional.of(trades)
                : Optional.empty();
    }

    /** Whether a row is accepted. The first such row produces the notes on how the file is understood. */
    private boolean describesFile(Row row) {
        try {
            return read(row, 0, tick -> {}) == RecordVerdict.ACCEPTED;
        } catch (InvalidRow reportedLater) {
            return false;
        }
    }

    private void emit(Shape shape, Row row, long origin, Consumer<FileTick> sink) {
        long nanos = shape.hasBarsOrSplits ? shape.times.read(row) : shape.shortcut.read(row);
        long local = shape.hasBarsOrSplits ? shape.times.local(nanos) : FileTick.NOT_LOCAL;
        int symbol = symbol(shape.layout, row);
        if (!shape.described) {
            describe(shape, row, nanos);
        }
        if (shape.adjusted != Layout.NONE
                && !row.text(shape.adjusted).equals(row.text(shape.layout.column(ColumnRole.CLOSE)))) {
            notes.accept(DOUBT + "The column " + shape.names.get(shape.adjusted)
                    + " is not used, and there is no dividend column, so returns exclude dividends.");
            shape.adjusted = Layout.NONE;
        }
        if (!shape.hasReceiveTime) {
            venueNanos = nanos;
        } else if (venueNanos > 0) {
            // The clock of a recorder can be seconds away from that of the venue.
            notes.accept("a message without a venue timestamp is placed after the last message that has one");
            nanos = venueNanos + 1;
        }
        for (int index = 0; index < shape.ticks.count(); index++) {
            FileTick tick = shape.ticks.tick(index);
            tick.symbol = symbol;
            tick.nanos = nanos;
            tick.local = local;
            tick.flags |= TickFlags.closesBar(tick.flags) && shape.times.wasDate() ? TickFlags.DAILY_BAR : 0;
            tick.origin = origin;
            sink.accept(tick);
        }
    }

    private int symbol(Layout layout, Row row) {
        int column = layout.column(ColumnRole.SYMBOL);
        if (column != Layout.NONE && !row.has(layout.column(ColumnRole.SUFFIX))) {
            return symbol(row.bytes(), row.from(column), row.to(column));
        }
        byte[] bytes = column == Layout.NONE
                ? symbolBytes
                : (row.text(column) + "." + row.text(layout.column(ColumnRole.SUFFIX)))
                        .getBytes(StandardCharsets.UTF_8);
        return symbol(bytes, 0, bytes.length);
    }

    private int symbol(byte[] bytes, int from, int to) {
        if (to - from > 1 && bytes[from] == '^') {
            notes.accept("a leading ^ is removed from symbols, because it is reserved for derived instruments");
            return symbol(bytes, from + 1, to);
        }
        if (to - from > 1
                && bytes[from] == '\''
                && (Csv.startsFormula(bytes[from + 1]) || Character.isDigit(bytes[from + 1]))) {
            // The apostrophe is for spreadsheets, and no part of a symbol such as @ES or 000001.
            return symbol(bytes, from + 1, to);
        }
        Instrument known = symbols.find(bytes, from, to);
        Instrument instrument = known != null ? known : symbols.findOrAdd(bytes, from, to, 0, 0);
        if (instrument == null) {
            throw new InvalidRow(
                    RecordVerdict.SYMBOL,
                    "symbol must be 1 to 64 ASCII characters without a comma, quote or backslash, but is '"
                            + new String(bytes, from, to - from, StandardCharsets.UTF_8) + "'");
        }
        return instrument.id();
    }

    private void describe(Shape shape, Row row, long nanos) {
        shape.described = true;
        Layout layout = shape.layout;
        notes.accept(layout.toString());
        int terms = layout.unused(
                "(contract)?multiplier|pointvalue|contractsize|currency|strike(price)?|expir(y|ation)(date)?|lotsize");
        if (terms != Layout.NONE) {
            notes.accept(DOUBT + "The column " + layout.names().get(terms) + " is not used (see --instruments).");
        }
        notes.accept(shape.times.form() + ": '" + row.text(layout.column(ColumnRole.TIME)) + "' is "
                + Instant.EPOCH.plusNanos(nanos));
        if (!layout.has(ColumnRole.SYMBOL)) {
            notes.accept("no symbol column, using " + symbolOfFile + " (--symbol)");
        }
        if (layout.has(ColumnRole.CLOSE)) {
            notes.accept("bars shorter than the input bars are not meaningful"
                    + (layout.has(ColumnRole.TRADES) ? "" : ", and trades are not counted"));
        } else if (layout.has(ColumnRole.PRICE)
                && !layout.has(ColumnRole.SIZE)
                && !layout.has(ColumnRole.SIGNED_SIZE)) {
            notes.accept("no size column, so all volumes are 0");
        }
    }
}
