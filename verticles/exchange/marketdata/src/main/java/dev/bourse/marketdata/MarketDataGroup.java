package dev.bourse.marketdata;

import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.multicast.EmbeddedMediaDriver;
import dev.bourse.marketdata.multicast.MulticastSender;
import dev.bourse.marketdata.multicast.NoMulticast;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.launch.ServiceGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The market data group: a thread that maintains the market, a media driver for multicast, and a server with its own
 * Vert.x.
 */
public final class MarketDataGroup extends ServiceGroup {
    static final String NAME = "marketdata";

    private final Source source;
    private final boolean multicastByDefault;

    /** Provides the outputs of the exchange. */
    @FunctionalInterface
    public interface Source {
        /**
         * Opens the source of outputs, on a thread that may block. The user sees the message of a {@code StartFailure}.
         */
        FollowedOutputs.Source open(Settings settings);
    }

    public MarketDataGroup(Source source) {
        this(source, true, Optional.empty());
    }

    private MarketDataGroup(Source source, boolean multicastByDefault, Optional<LocalGateway> gateway) {
        super(NAME, gateway);
        this.source = source;
        this.multicastByDefault = multicastByDefault;
    }

    /**
     * Creates a group that sends multicast only if the settings enable it.
     *
     * @param gateway the gateway of this process, used in place of the configured one
     */
    public static MarketDataGroup quiet(Source source, LocalGateway gateway) {
        return new MarketDataGroup(source, false, Optional.of(gateway));
    }

    @Override
    public void checkData(Settings settings) {
        new ModelSnapshots(
                        NAME,
                        MarketDataOptions.from(settings, multicastByDefault).snapshots())
                .rejectIfTooOld();
    }

    @Override
    public void check(Settings settings) {
        MarketDataOptions.from(settings, multicastByDefault);
        ExchangeAddress.from(settings);
    }

    @Override
    protected Future<?> start(Node node, Settings settings, Vertx vertx) {
        MarketDataOptions options = MarketDataOptions.from(settings, multicastByDefault);
        return vertx.executeBlocking(() -> open(node, settings, options))
                .compose(market -> listen(vertx, node.clock(), options.address(), options.sessions(), sessions -> {
                    MarketDataServer server = new MarketDataServer(
                            vertx, node.vertx().eventBus(), node.clock(), node.telemetry(), options, market, sessions);
                    settings.follow(MarketDataOptions::requests, server::changeRequests);
                    return server.start();
                }));
    }

    @Override
    public Optional<String> announcement() {
        return origin().map(address -> "Market data is at " + address + "/v1/marketdata/instruments");
    }

    private MarketDataServer.Market open(Node node, Settings settings, MarketDataOptions options) {
        FollowedOutputs.Source outputs = source.open(settings);
        ModelSnapshots snapshots = new ModelSnapshots(NAME, options.snapshots());
        MarketLimits limits =
                MarketLimits.DEFAULTS.withCalendar(options.calendar()).withLevels(options.pastLevels());
        MarketReader.Sender sender;
        Supplier<MarketModel> markets;
        if (options.multicast().isPresent()) {
            EmbeddedMediaDriver mediaDriver = new EmbeddedMediaDriver();
            closeOnStop(node, mediaDriver);
            MulticastSender multicast =
                    new MulticastSender(mediaDriver.aeron(), options.multicast().get());
            markets = () -> new MarketModel(limits, multicast.listener());
            sender = multicast;
            multicast.measure(node.telemetry());
        } else {
            markets = () -> new MarketModel(limits, new MarketListener() {});
            sender = new NoMulticast();
        }
        MarketDataServer.Market market = MarketDataServer.Market.start(
                outputs, snapshots, markets, sender, options, node.clock(), node.telemetry());
        closeOnStop(node, market.reader());
        return market;
    }
}
