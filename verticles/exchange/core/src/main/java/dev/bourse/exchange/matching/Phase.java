package dev.bourse.exchange.matching;

/**
 * Trading phases of an instrument. Orders can be cancelled and reduced in every phase.
 *
 * <p>A change from a phase that collects orders to {@link #CONTINUOUS} or {@link #CLOSED} first matches the crossed
 * part of the book at one price.
 */
public enum Phase {
    /** Orders are collected and not matched. */
    PRE_OPEN(true),
    /** Orders are collected, with an indicative opening price. */
    OPENING_AUCTION(true),
    /** Orders are matched on arrival. */
    CONTINUOUS(false),
    /** Nothing is matched. New orders are rejected, unless the book queues them. */
    HALTED(false),
    /** Orders are collected, with an indicative closing price. */
    CLOSING_AUCTION(true),
    /** DAY orders have been cancelled. New orders are rejected, unless the book queues them. */
    CLOSED(false),
    /** Orders are collected, because the next trade would have been outside the price band. */
    VOLATILITY_AUCTION(true),
    /** Orders are collected after a halt. */
    REOPENING_AUCTION(true);

    private static final Phase[] BY_CODE = values();

    private final boolean collects;

    Phase(boolean collects) {
        this.collects = collects;
    }

    /** Returns the code of this phase, from 0. */
    public int code() {
        return ordinal();
    }

    /** Returns whether orders enter the book without being matched. */
    public boolean collects() {
        return collects;
    }

    /**
     * Returns the phase with a code.
     *
     * @throws ArrayIndexOutOfBoundsException if no phase has the code
     */
    public static Phase of(int code) {
        return BY_CODE[code];
    }
}
