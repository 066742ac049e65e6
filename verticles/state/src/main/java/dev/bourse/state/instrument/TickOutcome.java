package dev.bourse.state.instrument;

/** The outcome of a tick. */
public enum TickOutcome {
    /** Applied as the newest tick of its instrument. */
    APPLIED,
    /** Applied although it is older than the newest tick, because it is within the lateness. */
    CORRECTED,
    /** Applied with fewer decimals, because the finest and the largest value do not fit a long together. */
    ROUNDED,
    /** A cancel that was applied. The prices of a bar are an estimate, because its other trades are no longer kept. */
    ESTIMATED,
    /**
     * It takes effect later: a bid with its ask, a price of a bar with the close, a dividend or an invented past with
     * the next price.
     */
    HELD,
    /** It changes earlier data, so it takes effect when the instrument is recomputed from the history. */
    DEFERRED,
    /** A cancel that was dropped because there is no such trade. */
    UNMATCHED,
    /**
     * Dropped because it is older than the lateness allows, a quote before the newest one, or a split before the newest
     * trade.
     */
    TOO_LATE,
    /** Dropped because its sequence is not new. */
    DUPLICATE,
    /**
     * Dropped because a value is out of range. The time must be from 1970 to 9999, and
     * {@link dev.bourse.market.instrument.Instrument} limits price and size.
     */
    INVALID;

    /** Whether the state has changed. */
    public boolean isApplied() {
        return this == APPLIED || this == CORRECTED || this == ROUNDED || this == ESTIMATED;
    }
}
