package dev.bourse.files.format;

import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.files.record.TickSink;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import org.jspecify.annotations.Nullable;

/**
 * The ticks of an ITCH stream. Executions of visible orders (E, C), trades of hidden orders (P) and crosses (Q) become
 * ticks, and a broken trade (B) becomes a cancel. E has only the reference of its order, so open orders are tracked
 * with A, F, U, X and D. New instruments get 4 price decimals and no size decimals.
 *
 * <p>A message of an unknown type is skipped by its length. If it has none, the rest of the stream counts as one
 * rejected record.
 */
final class ItchTicks implements RecordFormat {
    /** 8 million open orders take about 300 MB. */
    private static final int MAX_ORDERS = 1 << 23;

    private final ItchMessage message = new ItchMessage();
    private final ItchOrders orders = new ItchOrders(MAX_ORDERS);
    private final SymbolCache symbols;
    private final long midnight;

    /** The instruments that have traded, by locate code, because a broken trade has no symbol. */
    private final @Nullable Instrument[] traded = new Instrument[1 << 16];

    private boolean lost;

    ItchTicks(SymbolCache symbols, long midnight) {
        this.symbols = symbols;
        this.midnight = midnight;
    }

    @Override
    public long tradeId() {
        return message.matchNumber();
    }

    @Override
    public int window() {
        return ItchMessage.MAX_BYTES;
    }

    @Override
    public int take(byte[] bytes, int from, int to, boolean end, TickSink sink, RecordCounters counters) {
        int at = from;
        while (!lost && to - at >= ItchMessage.HEAD_BYTES) {
            int length = message.wrap(bytes, at).length();
            int start = at + ItchMessage.PREFIX_BYTES;
            if (length == 0) {
                counters.count(RecordVerdict.UNKNOWN_MESSAGE, bytes, at, to);
                lost = true;
            } else if (start + length > to) {
                break;
            } else {
                at = start + length;
                counters.count(evaluate(sink), bytes, start, at);
            }
        }
        if (lost) {
            return to;
        }
        if (end && at < to) {
            counters.count(RecordVerdict.TRUNCATED, bytes, at, to);
            return to;
        }
        return at;
    }

    private RecordVerdict evaluate(TickSink sink) {
        if (!message.isValid()) {
            return RecordVerdict.UNKNOWN_MESSAGE;
        }
        if (!message.hasValidTime()) {
            return RecordVerdict.TIME_RANGE;
        }
        return switch (message.type()) {
            case 'A', 'F' -> add();
            case 'E', 'C', 'X', 'D', 'U' -> change(sink);
            case 'P' -> print(sink);
            case 'Q' -> message.shares() == 0 ? RecordVerdict.EMPTY_CROSS : print(sink);
            case 'B' -> breakTrade(sink);
            default -> RecordVerdict.REFERENCE;
        };
    }

    private RecordVerdict add() {
        Instrument instrument = instrument();
        if (instrument == null) {
            return symbolRefusal();
        }
        if (message.price() == 0) {
            return RecordVerdict.PRICE_RANGE;
        }
        return hasValidShares() ? open(message.reference(), instrument) : RecordVerdict.SIZE_RANGE;
    }

    private RecordVerdict open(long reference, Instrument instrument) {
        boolean added = orders.add(reference, instrument, message.price(), (int) message.shares());
        return added ? RecordVerdict.BOOK : RecordVerdict.ORDERS_FULL;
    }

    private RecordVerdict change(TickSink sink) {
        int order = orders.find(message.reference());
        Instrument instrument = order < 0 ? null : orders.instrument(order);
        if (instrument == null) {
            return RecordVerdict.UNKNOWN_ORDER;
        }
        if (message.type() == 'D') {
            orders.remove(order);
            return RecordVerdict.BOOK;
        }
        if (!hasValidShares()) {
            return RecordVerdict.SIZE_RANGE;
        }
        return message.type() == 'U' ? replace(order, instrument) : reduce(order, instrument, sink);
    }

    private RecordVerdict replace(int order, Instrument instrument) {
        if (message.price() == 0) {
            return RecordVerdict.PRICE_RANGE;
        }
        orders.remove(order);
        return open(message.newReference(), instrument);
    }

    private RecordVerdict reduce(int order, Instrument instrument, TickSink sink) {
        if (message.shares() > orders.remaining(order)) {
            return RecordVerdict.OVERFILLED;
        }
        long restingPrice = orders.price(order);
        orders.reduce(order, (int) message.shares());
        return switch (message.type()) {
            case 'E' -> tick(instrument, restingPrice, sink);
            case 'C' -> message.isPrintable() ? tick(instrument, message.price(), sink) : RecordVerdict.NOT_PRINTABLE;
            default -> RecordVerdict.BOOK;
        };
    }

    private boolean hasValidShares() {
        return message.shares() > 0 && message.shares() <= Integer.MAX_VALUE;
    }

    private RecordVerdict print(TickSink sink) {
        Instrument instrument = instrument();
        return instrument == null ? symbolRefusal() : tick(instrument, message.price(), sink);
    }

    private RecordVerdict tick(Instrument instrument, long price, TickSink sink) {
        long shares = message.shares();
        if (price == 0) {
            return RecordVerdict.PRICE_RANGE;
        }
        if (shares <= 0 || shares > Instrument.MAX_SIZE) {
            return RecordVerdict.SIZE_RANGE;
        }
        traded[message.locate()] = instrument;
        sink.tick(instrument.id(), time(), price, shares, TickFlags.TRADE);
        return RecordVerdict.ACCEPTED;
    }

    private RecordVerdict breakTrade(TickSink sink) {
        Instrument instrument = traded[message.locate()];
        if (instrument == null) {
            return RecordVerdict.UNKNOWN_TRADE;
        }
        sink.tick(instrument.id(), time(), 0, 0, TickFlags.CANCEL);
        return RecordVerdict.ACCEPTED;
    }

    private long time() {
        return midnight + message.nanoOfDay() / 1_000_000;
    }

    private @Nullable Instrument instrument() {
        byte[] bytes = message.buffer();
        int start = message.stockStart();
        int end = message.stockEnd();
        Instrument known = symbols.find(bytes, start, end);
        return known != null ? known : symbols.findOrAdd(bytes, start, end, TickFormat.PRICE_DECIMALS, 0);
    }

    private RecordVerdict symbolRefusal() {
        return SymbolCache.refusal(message.buffer(), message.stockStart(), message.stockEnd());
    }
}
