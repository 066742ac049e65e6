package dev.bourse.history;

import dev.bourse.history.query.QueryLimits;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ReadAdmission;
import dev.bourse.platform.http.SessionSource;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The options of the history group.
 *
 * @param address {@code history.host}, {@code history.port}: address of the REST server
 * @param sessions {@code sessions.gateway}, {@code -key}: the gateway whose users have access
 * @param exchange {@code history.exchange}: whether trades and books of the exchange are recorded
 * @param folder {@code history.folder}: folder of the files
 * @param flush {@code history.flush}: interval at which new rows are converted to Parquet
 * @param retention {@code history.retention}: time after which a day is deleted
 * @param query {@code history.query-timeout}, {@code -memory}: limits of a query by REST
 * @param processes {@code history.query-processes}: queries by REST that run at a time
 * @param requests {@code history.max-requests}: calls per second of a user
 */
record HistoryOptions(
        HostPort address,
        SessionSource.Options sessions,
        boolean exchange,
        Path folder,
        Duration flush,
        Duration retention,
        QueryLimits query,
        int processes,
        int requests) {
    static final String EXCHANGE = "history.exchange";

    private static final int MAX_QUERY_ROWS = 10_000;

    /** Reads the options. Reports invalid values as faults of the settings. */
    static HistoryOptions from(Settings settings) {
        Path folder = settings.path("history.folder", Path.of("data", "history"));
        boolean trading = MarketOptions.from(settings).trading();
        boolean exchange = settings.flag(EXCHANGE, trading);
        if (exchange && !trading) {
            settings.fault(EXCHANGE, "'true' is not allowed with trading.enabled=false, because there is no exchange");
        }
        return new HistoryOptions(
                settings.listener("history.host", "history.port", 8_094),
                SessionSource.Options.from(settings),
                exchange && trading,
                folder,
                settings.duration("history.flush", "1m", "1s", "1h"),
                settings.duration("history.retention", "365d", "1d", "36500d"),
                new QueryLimits(
                        // Web and the clients wait 30 s for an answer.
                        settings.duration("history.query-timeout", "10s", "1s", "25s"),
                        settings.integer("history.query-memory", 256, 64, 65_536),
                        1,
                        MAX_QUERY_ROWS),
                settings.integer("history.query-processes", 3, 2, 64),
                ReadAdmission.maxRequests(settings, HistoryServer.GROUP));
    }
}
