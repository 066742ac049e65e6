package dev.bourse.binance;

import dev.bourse.binance.market.MarketBroadcast;
import dev.bourse.binance.market.MarketOperations;
import dev.bourse.binance.market.PublicMarketHost;
import dev.bourse.binance.server.BinanceRoutes;
import dev.bourse.binance.server.OperationReaders;
import dev.bourse.binance.server.RequestAdmission;
import dev.bourse.binance.server.WindowLimit;
import dev.bourse.binance.trading.AccountOperations;
import dev.bourse.binance.trading.OrderOperations;
import dev.bourse.binance.trading.TraderAccess;
import dev.bourse.gateway.GatewayParts;
import dev.bourse.marketdata.candle.CandlePast;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Offers Binance's spot API on a running gateway, with its users, rights and limits. Thread-safe. */
public final class BinanceDoor {
    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    private final GatewayParts gateway;
    private final GatewayParts.Api api;
    private final BinanceOptions options;
    private final Clock clock;
    private final CandlePast past;
    private final Telemetry telemetry;
    private Supplier<Future<Void>> stop = Future::succeededFuture;

    /**
     * @param clock the wall clock, for signatures and rate limits
     * @param past what a simulated market has invented for the time before its first trade
     */
    public BinanceDoor(
            GatewayParts gateway, BinanceOptions options, Clock clock, CandlePast past, Telemetry telemetry) {
        this.gateway = gateway;
        this.options = options;
        this.clock = clock;
        this.past = past;
        this.telemetry = telemetry;
        api = gateway.api().orElseThrow(() -> new IllegalArgumentException("the gateway serves no calls"));
    }

    /** Starts to listen, and returns the port. */
    public Future<Integer> start() {
        return gateway.call(() -> {
            Vertx vertx = gateway.context().owner();
            PublicMarketHost market = new PublicMarketHost(gateway, past, clock);
            BinanceRoutes routes = routes(market);
            Future<HttpServer> server =
                    api.listeners().apply("binance", options.address()).start(routes.router(vertx));
            long timer = vertx.setPeriodic(CHECK_INTERVAL_MILLIS, due -> routes.check());
            market.start();
            stop = () -> {
                vertx.cancelTimer(timer);
                return server.compose(HttpServer::close)
                        .transform(closed -> market.stop().mapEmpty());
            };
            return server.map(HttpServer::actualPort);
        });
    }

    /** Closes the port and its connections. Call it before the gateway stops. */
    public Future<Void> stop() {
        return gateway.call(() -> stop.get());
    }

    private BinanceRoutes routes(PublicMarketHost market) {
        LongSupplier marketMicros = gateway.marketClock()::micros;
        TraderAccess traders = new TraderAccess(gateway.exchange(), gateway.accounts(), api.calls());
        OperationReaders readers = new OperationReaders(
                new MarketOperations(gateway.exchange(), market, options.depth(), marketMicros),
                new OrderOperations(traders),
                new AccountOperations(traders, marketMicros),
                new RequestAdmission(
                        gateway,
                        WindowLimit.ofWeight(options.weightLimit()),
                        WindowLimit.ofOrders(options.orderLimit()),
                        clock,
                        telemetry),
                clock);
        MarketBroadcast broadcast = new MarketBroadcast(gateway, market, options.depth(), clock, marketMicros);
        return new BinanceRoutes(readers, broadcast, traders, api.events(), options.sockets(), telemetry);
    }
}
