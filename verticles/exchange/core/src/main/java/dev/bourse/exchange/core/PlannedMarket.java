package dev.bourse.exchange.core;

import dev.bourse.exchange.core.table.Market;

/**
 * The time until which a market is scheduled.
 *
 * @param id market number
 * @param calendarId id of the calendar, or 0 without a calendar
 * @param plannedUntil time of the last scheduled transition in microseconds, or {@link #NEVER}
 */
public record PlannedMarket(int id, long calendarId, long plannedUntil) {
    /** Means that no transition was scheduled yet. */
    public static final long NEVER = Market.NEVER;
}
