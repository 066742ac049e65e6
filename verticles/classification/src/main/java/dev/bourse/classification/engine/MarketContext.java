package dev.bourse.classification.engine;

import dev.bourse.market.calendar.DayPhase;

/** The market data available to a {@link MarketEngine}. It is only valid during the current evaluation. */
public interface MarketContext {
    /**
     * The state of another instrument, by its index in {@link MarketEngine#market}. All of its values are absent if the
     * instrument has no state.
     */
    StateView state(int index);

    /** The phase of the trading day at the time of the evaluated state. */
    DayPhase phase();
}
