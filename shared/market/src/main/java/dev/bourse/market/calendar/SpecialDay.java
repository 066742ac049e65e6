package dev.bourse.market.calendar;

import java.time.LocalTime;
import java.util.Optional;

/**
 * A holiday or a day with an early close.
 *
 * @param name the name of the day
 * @param close time of the early close. Empty on a holiday
 */
public record SpecialDay(String name, Optional<LocalTime> close) {
    static SpecialDay holiday(String name) {
        return new SpecialDay(name, Optional.empty());
    }

    static SpecialDay earlyClose(String name, LocalTime close) {
        return new SpecialDay(name, Optional.of(close));
    }
}
