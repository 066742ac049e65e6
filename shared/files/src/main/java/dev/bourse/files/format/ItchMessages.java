package dev.bourse.files.format;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.files.record.TickSink;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * NASDAQ TotalView-ITCH 5.0. Executions of visible orders (E, C), trades of hidden orders (P) and crosses (Q) become
 * ticks, and a broken trade (B) becomes a cancel. E has only the reference of its order, so open orders are tracked
 * with A, F, U, X and D. New instruments get 4 price decimals and no size decimals.
 */
public final class ItchMessages {
    /** Length of each message by its type, 0 for unknown types. */
    private static final int[] LENGTHS = lengths();

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final long DAY_NANOS = 86_400_000_000_000L;

    /** 8 million open orders take about 300 MB. */
    private static final int MAX_ORDERS = 1 << 23;

    private final SymbolCache symbols;
    private final ItchOrders orders;
    private final long midnight;

    /** The instruments with trades by their locate code, which is all that a broken trade names. */
    private final @Nullable Instrument[] traded = new Instrument[1 << 16];

    private int locate;
    private long matchNumber;

    ItchMessages(SymbolCache symbols, long midnight) {
        this.symbols = symbols;
        this.orders = new ItchOrders(MAX_ORDERS);
        this.midnight = midnight;
    }

    /** Length of a message of this type, 0 if the type is unknown. */
    public static int length(byte type) {
        return type < 0 ? 0 : LENGTHS[type];
    }

    /** The id of the trade in the current message. */
    long matchNumber() {
        return matchNumber;
    }

    /** Evaluates the message at {@code at}, which has the length of its type. */
    RecordVerdict message(byte[] bytes, int at, TickSink sink) {
        long nanos = (long) LONG.get(bytes, at + 3) & 0xffff_ffff_ffffL;
        if (nanos >= DAY_NANOS) {
            return RecordVerdict.TIME_RANGE;
        }
        long time = midnight + nanos / 1_000_000;
        locate = (int) INT.get(bytes, at + 1) >>> 16;
        matchNumber = matchNumberOf(bytes, at);
        return switch (bytes[at]) {
            case 'A', 'F' -> add(bytes, at);
            case 'E' -> execute(bytes, at, time, sink);
            case 'C' -> executeAtPrice(bytes, at, time, sink);
            case 'X' -> cancel(bytes, at);
            case 'D' -> delete(bytes, at);
            case 'U' -> replace(bytes, at);
            case 'P' -> print(bytes, at + 24, unsigned(bytes, at + 20), unsigned(bytes, at + 32), time, sink);
            case 'Q' -> cross(bytes, at, time, sink);
            case 'B' -> breakTrade(time, sink);
            default -> RecordVerdict.REFERENCE;
        };
    }

    private static long matchNumberOf(byte[] bytes, int at) {
        return switch (bytes[at]) {
            case 'B' -> (long) LONG.get(bytes, at + 11);
            case 'E', 'C' -> (long) LONG.get(bytes, at + 23);
            case 'Q' -> (long) LONG.get(bytes, at + 31);
            case 'P' -> (long) LONG.get(bytes, at + 36);
            default -> 0;
        };
    }

    private RecordVerdict breakTrade(long time, TickSink sink) {
        Instrument instrument = traded[locate];
        if (instrument == null) {
            return RecordVerdict.UNKNOWN_TRADE;
        }
        sink.tick(instrument.id(), time, 0, 0, TickFlags.CANCEL);
        return RecordVerdict.ACCEPTED;
    }

    private RecordVerdict add(byte[] bytes, int at) {
        Instrument instrument = instrument(bytes, at + 24);
        if (instrument == null) {
            return SymbolCache.refusal(bytes, at + 24, symbolEnd(bytes, at + 24));
        }
        return open(
                (long) LONG.get(bytes, at + 11), instrument, unsigned(bytes, at + 32), (int) INT.get(bytes, at + 20));
    }

    private RecordVerdict open(long reference, Instrument instrument, long price, int shares) {
        if (price == 0) {
            return RecordVerdict.PRICE_RANGE;
        }
        if (shares <= 0) {
            return RecordVerdict.SIZE_RANGE;
        }
        return orders.add(reference, instrument, price, shares) ? RecordVerdict.BOOK : RecordVerdict.ORDERS_FULL;
    }

    private RecordVerdict execute(byte[] bytes, int at, long time, TickSink sink) {
        int order = orders.find((long) LONG.get(bytes, at + 11));
        return order < 0 ? RecordVerdict.UNKNOWN_ORDER : fill(bytes, at, order, orders.price(order), time, sink);
    }

    private RecordVerdict executeAtPrice(byte[] bytes, int at, long time, TickSink sink) {
        int order = orders.find((long) LONG.get(bytes, at + 11));
        if (order < 0) {
            return RecordVerdict.UNKNOWN_ORDER;
        }
        if (bytes[at + 31] == 'Y') {
            return fill(bytes, at, order, unsigned(bytes, at + 32), time, sink);
        }
        RecordVerdict reduced = reduce(bytes, at, order);
        return reduced == RecordVerdict.BOOK ? RecordVerdict.NOT_PRINTABLE : reduced;
    }

    private RecordVerdict fill(byte[] bytes, int at, int order, long price, long time, TickSink sink) {
        Instrument instrument = orders.instrument(order);
        long shares = unsigned(bytes, at + 19);
        RecordVerdict reduced = reduce(bytes, at, order);
        return reduced == RecordVerdict.BOOK && instrument != null
                ? tick(instrument, time, price, shares, sink)
                : reduced;
    }

    private RecordVerdict cancel(byte[] bytes, int at) {
        int order = orders.find((long) LONG.get(bytes, at + 11));
        return order < 0 ? RecordVerdict.UNKNOWN_ORDER : reduce(bytes, at, order);
    }

    private RecordVerdict reduce(byte[] bytes, int at, int order) {
        int shares = (int) INT.get(bytes, at + 19);
        if (shares <= 0) {
            return RecordVerdict.SIZE_RANGE;
        }
        if (shares > orders.remaining(order)) {
            return RecordVerdict.OVERFILLED;
        }
        orders.reduce(order, shares);
        return RecordVerdict.BOOK;
    }

    private RecordVerdict delete(byte[] bytes, int at) {
        int order = orders.find((long) LONG.get(bytes, at + 11));
        if (order < 0) {
            return RecordVerdict.UNKNOWN_ORDER;
        }
        orders.remove(order);
        return RecordVerdict.BOOK;
    }

    private RecordVerdict replace(byte[] bytes, int at) {
        int order = orders.find((long) LONG.get(bytes, at + 11));
        Instrument instrument = order < 0 ? null : orders.instrument(order);
        if (instrument == null) {
            return RecordVerdict.UNKNOWN_ORDER;
        }
        int shares = (int) INT.get(bytes, at + 27);
        long price = unsigned(bytes, at + 31);
        if (shares <= 0 || price == 0) {
            return shares <= 0 ? RecordVerdict.SIZE_RANGE : RecordVerdict.PRICE_RANGE;
        }
        orders.remove(order);
        return open((long) LONG.get(bytes, at + 19), instrument, price, shares);
    }

    private RecordVerdict cross(byte[] bytes, int at, long time, TickSink sink) {
        long shares = (long) LONG.get(bytes, at + 11);
        return shares == 0
                ? RecordVerdict.EMPTY_CROSS
                : print(bytes, at + 19, shares, unsigned(bytes, at + 27), time, sink);
    }

    private RecordVerdict print(byte[] bytes, int stock, long shares, long price, long time, TickSink sink) {
        Instrument instrument = instrument(bytes, stock);
        return instrument == null
                ? SymbolCache.refusal(bytes, stock, symbolEnd(bytes, stock))
                : tick(instrument, time, price, shares, sink);
    }

    private RecordVerdict tick(Instrument instrument, long time, long price, long shares, TickSink sink) {
        if (price == 0) {
            return RecordVerdict.PRICE_RANGE;
        }
        if (shares <= 0 || shares > Instrument.MAX_SIZE) {
            return RecordVerdict.SIZE_RANGE;
        }
        traded[locate] = instrument;
        sink.tick(instrument.id(), time, price, shares, TickFlags.TRADE);
        return RecordVerdict.ACCEPTED;
    }

    private @Nullable Instrument instrument(byte[] bytes, int stock) {
        int end = symbolEnd(bytes, stock);
        Instrument known = symbols.find(bytes, stock, end);
        return known != null ? known : symbols.findOrAdd(bytes, stock, end, TickFormat.PRICE_DECIMALS, 0);
    }

    /** Symbols have eight characters, padded with spaces on the right. */
    private static int symbolEnd(byte[] bytes, int stock) {
        int end = stock + 8;
        while (end > stock && bytes[end - 1] == ' ') {
            end--;
        }
        return end;
    }

    private static long unsigned(byte[] bytes, int at) {
        return (int) INT.get(bytes, at) & 0xffff_ffffL;
    }

    private static int[] lengths() {
        int[] lengths = new int[128];
        String types = "SRHYLVWKJhAFECXDUPQBINO";
        int[] values = {12, 39, 25, 20, 26, 35, 12, 28, 35, 21, 36, 40, 31, 36, 23, 19, 35, 44, 40, 19, 50, 20, 48};
        for (int index = 0; index < values.length; index++) {
            lengths[types.charAt(index)] = values[index];
        }
        return lengths;
    }
}
