package dev.bourse.files.layout;

/**
 * A tick as its file has it, before the decimals of its instrument are known. Mutable, and used again for each tick.
 */
public final class FileTick {
    /** The id of a tick that has none. */
    public static final long NO_ID = 0;

    /** The id of a tick without one. It sorts after all other ticks with the same time. */
    static final long LAST = Long.MAX_VALUE;

    /** Nanoseconds of a millisecond. */
    public static final long MILLI = 1_000_000;

    /** The {@link #local} time of a tick that keeps its time. */
    public static final long NOT_LOCAL = Long.MIN_VALUE;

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

    /** The file and the row, in the order that ticks of the same time have. An opening has its bar's end here. */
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

    /** The first millisecond after the bar that this tick opens. */
    public long barEnd() {
        return Math.ceilDiv(origin, MILLI);
    }

    /** Milliseconds since 1970. */
    public long millis() {
        return nanos / MILLI;
    }

    /** Whether prices can show that they are adjusted for a split. One below 3 for 2 is lost in their usual moves. */
    public static boolean isLargeSplit(long newShares, long oldShares) {
        return 2.0 * (double) Math.max(newShares, oldShares) >= 2.99 * (double) Math.min(newShares, oldShares);
    }
}
