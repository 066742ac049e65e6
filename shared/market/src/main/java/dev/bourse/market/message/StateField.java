package dev.bourse.market.message;

/**
 * The columns of a state record, in their order. {@link #DECIMALS} defines the units of prices and sizes. Columns
 * marked <em>fine</em> are averages in price units with up to {@link #FINE_DECIMALS} more decimals, rounded half even.
 * A column without a value has {@link #ABSENT}. The session is the regular session, without extended hours.
 */
public enum StateField {
    /** The instrument's sequence of the tick that made this state. */
    SEQUENCE,
    /** Event time of that tick, milliseconds since 1970. */
    TIME,
    /** The price of the newest trade by event time. Until the first trade, the mid stands in. */
    LAST,
    /** The size of that trade. */
    SIZE,
    /** First price of the session. */
    SESSION_OPEN,
    /** Highest price of the session. */
    SESSION_HIGH,
    /** Lowest price of the session. */
    SESSION_LOW,
    /** Sum of sizes of the session. If it exceeds a long, its last digits are in {@link #DECIMALS}. */
    SESSION_VOLUME,
    /** Number of trades of the session. */
    SESSION_TRADES,
    /** Volume-weighted price of the session, <em>fine</em>. */
    SESSION_VWAP,
    /** Average price of the last minute, <em>fine</em>. */
    AVERAGE_1M,
    /** Average price of the last 5 minutes, <em>fine</em>. */
    AVERAGE_5M,
    /** Average price of the last 15 minutes, <em>fine</em>. */
    AVERAGE_15M,
    /** Average price of the last 60 minutes, <em>fine</em>. */
    AVERAGE_60M,
    /** Average price of the session, <em>fine</em>. */
    AVERAGE_SESSION,
    /** Exponential average with the shorter period, <em>fine</em>. */
    EXPONENTIAL_SHORT,
    /** Exponential average with the longer period, <em>fine</em>. */
    EXPONENTIAL_LONG,
    /** The best bid. */
    BID,
    /** The best ask. */
    ASK,
    /** The size at the best bid. */
    BID_SIZE,
    /** The size at the best ask. */
    ASK_SIZE,
    /** The middle of bid and ask, <em>fine</em>. */
    MID,
    /** The ask minus the bid. */
    SPREAD,
    /** The bid that was in force at the time of the trade of {@link #LAST}. */
    LAST_BID,
    /** The ask that was in force at that time. */
    LAST_ASK,
    /** The aggressor of that trade: 1 for the buyer, -1 for the seller. */
    LAST_SIDE,
    /** Last price of the session before, adjusted for splits and dividends. The first session has none. */
    PREVIOUS_CLOSE,
    /**
     * The number of whole minutes for which all earlier prices of the session were below {@link #LAST}. Negative if
     * they were above.
     */
    BREAKOUT_MINUTES,
    /** The volume of the last five minutes, in percent of the same minutes in earlier sessions. */
    RELATIVE_VOLUME,
    /** The volume of the session, in percent of what earlier sessions had by this time of the day. */
    SESSION_RELATIVE_VOLUME,
    /** The change of {@link #LAST} in percent, since the close of the minute five minutes ago. */
    CHANGE_5M,
    /** The decimals of the other columns, see {@link StateDecimals}. Not shown to people. */
    DECIMALS,
    /** Latest price of the regular session. Unlike {@link #LAST}, it does not move after the close. */
    SESSION_CLOSE,
    /** Latest price before the open. */
    PREMARKET_PRICE,
    /** Volume before the open. */
    PREMARKET_VOLUME,
    /** Latest price after the close. */
    POSTMARKET_PRICE,
    /** Volume after the close. */
    POSTMARKET_VOLUME;

    /** The most decimals that a fine column has in addition to those of the price. */
    public static final int FINE_DECIMALS = 4;

    /** Marks a column without a value. */
    public static final long ABSENT = Long.MIN_VALUE;

    /** The number of columns before those of the lookbacks. */
    public static final int COUNT = values().length;

    /** The base price of the daily change: the previous close, or the open in the first session. */
    public static long changeBase(long previousClose, long open) {
        return previousClose == ABSENT ? open : previousClose;
    }

    /** Whether this is an average over the session or over a window of minutes. */
    public boolean isTimeAverage() {
        return compareTo(SESSION_VWAP) >= 0 && compareTo(AVERAGE_SESSION) <= 0;
    }
}
