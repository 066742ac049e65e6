package dev.bourse.files.layout;

/**
 * A tick as its file has it, before the decimals of its instrument are known. Mutable, and used again for each tick.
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

    /** See {@link dev.bourse.market.message.TickFlags}. */
    public int flags;

    /** Makes an id that identifies a trade but does not affect its order, which stays that of the file. */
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

    /**
     * Whether a split is large enough to tell from the prices if they are adjusted for it. A split below 3 for 2 looks
     * like a normal price move.
     */
    public static boolean isLargeSplit(long newShares, long oldShares) {
        return 2.0 * (double) Math.max(newShares, oldShares) >= 2.99 * (double) Math.min(newShares, oldShares);
    }
}
