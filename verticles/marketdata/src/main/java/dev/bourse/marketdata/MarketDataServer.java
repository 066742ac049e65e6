package dev.bourse.marketdata;

import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.marketdata.publish.TradeBatch;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.marketdata.rest.Entitlements;
import dev.bourse.marketdata.rest.InstrumentLookup;
import dev.bourse.marketdata.rest.MarketDataApi;
import dev.bourse.marketdata.rest.MarketQueries;
import dev.bourse.marketdata.socket.StreamEndpoint;
import dev.bourse.marketdata.stream.ClientSessions;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.RateLimitHeaders;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/** Serves REST and WebSocket clients on one event loop, from immutable snapshots of the market. */
final class MarketDataServer {
    private static final long CHECK_MILLIS = 500;
    /** Addresses whose request rates are tracked. */
    private static final int MAX_ADDRESSES = 10_000;

    private final MarketDataOptions options;
    private final Clock clock;
    private final Vertx vertx;
    private final Context eventLoop;
    private final Market market;
    private final MarketQueries history;
    private final Telemetry telemetry;
    private final InstrumentLookup lookup;
    private final Entitlements entitlements;
    private final ClientSessions sessions;
    private final StreamEndpoint streamEndpoint;
    private final TokenBuckets<Address> rateLimits;

    /**
     * The market, as its thread offers it.
     *
     * @param reader answers queries
     * @param latest the newest snapshot of each instrument
     * @param trades the trades that were not sent to clients yet
     */
    record Market(MarketReader reader, LatestSnapshots latest, OneToOneConcurrentArrayQueue<TradeBatch> trades) {}

    /** Call it on the server's event loop. */
    MarketDataServer(Vertx vertx, Node node, MarketDataOptions options, Market market, SessionReader sessionReader) {
        this.vertx = vertx;
        this.options = options;
        this.market = market;
        eventLoop = vertx.getOrCreateContext();
        clock = node.clock();
        telemetry = node.telemetry();
        history = new MarketQueries(market.reader(), node.vertx().eventBus(), vertx);
        lookup = new InstrumentLookup(market.latest());
        entitlements = new Entitlements(
                options.depthKeys(), sessionReader, clock, BookSnapshot.MAX_DEPTH, options.openDepth());
        MarketDataOptions.ClientLimits clients = options.clients();
        sessions = new ClientSessions(clock.nanos());
        rateLimits = new TokenBuckets<>(clients.requests(), 2.0 * clients.requests(), MAX_ADDRESSES);
        streamEndpoint =
                new StreamEndpoint(sessions, lookup, entitlements, clock, clients.subscriptions(), clients.messages());
        telemetry.gauge("marketdata.requests.refused", "requests rejected by the rate limit", rateLimits::refused);
        telemetry.gauge(
                "marketdata.conflated", "updates of books and candles skipped for slow clients", sessions::conflations);
    }

    /** Changes the requests a second from one address. Thread-safe. */
    void changeRequests(int perSecond) {
        eventLoop.runOnContext(called -> rateLimits.change(perSecond, 2.0 * perSecond, MAX_ADDRESSES));
    }

    /** Starts to send updates, and returns the routes. */
    Future<Router> start() {
        vertx.setPeriodic(Math.max(1, options.clients().interval().toMillis() / 2), timer -> tick());
        return Contract.read(vertx, MarketDataApi.GROUP).map(this::router);
    }

    private Router router(Contract contract) {

        SocketServer<StreamEndpoint.Client> sockets = new SocketServer<>(
                MarketDataApi.GROUP, contract, options.clients().sockets(), clock, telemetry, streamEndpoint);
        vertx.setPeriodic(CHECK_MILLIS, timer -> sockets.check());
        Router router = Router.router(vertx);
        router.route().handler(this::admit);
        router.get("/v1/marketdata/orderBook/L2").handler(this::chargeForSize);
        router.get("/v1/marketdata/stream")
                .handler(context -> history.outage().ifPresentOrElse(context::fail, context::next))
                .handler(context -> {
                    String authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
                    sockets.accept(context.request(), connection -> streamEndpoint.open(connection, authorization));
                });
        router.route().subRouter(new MarketDataApi(lookup, history, entitlements).router(vertx, contract));
        return router;
    }

    private void admit(RoutingContext context) {
        rateLimits.admit(
                options.proxies().client(context.request()),
                clock.nanos(),
                quota -> RateLimitHeaders.report(quota, context.response()));
        context.next();
    }

    /** Charges before the answer is built, so that parallel requests cannot all pass. */
    private void chargeForSize(RoutingContext context) {
        Address client = options.proxies().client(context.request());
        rateLimits.charge(client, MarketDataApi.extraRequests(context), clock.nanos());
        RateLimitHeaders.report(rateLimits.quota(client, clock.nanos()), context.response());
        context.next();
    }

    private void tick() {
        List<TradeBatch> fresh = new ArrayList<>();
        market.trades().drainTo(fresh, market.trades().capacity());
        sessions.tick(market.latest(), fresh);
    }
}
