package dev.bourse.market.calendar;

import java.time.Instant;
import java.time.LocalDate;

/**
 * A moment at which a phase starts, a day ends, or both. If both happen, the phase starts first.
 *
 * @param time the moment
 * @param phase the phase from this moment on
 * @param date the trading date. At the end of a day, the date that ends
 * @param endsDay whether the day ends
 */
public record Transition(Instant time, DayPhase phase, LocalDate date, boolean endsDay) {}
