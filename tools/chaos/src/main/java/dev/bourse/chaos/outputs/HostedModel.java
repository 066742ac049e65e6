package dev.bourse.chaos.outputs;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.multicast.NoMulticast;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.marketdata.reader.MarketLatency;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.reporting.ReportingGroup;
import dev.bourse.reporting.live.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A group that keeps a model in memory and its snapshots on the disk: market data, or the live reports. */
final class HostedModel<M extends ExchangeModel> extends FollowingGroup {
    /** Small, so that the rings of trades and books wrap around. */
    private static final MarketLimits LIMITS = new MarketLimits(
            MarketLimits.DEFAULTS.candles().keySet().stream().collect(Collectors.toMap(period -> period, period -> 4)),
            32,
            8,
            3,
            MarketLimits.DEFAULTS.calendar());

    private final Supplier<M> models;
    private final Function<FollowingGroup, ModelHost<M>> hosts;
    private final Consumer<M> settle;
    private @Nullable ModelHost<M> host;

    private HostedModel(
            Site site,
            String name,
            Supplier<M> models,
            Function<FollowingGroup, ModelHost<M>> hosts,
            Consumer<M> settle) {
        super(site, name);
        this.models = models;
        this.hosts = hosts;
        this.settle = settle;
    }

    static FollowingGroup marketData(Site site) {
        Supplier<MarketModel> markets = () -> new MarketModel(LIMITS, new MarketListener() {});
        return new HostedModel<>(
                site,
                "marketdata",
                markets,
                group -> new MarketReader(
                        group.source(),
                        group.snapshots("marketdata"),
                        markets,
                        new LatestSnapshots(Traders.INSTRUMENTS, LIMITS.levels(), trades -> true),
                        new NoMulticast(),
                        group.process().clock(),
                        new MarketLatency(group.process().clock(), NoTelemetry.telemetry()),
                        Duration.ofMillis(500).toNanos()),
                market -> market.advanceCandles(market.time()));
    }

    static FollowingGroup liveReports(Site site) {
        return new HostedModel<>(
                site,
                ReportingGroup.LIVE,
                Replica::new,
                group -> new ModelHost<>(
                        group.source(),
                        group.snapshots(ReportingGroup.LIVE),
                        Replica::new,
                        group.process().clock(),
                        2),
                replica -> {});
    }

    @Override
    void launch() {
        host = hosts.apply(this);
        host.start();
    }

    @Override
    Optional<String> failure() {
        return host().failure();
    }

    @Override
    boolean has(long output) {
        return host().number() == output;
    }

    @Override
    String state() {
        return "output " + host().number() + ", " + host().state();
    }

    @Override
    void verify() {
        List<M> found = new ArrayList<>();
        host().ask(Function.identity(), found::add, world::fail);
        world.runUntil(() -> !found.isEmpty(), Duration.ofSeconds(1));
        requireSame(found.getFirst(), models, settle);
    }

    /** The live reports save hash tables, whose order depends on the history of insertions. */
    @Override
    List<String> describe(ExchangeModel model) {
        List<String> lines = super.describe(model);
        return model instanceof Replica ? lines.stream().sorted().toList() : lines;
    }

    private ModelHost<M> host() {
        return Objects.requireNonNull(host);
    }
}
