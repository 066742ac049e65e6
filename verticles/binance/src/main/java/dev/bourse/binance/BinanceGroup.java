package dev.bourse.binance;

import dev.bourse.gateway.GatewayGroup;
import dev.bourse.marketdata.candle.CandlePast;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import io.vertx.core.Future;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds Binance's API to the gateway of this process, if {@code binance.enabled} says so. */
public final class BinanceGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(BinanceGroup.class);

    private final GatewayGroup gateway;
    private final boolean ownGateway;
    private volatile Optional<BinanceDoor> door = Optional.empty();

    private BinanceGroup(GatewayGroup gateway, boolean ownGateway) {
        this.gateway = gateway;
        this.ownGateway = ownGateway;
    }

    /** For a gateway that is deployed before this group and stopped after it. */
    public static Group after(GatewayGroup gateway) {
        return new BinanceGroup(gateway, false);
    }

    /** Takes the place of a gateway, which it starts and stops. */
    public static Group including(GatewayGroup gateway) {
        return new BinanceGroup(gateway, true);
    }

    @Override
    public String name() {
        return ownGateway ? gateway.name() : "binance";
    }

    @Override
    public void check(Settings settings) {
        if (ownGateway) {
            gateway.check(settings);
        }
        BinanceOptions.from(settings);
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        BinanceOptions options = BinanceOptions.from(settings);
        Future<?> ready = ownGateway ? gateway.deploy(node, settings) : Future.succeededFuture();
        return options.enabled() ? ready.compose(deployed -> open(node, options)) : ready;
    }

    @Override
    public Optional<String> announcement() {
        return ownGateway ? gateway.announcement() : Optional.empty();
    }

    @Override
    public Future<?> stop() {
        Future<Void> closed = door.map(BinanceDoor::stop).orElseGet(Future::succeededFuture);
        door = Optional.empty();
        return ownGateway ? closed.transform(ended -> gateway.stop().mapEmpty()) : closed;
    }

    private Future<Integer> open(Node node, BinanceOptions options) {
        BinanceDoor opened = new BinanceDoor(gateway.parts(), options, node.clock(), CandlePast.NONE, node.telemetry());
        door = Optional.of(opened);
        return opened.start()
                .onSuccess(port -> LOG.info(
                        "listening for Binance's clients at {}",
                        options.address().withPort(port)));
    }
}
