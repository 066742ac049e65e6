package dev.bourse.binance;

import dev.bourse.binance.market.MarketOperations;
import dev.bourse.binance.market.MarketStreams;
import dev.bourse.binance.server.BinanceRoutes;
import dev.bourse.binance.server.OperationReaders;
import dev.bourse.binance.server.RequestAdmission;
import dev.bourse.binance.server.WindowLimit;
import dev.bourse.binance.trading.AccountOperations;
import dev.bourse.binance.trading.BinanceIds;
import dev.bourse.binance.trading.OrderDirectory;
import dev.bourse.binance.trading.OrderOperations;
import dev.bourse.binance.trading.WalletOperations;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.market.MarketBroadcast;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import io.vertx.ext.web.Router;

/** Binance's spot API. */
public final class BinanceDialect implements Dialect {
    static final String NAME = "binance";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Api api(Settings settings) {
        return api(BinanceOptions.from(settings));
    }

    private static Api api(BinanceOptions options) {
        return new Api(options.enabled(), options.address(), venue -> router(venue, options));
    }

    @Override
    public Api sandboxApi() {
        return api(BinanceOptions.LOOPBACK);
    }

    @Override
    public String orderId(long coreId) {
        return Long.toString(BinanceIds.orderId(coreId));
    }

    @Override
    public WireFormat wireFormat(Clock clock) {
        return new BinanceWireFormat(clock);
    }

    private static Router router(TradingVenue venue, BinanceOptions options) {
        OrderDirectory directory = new OrderDirectory();
        OperationReaders readers = new OperationReaders(
                new MarketOperations(venue, options.depth()),
                new OrderOperations(venue, directory),
                new AccountOperations(venue, directory),
                new WalletOperations(venue),
                new RequestAdmission(
                        venue, WindowLimit.ofWeight(options.weightLimit()), WindowLimit.ofOrders(options.orderLimit())),
                venue.clock());
        MarketBroadcast broadcast = venue.broadcast(name -> MarketStreams.of(name, venue, options.depth()));
        BinanceRoutes routes = new BinanceRoutes(readers, broadcast, directory, options.sockets(), venue.telemetry());
        venue.everySecond(routes::check);
        return routes.router(venue.vertx());
    }
}
