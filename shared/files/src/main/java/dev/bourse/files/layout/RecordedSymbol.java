package dev.bourse.files.layout;

import dev.bourse.files.format.Digits;
import dev.bourse.files.record.InstrumentDirectory;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.Split;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a symbol only after all rows: its decimals, its cancelled trades, and whether it has trades at
 * all. One thread adds the ticks. After {@link #resolve}, any thread can convert them.
 */
public final class RecordedSymbol {
    /** A cancel only matches a trade within this time, because many venues restart their ids each day. */
    private static final long CANCEL_WITHIN = Duration.ofDays(1).toNanos();

    private final String symbol;
    private final DecimalsChoice prices = new DecimalsChoice();
    private final DecimalsChoice sizes = new DecimalsChoice();

    /** By trade id: maps the time of each cancel to the time of its trade, which is -1 until the trade is found. */
    private final Map<Long, TreeMap<Long, Long>> cancels = new HashMap<>();

    private final Map<Long, Split> splits = new TreeMap<>();
    private final NavigableMap<Long, BigDecimal> dividends = new TreeMap<>();
    private boolean hasTrades;
    private boolean hasCancelTicks;
    private boolean mayRepeat;
    private long lastId;
    private long lastNanos;
    private long lastOrigin;
    private @Nullable Instrument instrument;
    private int priceDecimals;
    private int sizeDecimals;
    private int extraDecimals;

    /** Starts without ticks. */
    public RecordedSymbol(String symbol) {
        this.symbol = symbol;
    }

    /** Records a tick, and may give it an id for sorting. */
    public void add(FileTick tick) {
if (TickFlags.closesBar(tick.flags)) {
for (int index = FileTick.OPEN; index <= FileTick.LOW; index++) {
prices.add(tick.values[index], tick.decimals(index));
}
} else {
place(tick);
}
        hasTrades |= TickFlags.isTrade(tick.flags);
        if (isCancelById(tick)) {
            cancels.computeIfAbsent(tick.id, id -> new TreeMap<>()).put(tick.nanos, -1L);
        } else if (TickFlags.kind(tick.flags) == TickFlags.SPLIT) {
            splits.computeIfAbsent(
                    tick.nanos / FileTick.MILLI, millis -> new Split(millis * 1_000, tick.price, tick.size));
        } else {
            hasCancelTicks |= TickFlags.kind(tick.flags) == TickFlags.CANCEL;
            prices.add(tick.price, tick.priceDecimals);
            sizes.add(tick.size, tick.sizeDecimals);
        }
    }

    /** Takes note of a dividend. Returns false if another row has one at the same time. */
    public boolean addDividend(FileTick tick) {
        return dividends.putIfAbsent(tick.millis(), BigDecimal.valueOf(tick.price, tick.priceDecimals)) == null;
    }

    /** The dividends by their times in milliseconds since 1970. */
    public NavigableMap<Long, BigDecimal> dividends() {
        return Collections.unmodifiableNavigableMap(dividends);
    }

    /**
     * Sets the id that orders ticks of the same time. A quote stays after the trade that it follows in the file. A
     * cancel without an id sorts last, unless it already sorts after such a trade.
     */
    private void place(FileTick tick) {
        boolean followsTrade = tick.nanos == lastNanos && tick.origin > lastOrigin;
        if (TickFlags.isQuote(tick.flags)) {
            tick.id = tick.id == FileTick.NO_ID && followsTrade ? lastId : tick.id;
        } else if (tick.id != FileTick.NO_ID) {
            mayRepeat |= tick.id <= lastId;
            lastId = tick.id;
        } else if (TickFlags.kind(tick.flags) == TickFlags.CANCEL && (!followsTrade || lastId > 0)) {
            tick.id = FileTick.LAST;
        }
        if (TickFlags.isTrade(tick.flags)) {
            lastNanos = tick.nanos;
            lastOrigin = tick.origin;
        }
    }

    /** Finds or adds the instrument. If it is known with fewer decimals, the ticks get extra ones. */
    public Optional<Instrument> resolve(InstrumentDirectory directory, OptionalInt ofPrices, OptionalInt ofSizes) {
        InstrumentDraft draft =
                new InstrumentDraft(symbol, ofPrices.orElse(prices.best()), ofSizes.orElse(sizes.best()), 1, 1, 0);
        Optional<Instrument> found = directory.find(symbol).or(() -> directory.findOrAdd(draft));
        found.ifPresent(known -> {
            instrument = known;
            priceDecimals = Math.max(draft.priceDecimals(), known.priceDecimals());
            sizeDecimals = Math.max(draft.sizeDecimals(), known.sizeDecimals());
            extraDecimals =
                    TickFlags.extraDecimals(priceDecimals - known.priceDecimals(), sizeDecimals - known.sizeDecimals());
        });
        return found;
    }

    /** Whether all values are exact with the decimals of the instrument. */
    public boolean isExact() {
        return instrument == null || (prices.holdsAll(priceDecimals) && sizes.holdsAll(sizeDecimals));
    }

    /** Whether some of the ticks can still be dropped. */
    public boolean mayLoseTicks() {
        return mayRepeat || hasCancels() || instrument == null || !isExact();
    }

    /** The splits in the order of their times. */
    public List<Split> splits() {
        return List.copyOf(splits.values());
    }

    /** Whether trades may be repeated. False if the ids rise from row to row, or if there are none. */
    public boolean mayRepeat() {
        return mayRepeat;
    }

    /** Whether a row cancels a trade by its id. */
    public boolean hasCancels() {
        return !cancels.isEmpty();
    }

    /** Whether a row cancels a trade by its time, price and size. */
    public boolean hasCancelTicks() {
        return hasCancelTicks;
    }

    /**
     * Called for each tick in a second pass in time order, to match each cancel with the last trade that has its id.
     */
    public void matchCancel(FileTick tick) {
        Map.Entry<Long, Long> cancel = nextCancel(tick);
        if (cancel != null && TickFlags.isTrade(tick.flags) && cancel.getKey() - tick.nanos <= CANCEL_WITHIN) {
            Objects.requireNonNull(cancels.get(tick.id)).put(cancel.getKey(), tick.nanos);
        }
    }

    /** Gives an accepted tick the id and the decimals of its instrument. Any other tick stays as it is. */
    public RecordVerdict convert(FileTick tick) {
        if (instrument == null) {
            return RecordVerdict.UNKNOWN_SYMBOL;
        }
        Map.Entry<Long, Long> cancel = nextCancel(tick);
        if (cancel != null && (isCancelById(tick) || cancel.getValue() == tick.nanos)) {
            return cancel.getValue() < 0 ? RecordVerdict.UNKNOWN_TRADE : RecordVerdict.BROKEN_TRADE;
        }
tick.bar = null;
if (TickFlags.kind(tick.flags) == TickFlags.DIVIDEND) {
tick.bar = BarRecord.amount(BarRecord.Kind.DIVIDEND, tick.millis(), BigDecimal.valueOf(tick.price, tick.priceDecimals));
} else if (TickFlags.kind(tick.flags) != TickFlags.SPLIT) {
            long price = DecimalsChoice.convert(tick.price, tick.priceDecimals, priceDecimals);
            long size = DecimalsChoice.convert(tick.size, tick.sizeDecimals, sizeDecimals);
            if (Digits.isFault(price) || Digits.isFault(size)) {
                return Digits.isFault(price) ? Digits.ofPrice(price) : Digits.ofSize(size);
            }
RecordVerdict verdict = TickFlags.closesBar(tick.flags) ? convertBar(tick, price, size) : RecordVerdict.ACCEPTED;
if (verdict != RecordVerdict.ACCEPTED) {
return verdict;
}
            tick.price = price;
            tick.priceDecimals = priceDecimals;
            tick.size = size;
            tick.sizeDecimals = sizeDecimals;
            tick.flags |= extraDecimals | (hasTrades && TickFlags.isQuote(tick.flags) ? TickFlags.NO_LAST : 0);
        }
        tick.instrument = instrument.id();
        return RecordVerdict.ACCEPTED;
    }

    private RecordVerdict convertBar(FileTick tick, long close, long size) {
        for (int index = FileTick.OPEN; index <= FileTick.LOW; index++) {
            long price = DecimalsChoice.convert(tick.values[index], tick.decimals(index), priceDecimals);
            if (Digits.isFault(price)) {
                return Digits.ofPrice(price);
            }
            tick.set(index, price, priceDecimals);
        }
        tick.price = close;
        tick.priceDecimals = priceDecimals;
        BigDecimal volume = BigDecimal.valueOf(size, sizeDecimals);
        BigDecimal turnover = tick.value(FileTick.VWAP).multiply(volume);
        tick.bar = BarRecord.of(
                (tick.flags & TickFlags.DAILY_BAR) == 0 ? BarRecord.Kind.INTRADAY : BarRecord.Kind.DAILY,
                tick.start / FileTick.MILLI,
                tick.millis() + 1,
                tick.prices(),
                new Bar.Totals(volume, BigDecimal.ZERO, BigDecimal.ZERO, turnover, tick.values[FileTick.TRADES]),
                (tick.flags & TickFlags.NO_VOLUME) | (tick.values[FileTick.VWAP] == 0 ? 0 : BarRecord.HAS_TURNOVER));
        return RecordVerdict.ACCEPTED;
    }

    /** A tick as time, symbol, price and size. */
    public String describe(FileTick tick) {
        return String.join(
                ",",
                Instant.EPOCH.plusNanos(tick.nanos).toString(),
                symbol,
                BigDecimal.valueOf(tick.price, tick.priceDecimals).toPlainString(),
                BigDecimal.valueOf(tick.size, tick.sizeDecimals).toPlainString());
    }

    private Map.@Nullable Entry<Long, Long> nextCancel(FileTick tick) {
        TreeMap<Long, Long> ofId = cancels.isEmpty() || TickFlags.isQuote(tick.flags) ? null : cancels.get(tick.id);
        return ofId == null ? null : ofId.ceilingEntry(tick.nanos);
    }

    private static boolean isCancelById(FileTick tick) {
        return TickFlags.kind(tick.flags) == TickFlags.CANCEL && tick.id != FileTick.NO_ID && tick.id != FileTick.LAST;
    }

    @Override
    public String toString() {
        return symbol + " has " + priceDecimals + " decimals in prices and " + sizeDecimals + " in sizes";
    }
}
