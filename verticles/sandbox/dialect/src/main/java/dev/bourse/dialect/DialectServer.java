package dev.bourse.dialect;

import dev.bourse.dialect.market.MarketNews;
import dev.bourse.dialect.market.PublicMarketHost;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Serves dialects on a running gateway, with the gateway's users, rights and limits. They share one model of the market
 * data. Thread-safe.
 */
public final class DialectServer {
    private final TradingVenue venue;
    private final Map<String, Future<HttpServer>> servers = new TreeMap<>();

    private DialectServer(TradingVenue venue) {
        this.venue = venue;
    }

    /**
     * Starts to listen.
     *
     * @param apis by the names of their dialects
     * @param clock the wall clock, for signatures and rate limits
     */
    public static DialectServer start(
            Map<String, Dialect.Api> apis,
            GatewayServices gateway,
            Clock clock,
            VenueFacts facts,
            Telemetry telemetry) {
        PublicMarketHost market = new PublicMarketHost(gateway, facts.calendar(), facts.past(), clock);
        boolean sandbox = apis.values().stream().allMatch(Dialect.Api::sandbox);
        TradingVenue venue = new TradingVenue(gateway, market, facts, clock, telemetry, sandbox);
        DialectServer server = new DialectServer(venue);
        market.start();
        apis.forEach((name, api) -> server.servers.put(name, gateway.call(() -> venue.listen(name, api))));
        return server;
    }

    /** Connects the dialects to a simulated market. */
    public Future<Void> onDemand(OnDemandMarket market) {
        return venue.gateway.call(() -> {
            venue.simulateWith(market);
            return Future.succeededFuture();
        });
    }

    /** Delivers the pending broker requests of some accounts now. Completes when the exchange has processed them. */
    public Future<Void> flushRouting(IntPredicate accounts) {
        return venue.gateway.call(() -> venue.routing().flush(accounts));
    }

    /** Takes the news that the dialects show. */
    public MarketNews news() {
        return venue.news();
    }

    /** Completes when a dialect listens. */
    public Future<Integer> port(String name) {
        return Objects.requireNonNull(servers.get(name), name).map(HttpServer::actualPort);
    }

    /** Closes the ports and their connections, also after a failed start. Call it before the gateway stops. */
    public Future<Void> stop() {
        return venue.gateway.call(() -> Future.join(servers.values().stream()
                        .map(server -> server.compose(HttpServer::close))
                        .toList())
                .transform(closed -> venue.close()));
    }
}
