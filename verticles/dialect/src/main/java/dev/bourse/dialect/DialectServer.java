package dev.bourse.dialect;

import dev.bourse.dialect.market.PublicMarketHost;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import java.util.function.Predicate;

/** Serves one dialect on a running gateway, with the gateway's users, rights and limits. Thread-safe. */
public final class DialectServer {
    private final TradingVenue venue;
    private final Future<HttpServer> server;

    private DialectServer(TradingVenue venue, Future<HttpServer> server) {
        this.venue = venue;
        this.server = server;
    }

    /**
     * Starts to listen.
     *
     * @param clock the wall clock, for signatures and rate limits
     */
    public static DialectServer start(
            String name,
            Dialect.Api api,
            GatewayServices gateway,
            Clock clock,
            VenueFacts facts,
            Telemetry telemetry) {
        TradingVenue venue = new TradingVenue(
                gateway, new PublicMarketHost(name, gateway, facts.past(), clock), facts, clock, telemetry, api.sandbox());
        return new DialectServer(venue, gateway.call(() -> venue.listen(name, api)));
    }

    /**
     * Lets a simulated market trade an instrument only once a client has named it.
     *
     * @param activate gets each symbol that a client names. Returns true if it has sent the exchange commands for it,
     *     whose outputs the client must see
     */
    public Future<Void> onDemand(Predicate<String> activate) {
        return venue.gateway.call(() -> {
            venue.activateWith(activate);
            return Future.succeededFuture();
        });
    }

    /** Completes when it listens. */
    public Future<Integer> port() {
        return server.map(HttpServer::actualPort);
    }

    /** Closes the port and its connections, also after a failed start. Call it before the gateway stops. */
    public Future<Void> stop() {
        return venue.gateway.call(() -> server.compose(HttpServer::close).transform(closed -> venue.close()));
    }
}
