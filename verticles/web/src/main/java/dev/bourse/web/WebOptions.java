package dev.bourse.web;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.Origin;
import dev.bourse.web.bridge.Bridge;
import dev.bourse.web.observe.OwnerQueries;
import dev.bourse.web.proxy.Upstream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The options of the web group.
 *
 * @param address {@code web.host}, {@code web.port}: address to listen on
 * @param http the options of all HTTP servers
 * @param upstreams {@code web.gateway}, {@code web.marketdata}, {@code web.reporting}, {@code web.history}: addresses
 *     of the groups to which API calls are forwarded, such as {@code http://127.0.0.1:8090}
 * @param maxConnections {@code web.max-connections}: HTTP connections of all clients
 * @param sockets {@code web.max-sockets}, {@code web.max-connections-of-address}: limits for browsers
 * @param frameInterval {@code web.frame-interval}: shortest time between two frames
 * @param sortInterval {@code web.order-interval}: shortest time between two sorts of rows by a changing value
 * @param chartInterval {@code web.chart-interval}: shortest time between two queries for one chart
 * @param clientTimeout {@code web.silence}: time after which a browser that does not acknowledge a frame is
 *     disconnected
 * @param queries {@code web.query-timeout}: limits of queries to owners of states and signals
 * @param simulated {@code market.simulated}: whether the page offers what only a simulated market has
 */
public record WebOptions(
        HostPort address,
        HttpOptions http,
        Map<Upstream, Origin> upstreams,
        int maxConnections,
        Bridge.Limits sockets,
        Duration frameInterval,
        Duration sortInterval,
        Duration chartInterval,
        Duration clientTimeout,
        OwnerQueries.Limits queries,
        boolean simulated) {
    /** Messages a second of one browser. */
    private static final int MAX_MESSAGES = 50;

    /** Queries to other groups at a time for calls, and as many for charts. */
    private static final int MAX_QUERIES = 256;

    public WebOptions {

        upstreams = Map.copyOf(upstreams);
    }

    /** Reads the options. Invalid values are reported as faults of the settings. */
    public static WebOptions from(Settings settings) {
        return new WebOptions(
                settings.listener("web.host", "web.port", 8080),
                HttpOptions.from(settings),
                upstreams(settings),
                settings.integer("web.max-connections", ConnectionGuard.Limits.CONNECTIONS, 1, 1_000_000),
                new Bridge.Limits(
                        settings.integer("web.max-sockets", 5_000, 1, 100_000),
                        settings.integer("web.max-connections-of-address", ConnectionGuard.Limits.SHARE, 1, 1_000_000),
                        MAX_MESSAGES),
                millis(settings, "web.frame-interval", 100, 20, 5_000),
                millis(settings, "web.order-interval", 1_000, 100, 60_000),
                millis(settings, "web.chart-interval", 1_000, 100, 60_000),
                millis(settings, "web.silence", 30_000, 1_000, 600_000),
                new OwnerQueries.Limits(millis(settings, "web.query-timeout", 2_000, 100, 60_000), MAX_QUERIES),
                MarketOptions.from(settings).simulated());
    }

    private static Map<Upstream, Origin> upstreams(Settings settings) {
        Map<Upstream, Origin> upstreams = new EnumMap<>(Upstream.class);
        for (Upstream upstream : Upstream.values()) {
            Optional<String> text = settings.text(upstream.setting());
            text.flatMap(Origin::of)
                    .ifPresentOrElse(
                            origin -> upstreams.put(upstream, origin),
                            () -> text.ifPresent(wrong -> settings.fault(
                                    upstream.setting(),
                                    "must be scheme, host and port, such as http://127.0.0.1:8090, but is '" + wrong
                                            + "'")));
        }
        return upstreams;
    }

    private static Duration millis(Settings settings, String key, long fallback, long min, long max) {
        return settings.duration(key, Duration.ofMillis(fallback), Duration.ofMillis(min), Duration.ofMillis(max));
    }
}
