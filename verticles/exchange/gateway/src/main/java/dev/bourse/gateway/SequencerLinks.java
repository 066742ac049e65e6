package dev.bourse.gateway;

import dev.bourse.admin.GatewayVerticle;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.entry.QueryModel;
import dev.bourse.gateway.link.CommandLatency;
import dev.bourse.gateway.link.SequencerLink;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes the links of a gateway process to the sequencer: one for each of its models. Thread-safe. */
final class SequencerLinks {
    private static final Logger LOG = LoggerFactory.getLogger(SequencerLinks.class);
    private static final String ORDER_ENTRY = "entry";

    private final GatewayOptions options;
    private final ExchangeAddress address;
    private final Optional<Function<Duration, ExchangeConnection>> ownNode;
    private final Clock clock;
    private final Telemetry telemetry;
    private final List<SequencerLink> links = new CopyOnWriteArrayList<>();

    SequencerLinks(
            GatewayOptions options,
            ExchangeAddress address,
            Optional<Function<Duration, ExchangeConnection>> ownNode,
            Clock clock,
            Telemetry telemetry) {
        this.options = options;
        this.address = address;
        this.ownNode = ownNode;
        this.clock = clock;
        this.telemetry = telemetry;
    }

    /**
     * For a gateway with the full model. Order entry gets a second link, so that a lagging query model cannot hold up
     * its outputs.
     *
     * @param eventLoops starts a named Vert.x, which is closed with the gateway
     */
    ExchangeAccess forQueries(Function<String, Vertx> eventLoops) {
        ModelSnapshots snapshots =
                new ModelSnapshots(Gateway.NAME, options.model().snapshots());
        snapshots.measure(telemetry);
        return access(open(Gateway.NAME, snapshots), snapshots, gateway -> {
            SequencerLink link = open(ORDER_ENTRY, noSnapshots()).startingWith(gateway.queryModel()::start);
            return GatewayVerticle.deploy(
                    eventLoops.apply(ORDER_ENTRY),
                    verticle -> Future.succeededFuture(EntryGateway.beside(gateway, verticle, link, link)));
        });
    }

    /** For a process that has only order entry, and uses the query model of another one. */
    ExchangeAccess forOrderEntry(QueryModel queries) {
        ModelSnapshots snapshots = noSnapshots();
        SequencerLink link = open(Gateway.NAME, snapshots).startingWith(queries::start);
        return access(
                link,
                snapshots,
                gateway -> Future.succeededFuture(
                        new EntryGateway(gateway, gateway.context().context(), gateway.exchange(), link, queries)));
    }

    Future<Void> close() {
        links.forEach(SequencerLink::close);
        return Future.join(links.stream().map(SequencerLink::ended).toList()).mapEmpty();
    }

    private ExchangeAccess access(
            SequencerLink link, ModelSnapshots snapshots, Function<Gateway, Future<EntryGateway>> orderEntry) {
        measure(link);
        FollowedOutputs.Source readers = ConnectedOutputs.over(() -> connect(
                timeout -> ExchangeConnection.remotePart(address, Gateway.NAME, timeout, SequencerLinks::warn)));
        return new ExchangeAccess(link, link, snapshots, readers, clock, orderEntry);
    }

    private SequencerLink open(String purpose, ModelSnapshots snapshots) {
        // The folder is locked, so no other process connects with the same name.
        Path folder = options.admin().storage().folder().toAbsolutePath().normalize();
        String name = purpose + "-" + Integer.toHexString(folder.toString().hashCode());
        SequencerLink link = new SequencerLink(
                () -> connect(timeout ->
                        ExchangeConnection.remote(address, ProcessRole.GATEWAY, name, timeout, SequencerLinks::warn)),
                snapshots,
                clock,
                new CommandLatency(clock, telemetry));
        links.add(link);
        return link;
    }

    private ExchangeConnection connect(Function<Duration, ExchangeConnection> remote) {
        return ownNode.orElse(remote).apply(options.model().limits().timeout());
    }

    private void measure(SequencerLink link) {
        telemetry.gauge(
                "gateway.exchange.connected",
                "1 if the exchange has a leader that accepts commands",
                () -> links.stream().allMatch(SequencerLink::isConnected) ? 1 : 0);
        telemetry.gauge(
                "gateway.exchange.connections", "connections to the exchange opened since startup", link::connections);
        telemetry.gauge(
                "gateway.exchange.reader.changes", "attempts to read the outputs from another node", link::changes);
        telemetry.gauge(
                "gateway.outputs.missed", "outputs that were deleted before the gateway had read them", link::missed);
        telemetry.gauge(
                "gateway.model.seeded", "Times the model was initialized from the exchange's state", link::timesSeeded);
    }

    private static ModelSnapshots noSnapshots() {
        return new ModelSnapshots(ORDER_ENTRY, SnapshotOptions.none());
    }

    private static void warn(Throwable error) {
        LOG.warn("exchange connection error", error);
    }
}
