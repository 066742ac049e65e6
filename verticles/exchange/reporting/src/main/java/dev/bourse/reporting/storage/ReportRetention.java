package dev.bourse.reporting.storage;

import java.time.Duration;

/**
 * Which rows of past days the reports keep.
 *
 * @param age after which a day is deleted
 * @param maxDailyRows an account with more orders or executions in a day loses them after that day, 0 for no limit
 */
public record ReportRetention(Duration age, int maxDailyRows) {
    /** Keeps all rows up to an age. */
    public static ReportRetention of(Duration age) {
        return new ReportRetention(age, 0);
    }
}
