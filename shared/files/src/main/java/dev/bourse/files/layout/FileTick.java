package dev.bourse.files.layout;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A tick or a bar as its file has it, before the decimals of its instrument are known. A bar has the flag
 * {@link TickFlags#BAR_CLOSE}, its close as the price, and its volume as the size. Mutable, and reused.
 */
public final class FileTick {
    /** The id of a tick that has none. */
    public static final long NO_ID = 0;

    /** A substitute id that makes a tick sort after all other ticks with the same time. */
    static final long LAST = Long.MAX_VALUE;

    /** Nanoseconds of a millisecond. */
    public static final long MILLI = 1_000_000;

    /** The value of {@link #local} for a tick whose time needs no later adjustment. */
    public static final long NOT_LOCAL = Long.MIN_VALUE;

    /** The id of a bar that has an open, while the file is read. A bar with only a close has {@link #NO_ID}. */
    public static final long WITH_OPEN = -1;

    /** The indexes of a bar's {@link #values}. A VWAP or trade count of 0 is unknown. */
    static final int OPEN = 0;

    static final int HIGH = 1;
    static final int LOW = 2;
    static final int VWAP = 3;
    static final int TRADES = 4;

    /** One byte for each of the other values. */
    private static final int DECIMALS = 5;

    /** The bar or dividend, once the tick is converted. */
    public @Nullable BarRecord bar;

    /** The rest of a bar as written, which becomes {@link #bar}. */
    public final long[] values = new long[DECIMALS + 1];

    /** A bar's first nanosecond. */
    public long start;

    /** The nanosecond at which a bar's first price can trade. Without an open, that is its last one. */
    public long opening;

    /** Number of the symbol, in the order of their first rows. */
    public int symbol;

    /** Id of the instrument, once the tick is converted. */
    public int instrument;

    /** Nanoseconds since 1970. */
    public long nanos;

    /**
     * The time as the file's clocks show it, for a row of a bar or of a split. The date of a daily bar comes from it.
     * Only valid while the file is read.
     */
    public long local = NOT_LOCAL;

    /**
     * Positive and ordered for numeric ids, and negative for the hash of any other id. The id of a quote only sorts it
     * among the trades.
     */
    public long id;

    /** Encodes the file and the row, and orders ticks of the same time. For a bar's opening, it is the bar's end. */
    public long origin;

    public long price;
    public int priceDecimals;
    public long size;
    public int sizeDecimals;

    /** See {@link TickFlags}. */
    public int flags;

    /** Makes an id that identifies a trade but does not affect its order, which stays that of the file. */
    public static long unorderedId(long bits) {
        return bits | Long.MIN_VALUE;
    }

    void set(int index, long units, int decimals) {
        int shift = Byte.SIZE * index;
        values[index] = units;
        values[DECIMALS] = (values[DECIMALS] & ~(0xffL << shift)) | (long) decimals << shift;
    }

    int decimals(int index) {
        return (byte) (values[DECIMALS] >>> (Byte.SIZE * index));
    }

    BigDecimal value(int index) {
        return BigDecimal.valueOf(values[index], decimals(index));
    }

    /** A bar's prices as written. */
    public Bar.Prices prices() {
        return new Bar.Prices(value(OPEN), value(HIGH), value(LOW), BigDecimal.valueOf(price, priceDecimals));
    }

    /** A converted bar with the decimals of {@link #price} and {@link #size}. */
    public BarRecord scaledBar() {
        return Objects.requireNonNull(bar).in(new Scale(priceDecimals, sizeDecimals, priceDecimals));
    }

    /** False for a dividend, and for a daily bar that restates the intraday bars of its date. */
    public boolean isMarketEvent() {
        return bar == null || (bar.kind().isBar() && (flags & TickFlags.CORRECTION) == 0);
    }

    /** The first millisecond after the bar that this tick opens. */
    public long barEnd() {
        return Math.ceilDiv(origin, MILLI);
    }

    /** Milliseconds since 1970. */
    public long millis() {
        return nanos / MILLI;
    }

    /**
     * Whether a split is large enough to tell from the prices if they are adjusted for it. A split below 3 for 2 looks
     * like a normal price move.
     */
    public static boolean isLargeSplit(long newShares, long oldShares) {
        return 2.0 * (double) Math.max(newShares, oldShares) >= 2.99 * (double) Math.min(newShares, oldShares);
    }
}
