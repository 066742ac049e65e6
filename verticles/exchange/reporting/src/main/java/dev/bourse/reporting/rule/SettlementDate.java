package dev.bourse.reporting.rule;

import dev.bourse.market.calendar.TradingCalendar;
import java.time.LocalDate;

/** The date on which trades are settled. */
public final class SettlementDate {
    /** Longer than any closure of a market. */
    private static final int MAX_DAYS = 60;

    private SettlementDate() {}

    /** The next date after a trading date on which the market opens (T+1). */
    public static LocalDate of(LocalDate traded, TradingCalendar calendar) {
        for (int days = 1; days <= MAX_DAYS; days++) {
            LocalDate date = traded.plusDays(days);
            if (calendar.day(date).isOpen()) {
                return date;
            }
        }
        throw new IllegalStateException("the calendar " + calendar.name() + " does not open after " + traded);
    }
}
