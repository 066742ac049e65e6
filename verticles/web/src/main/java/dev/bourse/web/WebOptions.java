package dev.bourse.web;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.access.VerifyingKey;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.CertificateFiles;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.web.bridge.Bridge;
import dev.bourse.web.proxy.Upstream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The options of the web group.
 *
 * @param address {@code web.host}, {@code web.port}: address to listen on
 * @param tls {@code web.tls-certificate}, {@code web.tls-key}: empty for plain HTTP
 * @param http the options of all HTTP servers
 * @param upstreams {@code web.gateway}, {@code web.marketdata}, {@code web.reporting}, {@code web.history}: addresses
 *     of the groups to which API calls are forwarded, such as {@code http://127.0.0.1:8090}
 * @param maxConnections {@code web.max-connections}: HTTP connections of all clients
 * @param sockets {@code web.max-sockets}, {@code web.max-connections-of-address}: limits for browsers
 * @param sortInterval {@code web.order-interval}: shortest time between two sorts of rows by a changing value
 * @param chartInterval {@code web.chart-interval}: shortest time between two queries for one chart
 * @param calendar {@code calendar}: the hours in which ticks are expected
 * @param timeouts how long the server waits for browsers and for other groups
 * @param market determines whether the web UI offers trading and demo accounts
 * @param gatewayKey {@code sessions.gateway-key}: the only key that may sign access tokens, empty to trust the gateway
 */
public record WebOptions(
        HostPort address,
        Optional<CertificateFiles> tls,
        HttpOptions http,
        Map<Upstream, Origin> upstreams,
        int maxConnections,
        Bridge.Limits sockets,
        Duration sortInterval,
        Duration chartInterval,
        TradingCalendar calendar,
        Timeouts timeouts,
        MarketOptions market,
        AccessPolicy access,
        Optional<VerifyingKey> gatewayKey) {
    /** Messages a second of one browser. */
    private static final int MAX_MESSAGES = 50;

    /**
     * How long the server waits.
     *
     * @param client time after which a browser that does not acknowledge a frame is disconnected
     * @param query time that the owners of states and signals have for a query
     */
    public record Timeouts(Duration client, Duration query) {
        static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(30), Duration.ofSeconds(2));

        Timeouts withClient(Duration other) {
            return new Timeouts(other, query);
        }

        Timeouts withQuery(Duration other) {
            return new Timeouts(client, other);
        }
    }

    public WebOptions {

        upstreams = Map.copyOf(upstreams);
    }

    /** Reads the options. Invalid values are reported as faults of the settings. */
    static WebOptions from(Settings settings, Timeouts timeouts, boolean hasLocalGateway) {
        Map<Upstream, Origin> upstreams = upstreams(settings);
        return new WebOptions(
                settings.listener("web.host", "web.port", 8080),
                CertificateFiles.from(settings, "web"),
                HttpOptions.from(settings),
                upstreams,
                settings.integer("web.max-connections", ConnectionGuard.Limits.CONNECTIONS, 1, 1_000_000),
                new Bridge.Limits(
                        settings.integer("web.max-sockets", 5_000, 1, 100_000),
                        settings.integer("web.max-connections-of-address", ConnectionGuard.Limits.SHARE, 1, 1_000_000),
                        MAX_MESSAGES),
                settings.duration("web.order-interval", "1s", "100ms", "1m"),
                settings.duration("web.chart-interval", "1s", "100ms", "1m"),
                CalendarOptions.from(settings).calendar(),
                timeouts,
                MarketOptions.from(settings),
                access(settings, hasLocalGateway || upstreams.containsKey(Upstream.GATEWAY)),
                SessionSource.Options.keyOf(settings));
    }

    /** A pipeline without a gateway is a signal service, whatever {@code trading.enabled} says. */
    private static AccessPolicy access(Settings settings, boolean hasGateway) {
        AccessPolicy access = AccessPolicy.from(
                settings, hasGateway && MarketOptions.from(settings).trading());
        if (access.isPrivate() && !hasGateway) {
            settings.fault(
                    Upstream.GATEWAY.setting(),
                    "is missing, so nobody could log in to this private service. Set it to the address of the admin"
                            + " group, or publish all quotes and signals with http.access=public");
        }
        return access;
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
}
