package dev.bourse.data.layout;

/**
 * A tick as its file has it, before the decimals of its instrument are known. Mutable, and used again for each tick.
 */
public final class FileTick {
    /** The id of a tick that has none. */
    public static final long NO_ID = 0;

    /** Stands for no id, and puts a tick after all others of its time. */
    static final long LAST = Long.MAX_VALUE;

    /** Nanoseconds of a millisecond. */
    public static final long MILLI = 1_000_000;

    /** Number of the symbol, in the order of their first rows. */
    public int symbol;

    /** Id of the instrument, once the tick is converted. */
    public int instrument;

    /** Nanoseconds since 1970. */
    public long nanos;

    /**
     * Above 0 and in their order for ids that are numbers. Below 0 for the hash of any other id. The id of a quote only
     * gives it its place among the trades.
     */
    public long id;

    /** The file and the row, in the order that ticks of the same time have. */
    public long origin;

    public long price;
    public int priceDecimals;
    public long size;
    public int sizeDecimals;

    /** See {@link dev.bourse.market.message.TickFlags}. */
    public int flags;

    /** An id that names a trade, but leaves it at its place in the file. */
    public static long unorderedId(long bits) {
        return bits | Long.MIN_VALUE;
    }

    /** Milliseconds since 1970. */
    public long millis() {
        return nanos / MILLI;
    }
}
