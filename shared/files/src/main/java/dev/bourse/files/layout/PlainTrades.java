package dev.bourse.files.layout;

import dev.bourse.files.record.ByteSearch;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A shortcut for the rows of which large files consist: one valid trade with simple numbers. A source fills the cells,
 * and they become a tick without a {@link Row}. The meaning of a word or of a second comes from the general readers,
 * and is remembered. The shortcut rejects nothing: it declines a row, which then goes to the {@link RowReader}. Used by
 * one thread.
 */
public final class PlainTrades {
    /** The columns that set flags. Those that can turn a row into something other than a trade come first. */
    private static final List<ColumnRole> CODED = List.of(
            ColumnRole.KIND,
            ColumnRole.SUSPICIOUS,
            ColumnRole.CANCELLED,
            ColumnRole.CORRECTION,
            ColumnRole.SIDE,
            ColumnRole.MAKER_SIDE,
            ColumnRole.CONDITION_MASK,
            ColumnRole.CONDITIONS);

    private static final Set<ColumnRole> OTHERS = Set.of(
            ColumnRole.TIME, ColumnRole.SYMBOL, ColumnRole.PRICE, ColumnRole.SIZE, ColumnRole.ID, ColumnRole.VENUE);

    private final Layout layout;
    private final TimeText times;
    private final SameSecondParser seconds;
    private final Cell[] cells;
    private final Cell time;
    private final Cell price;
    private final Cell size;
    private final Cell id;
    private final MeaningCache symbols;
    private final @Nullable MeaningCache venues;
    private final MeaningCache[] coded;
    private final Supplier<Row> timeAsRow;
    private final ObjLongConsumer<FileTick> sink;
    private final FileTick tick = new FileTick();

    /** @param sink gets each tick, which has no origin yet, and the number of its row */
    PlainTrades(
            Layout layout,
            TimeText times,
            CodedColumns codes,
            ToLongFunction<Row> symbol,
            ObjLongConsumer<FileTick> sink) {
        this.layout = layout;
        this.times = times;
        this.seconds = new SameSecondParser(times, layout.column(ColumnRole.TIME));
        this.sink = sink;
        this.cells = new Cell[layout.names().size()];
        Arrays.setAll(cells, column -> new Cell(Cell.Use.NONE));
        this.time = use(ColumnRole.TIME, Cell.Use.TIME);
        this.price = use(ColumnRole.PRICE, Cell.Use.AMOUNT);
        this.size = use(ColumnRole.SIZE, Cell.Use.AMOUNT);
        this.id = use(ColumnRole.ID, Cell.Use.ID);
        this.timeAsRow = () -> rowWithOnly(time, ColumnRole.TIME);
        this.symbols = new MeaningCache(ColumnRole.SYMBOL, symbol);
        this.venues = layout.has(ColumnRole.VENUE)
                ? new MeaningCache(ColumnRole.VENUE, row -> Integer.toUnsignedLong(codes.venue(row)))
                : null;
        this.coded = CODED.stream()
                .filter(layout::has)
                .map(role -> new MeaningCache(role, row -> flags(codes, row)))
                .toArray(MeaningCache[]::new);
    }

    /** Whether the shortcut supports a layout: it has trades, and each of its columns can be read on its own. */
    static boolean suits(Layout layout) {
        return layout.has(ColumnRole.PRICE)
                && Arrays.stream(ColumnRole.values())
                        .filter(layout::has)
                        .allMatch(role -> CODED.contains(role) || OTHERS.contains(role))
                && !(layout.has(ColumnRole.SIDE) && layout.has(ColumnRole.MAKER_SIDE))
                && !(layout.has(ColumnRole.CONDITIONS) && layout.has(ColumnRole.CONDITION_MASK));
    }

    /** Creates the cell of a role. If the role has no column, the cell always reads as 0 or as an empty word. */
    private Cell use(ColumnRole role, Cell.Use use) {
        Cell cell = new Cell(use);
        cell.set(Cell.Type.NUMBER, 0, 0);
        if (layout.has(role)) {
            cells[layout.column(role)] = cell;
        }
        return cell;
    }

    private static long flags(CodedColumns codes, Row row) {
        int kind = codes.kind(row);
        return kind < 0 || !TickFlags.isTrade(kind) || codes.isSet(row, ColumnRole.SUSPICIOUS) || codes.isBroken(row)
                ? Cell.NOT_PLAIN
                : kind | codes.flags(row);
    }

    /** The cell that a source fills for a column. */
    public Cell cell(int column) {
        return cells[column];
    }

    /** Passes on the trade in the cells. Returns false if they have no plain trade. */
    public boolean take(long number) {
        // The symbol is last, since only a valid row may add one.
        tick.symbol = (int) (readAllButSymbol() ? symbols.meaning() : Cell.NOT_PLAIN);
        if (tick.symbol < 0) {
            return false;
        }
        sink.accept(tick, number);
        return true;
    }

    /** Whether the row is a plain trade. Its symbol is not checked. */
    boolean isPlain(Row row) {
        for (int column = 0; column < cells.length; column++) {
            cells[column].setText(row.bytes(), row.from(column), row.to(column));
        }
        return row.cells() == cells.length && readAllButSymbol();
    }

    private boolean readAllButSymbol() {
        tick.flags = 0;
        for (MeaningCache column : coded) {
            tick.flags |= (int) column.meaning();
            if (tick.flags < 0) {
                return false;
            }
        }
        tick.price = price.amount();
        tick.priceDecimals = price.decimals + layout.impliedDecimals(ColumnRole.PRICE);
        tick.size = size.amount();
        tick.sizeDecimals = size.decimals + layout.impliedDecimals(ColumnRole.SIZE);
        tick.nanos = nanos();
        long number = id.whole();
        long venue = venues == null ? 0 : venues.meaning();
        tick.id = venues == null ? number : CodedColumns.atVenue(number, (int) venue);
        return (tick.price | tick.size | tick.nanos | number | venue) >= 0
                && (tick.price | tick.size) != 0
                && Math.max(tick.price, tick.size) <= Instrument.MAX_PRICE;
    }

    private long nanos() {
        try {
            return switch (time.type) {
                case INSTANT -> TimeText.ofInstant(time.value);
                case LOCAL_TIME -> times.ofLocal(time.value);
                case NUMBER, TEXT -> ofWritten();
            };
        } catch (InvalidRow reportedLater) {
            return Cell.NOT_PLAIN;
        }
    }

    private long ofWritten() {
        long nanos = times.ofCount(time.whole());
        if (nanos >= 0 && (time.type == Cell.Type.NUMBER || time.bytes[time.from] != '0')) {
            return nanos;
        }
        if (time.type == Cell.Type.NUMBER) {
            byte[] digits = Long.toString(time.value).getBytes(StandardCharsets.US_ASCII);
            time.setText(digits, 0, digits.length);
        }
        return seconds.read(time.bytes, time.from, time.to, timeAsRow);
    }

    /** A row for the general readers, whose other cells are empty. */
    private Row rowWithOnly(Cell cell, ColumnRole role) {
        if (ByteSearch.find(cell.bytes, cell.from, cell.to, Row.SEPARATOR) < cell.to) {
            throw new InvalidRow(RecordVerdict.MALFORMED, "the cell contains a separator");
        }
        int before = Math.max(0, layout.column(role));
        byte[] joined = new byte[before + cell.to - cell.from];
        Arrays.fill(joined, 0, before, (byte) Row.SEPARATOR);
        System.arraycopy(cell.bytes, cell.from, joined, before, cell.to - cell.from);
        return new Row(0, layout.names(), joined);
    }

    /** A text and what it means. Entries with the same hash form a chain. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record CacheEntry(
            long head, byte[] text, long meaning, @Nullable CacheEntry next) {}

    /** Remembers the meanings of a column's texts, in bounded memory. */
    private final class MeaningCache {
        private static final int SLOTS = 1 << 14;
        private static final int MAX_CHAIN = 4;
        private static final int MAX_BYTES = 64;

        private final ColumnRole role;
        private final Cell cell;
        private final ToLongFunction<Row> reader;
        private final @Nullable CacheEntry[] slots = new CacheEntry[SLOTS];

        MeaningCache(ColumnRole role, ToLongFunction<Row> reader) {
            this.role = role;
            this.cell = use(role, Cell.Use.WORD);
            this.reader = reader;
        }

        long meaning() {
            int length = cell.to - cell.from;
            long head = ByteSearch.head(cell.bytes, cell.from, cell.to);
            long tail = length > Long.BYTES ? ByteSearch.head(cell.bytes, cell.to - Long.BYTES, cell.to) : 0;
            int slot = ByteSearch.hash(head + 31 * tail) & (SLOTS - 1);
            int chain = 0;
            for (CacheEntry entry = slots[slot]; entry != null; entry = entry.next, chain++) {
                if (entry.head == head
                        && entry.text.length == length
                        && (length <= Long.BYTES
                                || Arrays.equals(entry.text, 0, length, cell.bytes, cell.from, cell.to))) {
                    return entry.meaning;
                }
            }
            long meaning = read();
            if (chain < MAX_CHAIN && length <= MAX_BYTES) {
                slots[slot] =
                        new CacheEntry(head, Arrays.copyOfRange(cell.bytes, cell.from, cell.to), meaning, slots[slot]);
            }
            return meaning;
        }

        private long read() {
            try {
                return reader.applyAsLong(rowWithOnly(cell, role));
            } catch (InvalidRow reportedLater) {
                return Cell.NOT_PLAIN;
            }
        }
    }
}
