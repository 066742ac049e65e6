package dev.bourse.files.format;

import dev.bourse.files.record.ByteSearch;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.files.record.TickSink;
import dev.bourse.market.instrument.Instrument;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Lines of {@code ms_since_midnight_NY,symbol,price_x10000,size,exchange,sale_condition,suspicious}, with the trades of
 * one day. The condition is a hexadecimal mask, see {@link SaleConditions}.
 */
final class UsTradesCsv implements LineFormat {
    /** Start of the first line. */
    static final String HEADER = "ms_since_midnight";

    private static final int COLUMNS = 7;
    private static final long DAY = 86_400_000L;

    private final Columns columns = new Columns();
    /** A cache of parsed conditions, indexed by hash. A day has only a few dozen different ones. */
    private final @Nullable Condition[] known = new Condition[1_024];

    private final SymbolCache symbols;
    private final long midnight;
    private boolean begun;

    private record Condition(long head, int length, int flags) {}

    UsTradesCsv(SymbolCache symbols, long midnight) {
        this.symbols = symbols;
        this.midnight = midnight;
    }

    @Override
    public RecordVerdict line(byte[] bytes, int from, int to, TickSink sink) {
        if (!begun) {
            begun = true;
            return RecordVerdict.HEADER;
        }
        columns.split(bytes, from, to);
        if (columns.count() != COLUMNS) {
            return columns.count() < COLUMNS ? RecordVerdict.TRUNCATED : RecordVerdict.MALFORMED;
        }
        long millis = Digits.whole(bytes, columns.from(0), columns.to(0));
        if (millis < 0 || millis >= DAY) {
            return millis == Digits.NOT_A_NUMBER || millis == Digits.TOO_FINE
                    ? RecordVerdict.TIME
                    : RecordVerdict.TIME_RANGE;
        }
        long price = Digits.whole(bytes, columns.from(2), columns.to(2));
        if (price <= 0) {
            return Digits.ofPrice(price);
        }
        long size = Digits.whole(bytes, columns.from(3), columns.to(3));
        if (size <= 0) {
            return Digits.ofSize(size == 0 ? Digits.TOO_LARGE : size);
        }
        int flag = columns.from(6);
        if (columns.to(6) - flag != 1 || bytes[flag] != '0') {
            return columns.to(6) == flag ? RecordVerdict.TRUNCATED : RecordVerdict.SUSPICIOUS;
        }
        int flags = flags(bytes, columns.from(5), columns.to(5));
        return flags < 0 ? RecordVerdict.MALFORMED : trade(bytes, midnight + millis, price, size, flags, sink);
    }

    /** The flags of a sale condition, or -1 if the text is not a hexadecimal mask. */
    private int flags(byte[] bytes, int from, int to) {
        long head = ByteSearch.head(bytes, from, to);
        int place = ByteSearch.hash(head) & (known.length - 1);
        Condition condition = known[place];
        if (condition == null || condition.head() != head || condition.length() != to - from) {
            long mask = mask(bytes, from, to);
            condition = new Condition(head, to - from, mask < 0 ? -1 : SaleConditions.ofMask((int) mask));
            known[place] = condition;
        }
        return condition.flags();
    }

    /** Reads up to 8 hexadecimal digits. The result is negative for any other text. */
    private static long mask(byte[] bytes, int from, int to) {
        if (to - from > 2 * Integer.BYTES) {
            return -1;
        }
        long mask = 0;
        for (int index = from; index < to; index++) {
            mask = (mask << 4) | (HexFormat.isHexDigit(bytes[index]) ? HexFormat.fromHexDigit(bytes[index]) : -1);
        }
        return mask;
    }

    private RecordVerdict trade(byte[] bytes, long time, long price, long size, int flags, TickSink sink) {
        int symbol = columns.from(1);
        int symbolEnd = columns.to(1);
        Instrument instrument = symbols.find(bytes, symbol, symbolEnd);
        if (price > Instrument.MAX_PRICE || size > Instrument.MAX_SIZE) {
            return price > Instrument.MAX_PRICE ? RecordVerdict.PRICE_RANGE : RecordVerdict.SIZE_RANGE;
        }
        if (instrument == null) {
            instrument = symbols.findOrAdd(bytes, symbol, symbolEnd, TickFormat.PRICE_DECIMALS, 0);
        }
        if (instrument == null) {
            return SymbolCache.refusal(bytes, symbol, symbolEnd);
        }
        sink.tick(instrument.id(), time, price, size, flags);
        return RecordVerdict.ACCEPTED;
    }
}
