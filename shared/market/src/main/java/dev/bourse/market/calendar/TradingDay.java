package dev.bourse.market.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * One date of a calendar.
 *
 * @param date the date
 * @param bounds from the end of the previous date to the end of this one. Trades in this interval belong to the date
 * @param special the holiday or early close, if there is one
 * @param transitions the phases of the date. Empty if the market does not open
 */
public record TradingDay(LocalDate date, Interval bounds, Optional<SpecialDay> special, List<Transition> transitions) {
    /** Keeps a copy of the list. */
    public TradingDay {
        transitions = List.copyOf(transitions);
    }

    /** Whether the market opens on this date. */
    public boolean isOpen() {
        return !transitions.isEmpty();
    }
}
