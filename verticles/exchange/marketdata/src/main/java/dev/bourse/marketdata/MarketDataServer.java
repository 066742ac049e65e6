package dev.bourse.marketdata;

import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.marketdata.publish.TradeBatch;
import dev.bourse.marketdata.reader.MarketLatency;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.marketdata.rest.Entitlements;
import dev.bourse.marketdata.rest.InstrumentLookup;
import dev.bourse.marketdata.rest.MarketDataApi;
import dev.bourse.marketdata.rest.MarketQueries;
import dev.bourse.marketdata.socket.StreamEndpoint;
import dev.bourse.marketdata.stream.ClientSessions;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.RateLimitHeaders;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.OnDemandTimer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;

/** Serves REST and WebSocket clients on one event loop, from immutable snapshots of the market. */
final class MarketDataServer {
    private static final long CHECK_MILLIS = 500;
    private static final long SETTLE_MILLIS = 1_000;
    /** Addresses whose request rates are tracked. */
    private static final int MAX_ADDRESSES = 10_000;

    /** New access tokens that one address may present per second. Checking a signature costs more than most answers. */
    private static final int TOKEN_CHECKS = 100;
    /** One party may fill at most 1/PARTS of the query queue of the market's thread. */
    private static final int PARTS = 16;

    /** The history answers eight requests for candles at a time. */
    private static final FairPool.Shares HISTORY = new FairPool.Shares(8, 2, 2);

    private static final String PARTY = "party";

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
    private final SessionReader sessionReader;
    private final TokenBuckets<Party> rateLimits;
    private final TokenBuckets<Address> tokenChecks = new TokenBuckets<>(TOKEN_CHECKS, TOKEN_CHECKS, MAX_ADDRESSES);
    private int generation;

    /**
     * The market, as its thread offers it.
     *
     * @param reader answers queries
     * @param latest the newest snapshot of each instrument
     * @param trades the trades that were not sent to clients yet
     */
    record Market(MarketReader reader, LatestSnapshots latest, OneToOneConcurrentArrayQueue<TradeBatch> trades) {

        private static final int TRADE_BATCHES = 8_192;

        /** Starts the market's thread. */
        static Market start(
                FollowedOutputs.Source outputs,
                ModelSnapshots snapshots,
                Supplier<MarketModel> markets,
                MarketReader.Sender sender,
                MarketDataOptions options,
                Clock clock,
                Telemetry telemetry) {
            OneToOneConcurrentArrayQueue<TradeBatch> trades = new OneToOneConcurrentArrayQueue<>(TRADE_BATCHES);
            LatestSnapshots latest =
                    new LatestSnapshots(options.maxInstruments(), BookSnapshot.MAX_DEPTH, trades::offer);
            MarketReader reader = new MarketReader(
                    outputs,
                    snapshots,
                    markets,
                    latest,
                    sender,
                    clock,
                    new MarketLatency(clock, telemetry),
                    options.clients().interval().toNanos());
            reader.start();
            reader.measure(telemetry);
            telemetry.gauge("marketdata.instruments", "published instruments", latest::size);
            telemetry.gauge("marketdata.trades.untold", "trades not sent to WebSocket clients", latest::undelivered);
            return new Market(reader, latest, trades);
        }
    }

    /** Call it on the server's event loop. */
    MarketDataServer(
            Vertx vertx,
            EventBus cluster,
            Clock clock,
            Telemetry telemetry,
            MarketDataOptions options,
            Market market,
            SessionReader sessionReader) {
        this.vertx = vertx;
        this.options = options;
        this.market = market;
        this.sessionReader = sessionReader;
        eventLoop = vertx.getOrCreateContext();
        this.clock = clock;
        this.telemetry = telemetry;
        history = new MarketQueries(market.reader(), cluster, vertx);
        lookup = new InstrumentLookup(market.latest());
        entitlements = new Entitlements(
                options.depthKeys(), sessionReader, clock, BookSnapshot.MAX_DEPTH, options.openDepth());
        MarketDataOptions.ClientLimits clients = options.clients();
        sessions = new ClientSessions(clock.micros() * 1_000);
        rateLimits = new TokenBuckets<>(clients.requests(), 2.0 * clients.requests(), MAX_ADDRESSES);
        streamEndpoint = new StreamEndpoint(sessions, lookup, entitlements, clock);
        telemetry.gauge("marketdata.requests.refused", "requests rejected by the rate limit", rateLimits::refused);
        telemetry.gauge(
                "marketdata.conflated",
                "Order book and candle updates skipped for slow clients",
                sessions::conflations);
    }

    /** Changes the limit of requests per second of each party. Thread-safe. */
    void changeRequests(int perSecond) {
        eventLoop.runOnContext(called -> rateLimits.change(perSecond, 2.0 * perSecond, MAX_ADDRESSES));
    }

    /** Starts to send updates, and returns the routes. */
    Future<Router> start() {
        return Contract.read(vertx, MarketDataApi.GROUP).map(this::router);
    }

    /** Builds the routes from a contract that has already been read. */
    Router router(Contract contract) {

        SocketServer<StreamEndpoint.Client> sockets = new SocketServer<>(
                MarketDataApi.GROUP, contract, options.clients().sockets(), clock, telemetry, streamEndpoint);
        OnDemandTimer ticks = new OnDemandTimer(
                eventLoop, Math.max(1, options.clients().interval().toMillis() / 2), () -> tick(sockets));
        vertx.setPeriodic(CHECK_MILLIS, timer -> {
            sockets.check();
            if (!market.trades().isEmpty()) {
                ticks.wake();
            }
        });
        settleEstimates();
        Router router = Router.router(vertx);
        router.route().handler(this::admit);
        router.get("/v1/marketdata/orderBook/L2").handler(this::chargeForSize);
        router.get("/v1/marketdata/stream")
                .handler(context -> history.outage().ifPresentOrElse(context::fail, context::next))
                .handler(context -> {
                    String authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
                    sockets.accept(context, party(context), connection -> {
                        if (sessions.isEmpty()) {
                            // These trades are from before the client has connected.
                            market.trades().clear();
                            ticks.wake();
                        }
                        return streamEndpoint.open(connection, authorization);
                    });
                });
        router.route()
                .subRouter(ContractRouter.create(
                        vertx,
                        contract,
                        shared(new MarketDataApi(lookup, history, entitlements).operations(contract))));
        return router;
    }

    private void settleEstimates() {
        vertx.setTimer(SETTLE_MILLIS, timer -> history.settleEstimates().onComplete(ended -> settleEstimates()));
    }

    private static ContractRouter.Service shared(ContractRouter.Service api) {
        FairPool.Shares waiting = FairPool.Shares.inParts(MarketReader.MAX_QUERIES, PARTS);
        ContractRouter.Service queries =
                ContractRouter.sharing(new FairPool("queries", waiting), MarketDataServer::party, api);
        ContractRouter.Service candles = ContractRouter.sharing(
                new FairPool("Candle queries", HISTORY, waiting), MarketDataServer::party, queries);
        return (operation, context) -> (operation.equals("candles") ? candles : queries).answer(operation, context);
    }

    private void admit(RoutingContext context) {

        Party party =
                identify(ConnectionGuard.of(context).client(), context.request().getHeader(HttpHeaders.AUTHORIZATION));
        ConnectionGuard.usedBy(context, party);
        context.put(PARTY, party);
        rateLimits.admit(party, clock.pacedNanos(), quota -> RateLimitHeaders.report(quota, context.response()));
        context.next();
    }

    private Party identify(Address from, @Nullable String authorization) {
        boolean checked = authorization != null
                && (sessionReader.hasChecked(authorization)
                        || tokenChecks.take(from.counted(), clock.pacedNanos()) == 0);
        return checked
                ? Entitlements.party(sessionReader.bearer(authorization, clock.millis()))
                        .orElse(Party.of(from))
                : Party.of(from);
    }

    private static Party party(RoutingContext context) {
        return Objects.requireNonNull(context.<Party>get(PARTY));
    }

    /** Charges the rate limit before the answer is built, so that parallel requests cannot all slip through. */
    private void chargeForSize(RoutingContext context) {
        Party client = party(context);
        rateLimits.charge(client, MarketDataApi.extraRequests(context), clock.pacedNanos());
        RateLimitHeaders.report(rateLimits.quota(client, clock.pacedNanos()), context.response());
        context.next();
    }

    /** Returns whether there are clients or trades. Trades are taken without clients too, so that none overflow. */
    private boolean tick(SocketServer<?> sockets) {
        if (generation != lookup.generation()) {
            generation = lookup.generation();
            sockets.check();
        }
        List<TradeBatch> fresh = new ArrayList<>();
        market.trades().drainTo(fresh, market.trades().capacity());
        sessions.tick(market.latest(), fresh);
        return !sessions.isEmpty() || !fresh.isEmpty();
    }
}
