package dev.bourse.binance;

import dev.bourse.binance.market.MarketOperations;
import dev.bourse.binance.market.MarketStreams;
import dev.bourse.binance.server.BinanceRoutes;
import dev.bourse.binance.server.ListenKeys;
import dev.bourse.binance.server.OperationReaders;
import dev.bourse.binance.server.RequestAdmission;
import dev.bourse.binance.trading.AccountOperations;
import dev.bourse.binance.trading.BinanceIds;
import dev.bourse.binance.trading.FilterChecks;
import dev.bourse.binance.trading.OrderDirectory;
import dev.bourse.binance.trading.OrderOperations;
import dev.bourse.binance.trading.WalletOperations;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.market.MarketBroadcast;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Binance's spot API. */
public final class BinanceDialect implements Dialect {
    static final String NAME = "binance";

    /** With those of futures, options and the web site, because clients call them at their start. */
    private static final String REST_HOSTS = """
            api.binance.com api1.binance.com api2.binance.com api3.binance.com api4.binance.com api-gcp.binance.com
            data-api.binance.vision demo-api.binance.com testnet.binance.vision api1.testnet.binance.vision
            fapi.binance.com dapi.binance.com eapi.binance.com papi.binance.com www.binance.com""";

    private static final String SOCKET_HOSTS = """
            stream.binance.com data-stream.binance.com data-stream.binance.vision ws-api.binance.com
            demo-stream.binance.com demo-ws-api.binance.com stream.testnet.binance.vision
            ws-api.testnet.binance.vision""";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Api api(Settings settings) {
        BinanceOptions options = BinanceOptions.from(settings);
        return new Api(
                options.enabled(), false, options.address(), venue -> router(venue, options, SandboxRules.STRICT));
    }

    @Override
    public Api sandboxApi(SandboxRules rules) {
        BinanceOptions options = BinanceOptions.LOOPBACK;
        return new Api(true, true, options.address(), venue -> router(venue, options, rules));
    }

    @Override
    public List<HostPort> hosts() {
        return Stream.concat(hosts(REST_HOSTS + " " + SOCKET_HOSTS, 443), hosts(SOCKET_HOSTS, 9443))
                .toList();
    }

    private static Stream<HostPort> hosts(String names, int port) {
        return Stream.of(names.split("\\s+", -1)).map(name -> new HostPort(name, port));
    }

    @Override
    public List<JsonObject> usualPairs() {
        return ExchangeInfoPairs.usual();
    }

    @Override
    public Optional<List<JsonObject>> readPairs(
            JsonObject answer, Predicate<String> wanted, BiConsumer<String, String> notes) {
        return ExchangeInfoPairs.read(answer, wanted, notes);
    }

    @Override
    public String orderId(long coreId) {
        return Long.toString(BinanceIds.orderId(coreId));
    }

    @Override
    public WireFormat wireFormat(Clock clock) {
        return new BinanceWireFormat(clock);
    }

    private static Router router(TradingVenue venue, BinanceOptions options, SandboxRules rules) {
        OrderDirectory directory = new OrderDirectory();
        MarketOperations market = new MarketOperations(venue, options.depth());
        OperationReaders readers = new OperationReaders(
                market,
                new OrderOperations(venue, directory, new FilterChecks(market::averagePrices)),
                new AccountOperations(venue, directory),
                new WalletOperations(venue),
                new ListenKeys(directory, venue.clock()),
                new RequestAdmission(venue, options.weightLimit(), options.orderLimit(), rules),
                venue.clock());
        MarketBroadcast broadcast = venue.broadcast(name -> MarketStreams.of(name, venue, options.depth()));
        venue.everySecond(readers.listenKeys()::expire);
        return new BinanceRoutes(readers, broadcast, directory, DialectSocket.clients(NAME, options.sockets(), venue))
                .router(venue.vertx());
    }
}
