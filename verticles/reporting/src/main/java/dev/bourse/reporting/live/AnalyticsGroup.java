package dev.bourse.reporting.live;

import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.ServiceGroup;
import dev.bourse.reporting.live.replica.Replica;
import dev.bourse.reporting.live.rest.AnalyticsApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The analytics group: a replica of the exchange on its own thread, and a REST server on its own Vert.x. */
public final class AnalyticsGroup extends ServiceGroup {
    private static final String NAME = "analytics";
    /** Most queries that wait for the replica. Each of them may read all accounts. */
    private static final int MAX_QUERIES = 64;

    private final Function<Settings, FollowedOutputs.Source> sources;

    /** Follows the exchange in the settings. */
    public AnalyticsGroup() {
        this(settings -> ConnectedOutputs.of(settings, NAME));
    }

    /** @param sources creates the source of outputs from the settings */
    public AnalyticsGroup(Function<Settings, FollowedOutputs.Source> sources) {
        this(sources, Optional.empty());
    }

    /**
     * @param sources creates the source of outputs from the settings
     * @param sessions the gateway in this process, empty to use the gateway in the settings
     */
    public AnalyticsGroup(Function<Settings, FollowedOutputs.Source> sources, Optional<SessionSource> sessions) {
        super(NAME, sessions);
        this.sources = sources;
    }

    @Override
    public void check(Settings settings) {
        AnalyticsOptions.from(settings);
        Objects.requireNonNull(sources.apply(settings));
    }

    @Override
    protected Future<?> start(Node node, Settings settings, Vertx vertx) {
        AnalyticsOptions options = AnalyticsOptions.from(settings);
        ModelSnapshots snapshots = new ModelSnapshots(NAME, Replica.LAYOUT, options.snapshots());
        ModelHost<Replica> replica =
                new ModelHost<>(sources.apply(settings), snapshots, Replica::new, node.clock(), MAX_QUERIES);
        return listen(
                        vertx,
                        node.clock(),
                        options.address(),
                        options.sessions(),
                        sessions -> new AnalyticsApi(vertx, replica, sessions, node.clock()).router())
                .onSuccess(listening -> {
                    closeOnStop(node, replica);
                    replica.start();
                    replica.measure(node.telemetry());
                });
    }

    @Override
    public Optional<String> announcement() {
        return origin().map(
                        address -> "Analytics for operators and auditors are at " + address + "/v1/analytics/accounts");
    }
}
