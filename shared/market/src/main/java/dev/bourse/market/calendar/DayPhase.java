package dev.bourse.market.calendar;

/** A planned phase of a trading day. Halts are not planned. */
public enum DayPhase {
    /** Orders are collected. */
    PRE_OPEN,
    /** Orders are collected for the opening price. */
    OPENING_AUCTION,
    /** Orders are matched on arrival. */
    CONTINUOUS,
    /** Orders are collected for the closing price. */
    CLOSING_AUCTION,
    /** New orders are not accepted. */
    CLOSED
}
