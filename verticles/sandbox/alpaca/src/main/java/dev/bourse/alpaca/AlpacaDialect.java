package dev.bourse.alpaca;

import dev.bourse.alpaca.market.MarketDataCalls;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.CallTable;
import dev.bourse.alpaca.trading.TradingCalls;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.WireFormat;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.time.Clock;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Alpaca's Trading API and its Market Data API, for stocks. */
public final class AlpacaDialect implements Dialect {
    static final String NAME = "alpaca";

    /** With those of the Broker API, so that its clients get an error that says why. */
    private static final String HOSTS = """
            api paper-api data stream.data data.sandbox stream.data.sandbox broker-api broker-api.sandbox""";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Api api(Settings settings) {
        SocketServer.Limits sockets = DialectSocket.limits(settings, /* sandbox= */ false);
        return new Api(
                settings.flag("alpaca.enabled", false),
                false,
                settings.listener("alpaca.host", "alpaca.port", 8097),
                venue -> router(venue, sockets, SandboxRules.STRICT));
    }

    @Override
    public Api sandboxApi(SandboxRules rules) {
        SocketServer.Limits sockets = DialectSocket.limits(Settings.of(Map.of()), /* sandbox= */ true);
        return new Api(true, true, new HostPort("127.0.0.1", 0), venue -> router(venue, sockets, rules));
    }

    @Override
    public List<HostPort> hosts() {
        return Stream.of(HOSTS.split(" ", -1))
                .map(name -> new HostPort(name + ".alpaca.markets", 443))
                .toList();
    }

    @Override
    public Optional<Brokerage> brokerage() {
        return Optional.of(PaperTrading.BROKERAGE);
    }

    @Override
    public String orderId(long coreId) {
        return AlpacaIds.order(coreId);
    }

    @Override
    public WireFormat wireFormat(Clock clock) {
        return new AlpacaWireFormat();
    }

    private static Router router(TradingVenue venue, SocketServer.Limits sockets, SandboxRules rules) {
        CallTable calls = new CallTable();
        TradingCalls.addTo(calls, venue);
        new MarketDataCalls(venue).addTo(calls);
        return new AlpacaRoutes(venue, calls, DialectSocket.clients(NAME, sockets, venue), rules).router();
    }
}
