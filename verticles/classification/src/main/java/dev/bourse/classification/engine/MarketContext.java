package dev.bourse.classification.engine;

import dev.bourse.market.calendar.DayPhase;

/** What a {@link MarketEngine} sees besides the state of the instrument. Valid only during the evaluation. */
public interface MarketContext {
    /**
     * The state of another instrument, by its index in {@link MarketEngine#market}. All of its values are absent if the
     * instrument has no state.
     */
    StateView state(int index);

    /** The phase of the trading day at the time of the evaluated state. */
    DayPhase phase();
}
