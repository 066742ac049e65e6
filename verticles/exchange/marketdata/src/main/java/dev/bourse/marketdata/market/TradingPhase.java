package dev.bourse.marketdata.market;

/** The trading phase of an instrument, in the order of the exchange's codes. */
public enum TradingPhase {
    /** Orders are collected. */
    PRE_OPEN,
    /** Orders are collected, with an indicative price. */
    OPENING_AUCTION,
    /** Orders are matched on arrival. */
    CONTINUOUS,
    /** No new orders. */
    HALTED,
    /** Orders are collected, with an indicative price. */
    CLOSING_AUCTION,
    /** No new orders. */
    CLOSED,
    /** Orders are collected for a while, with an indicative price, because a trade would have left the price band. */
    VOLATILITY_AUCTION,
    /** Orders are collected for a while after a halt, with an indicative price. */
    REOPENING_AUCTION;

    private static final TradingPhase[] BY_CODE = values();

    /** The phase with a code of the exchange. */
    public static TradingPhase of(int code) {
        return BY_CODE[code];
    }

    /** Whether orders are collected without being matched, so that there is an indicative price. */
    public boolean collects() {
        return switch (this) {
            case PRE_OPEN, OPENING_AUCTION, CLOSING_AUCTION, VOLATILITY_AUCTION, REOPENING_AUCTION -> true;
            case CONTINUOUS, HALTED, CLOSED -> false;
        };
    }
}
