package dev.bourse.marketdata;

import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.multicast.EmbeddedMediaDriver;
import dev.bourse.marketdata.multicast.MulticastSender;
import dev.bourse.marketdata.multicast.NoMulticast;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.marketdata.publish.TradeBatch;
import dev.bourse.marketdata.reader.MarketLatency;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.ServiceGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Supplier;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * The market data group: a thread that maintains the market, a media driver for multicast, and a server with its own
 * Vert.x.
 */
public final class MarketDataGroup extends ServiceGroup {
    private static final String NAME = "marketdata";
    private static final int TRADE_BATCHES = 8_192;

    private final Source source;
    private final boolean multicastByDefault;

    /** Provides the outputs of the exchange. */
    @FunctionalInterface
    public interface Source {
        /**
         * Opens the source of outputs, on a thread that may block. The user sees the message of a {@code StartFailure}.
         */
        FollowedOutputs.Source open(Settings settings, MarketDataOptions options);
    }

    public MarketDataGroup(Source source) {
        this(source, true, Optional.empty());
    }

    private MarketDataGroup(Source source, boolean multicastByDefault, Optional<SessionSource> sessions) {
        super(NAME, sessions);
        this.source = source;
        this.multicastByDefault = multicastByDefault;
    }

    /**
     * Creates a group that sends multicast only if the settings enable it.
     *
     * @param sessions the gateway of this process, used in place of the configured one
     */
    public static MarketDataGroup quiet(Source source, SessionSource sessions) {
        return new MarketDataGroup(source, false, Optional.of(sessions));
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
                    MarketDataServer server = new MarketDataServer(vertx, node, options, market, sessions);
                    settings.follow(MarketDataOptions::requests, server::changeRequests);
                    return server.start();
                }));
    }

    @Override
    public Optional<String> announcement() {
        return origin().map(address -> "Market data is at " + address + "/v1/marketdata/instruments");
    }

    private MarketDataServer.Market open(Node node, Settings settings, MarketDataOptions options) {
        FollowedOutputs.Source outputs = source.open(settings, options);
        ModelSnapshots snapshots =
                new ModelSnapshots(NAME, options.journal().isPresent() ? SnapshotOptions.none() : options.snapshots());
        OneToOneConcurrentArrayQueue<TradeBatch> trades = new OneToOneConcurrentArrayQueue<>(TRADE_BATCHES);
        LatestSnapshots latest = new LatestSnapshots(options.maxInstruments(), BookSnapshot.MAX_DEPTH, trades::offer);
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
        MarketReader reader = new MarketReader(
                outputs,
                snapshots,
                markets,
                latest,
                sender,
                node.clock(),
                new MarketLatency(node.clock(), node.telemetry()),
                options.clients().interval().toNanos());
        closeOnStop(node, reader);
        reader.start();
        reader.measure(node.telemetry());
        node.telemetry().gauge("marketdata.instruments", "published instruments", latest::size);
        node.telemetry().gauge("marketdata.trades.untold", "trades not sent to WebSocket clients", latest::undelivered);
        return new MarketDataServer.Market(reader, latest, trades);
    }
}
