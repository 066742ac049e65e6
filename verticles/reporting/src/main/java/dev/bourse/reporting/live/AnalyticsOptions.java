package dev.bourse.reporting.live;

import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.SessionSource;
import java.nio.file.Path;

/**
 * The options of the analytics group.
 *
 * @param address {@code analytics.host}, {@code analytics.port}: address of the REST server
 * @param sessions {@code sessions.gateway}, {@code -key}: the gateway whose operators and auditors have access
 * @param snapshots {@code analytics.snapshot-folder}, {@code -interval}, {@code -outputs}: snapshots of the replica
 */
record AnalyticsOptions(HostPort address, SessionSource.Options sessions, SnapshotOptions snapshots) {

    /** Reads the options. Reports invalid values as faults of the settings. */
    static AnalyticsOptions from(Settings settings) {
        return new AnalyticsOptions(
                settings.listener("analytics.host", "analytics.port", 8_092),
                SessionSource.Options.from(settings),
                SnapshotOptions.from(
                        settings,
                        "analytics",
                        settings.path("analytics.snapshot-folder", Path.of("data", "analytics", "snapshots"))));
    }
}
