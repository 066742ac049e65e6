package dev.bourse.reporting;

import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ReadAdmission;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.reporting.storage.ReportRetention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of the reporting group.
 *
 * @param address {@code reporting.host}, {@code reporting.port}: address of the REST server
 * @param sessions {@code sessions.gateway}, {@code -key}: the gateway whose users have access
 * @param database {@code database.url}, {@code -connections}: the database of the stored reports, empty for the live
 *     reports only
 * @param retention {@code reporting.retention}, {@code reporting.max-daily-rows}: what is kept of past days
 * @param calendar {@code calendar}: the trading days, for settlement
 * @param snapshots {@code reporting.snapshot-folder}, {@code -interval}: those of the live reports
 * @param requests {@code reporting.max-requests}: calls per second of a user
 * @param acceptedGap {@code reporting.accept-gap}: the first output of a gap that the reports may have, 0 for none
 */
record ReportingOptions(
        HostPort address,
        SessionSource.Options sessions,
        Optional<DatabaseOptions> database,
        ReportRetention retention,
        TradingCalendar calendar,
        SnapshotOptions snapshots,
        int requests,
        long acceptedGap) {
    private static final int DEFAULT_PORT = 8_093;
    private static final Duration SEVEN_YEARS = Duration.ofDays(2_557);
    private static final Duration SHORTEST = Duration.ofDays(30);
    private static final Duration LONGEST = Duration.ofDays(36_500);

    /** Reads the options. Reports invalid values as faults of the settings. */
    static ReportingOptions from(Settings settings, boolean stores) {
        return new ReportingOptions(
                settings.listener("reporting.host", "reporting.port", DEFAULT_PORT),
                SessionSource.Options.from(settings),
                stores ? Optional.of(DatabaseOptions.from(settings, "reporting")) : Optional.empty(),
                retention(settings),
                CalendarOptions.from(settings).calendar(),
                SnapshotOptions.from(
                        settings,
                        "reporting",
                        settings.path("reporting.snapshot-folder", Path.of("data", "reporting", "snapshots"))),
                ReadAdmission.maxRequests(settings, "reporting"),
                settings.number("reporting.accept-gap", 0, 0, Long.MAX_VALUE));
    }

    private static ReportRetention retention(Settings settings) {
        int maxDailyRows = settings.integer("reporting.max-daily-rows", 0, 0, 1_000_000_000);
        if (maxDailyRows > 0 && !settings.flag(MarketOptions.SIMULATED, false)) {
            settings.fault(
                    "reporting.max-daily-rows",
                    "must be 0 because a real market keeps all records, but is " + maxDailyRows);
        }
        return new ReportRetention(
                settings.duration("reporting.retention", SEVEN_YEARS, SHORTEST, LONGEST), maxDailyRows);
    }
}
