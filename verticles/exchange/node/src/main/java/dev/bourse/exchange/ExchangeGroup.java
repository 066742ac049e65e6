package dev.bourse.exchange;

import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerCounts;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Runs a node of the exchange in a process, with health checks and metrics. */
public final class ExchangeGroup implements Group {
    private final Consumer<String> onEnd;
    private @Nullable Vertx vertx;
    private volatile @Nullable SequencerNode sequencer;
    private volatile @Nullable CalendarScheduler scheduler;

    /** Creates a group whose process is neither live nor ready after the node has ended. */
    public ExchangeGroup() {
        this(why -> {});
    }

    /** @param onEnd receives the reason if the node ends by itself */
    public ExchangeGroup(Consumer<String> onEnd) {
        this.onEnd = onEnd;
    }

    @Override
    public String name() {
        return "exchange";
    }

    @Override
    public void check(Settings settings) {
        ExchangeOptions.from(settings);
        CalendarOptions.from(settings);
    }

    /** The folder of the node. Data that belongs to this exchange only can be stored there, too. */
    public static Path folder(Settings settings) {
        return ExchangeOptions.from(settings).directory();
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        vertx = node.vertx();
        NodeOptions options = ExchangeOptions.from(settings);
        TradingCalendar calendar = CalendarOptions.from(settings).calendar();
        return node.vertx()
                .executeBlocking(() -> SequencerNode.start(options, onEnd))
                .onSuccess(started -> {
                    sequencer = started;
                    scheduler = CalendarScheduler.start(started, calendar);
                    register(node.telemetry(), started);
                    register(node.telemetry(), options);
                });
    }

    /** Returns the node after it was deployed. */
    public Optional<SequencerNode> node() {
        return Optional.ofNullable(sequencer);
    }

    @Override
    public Future<?> stop() {
        SequencerNode started = sequencer;
        Vertx running = vertx;
        if (started == null || running == null) {
            return Future.succeededFuture();
        }
        return running.executeBlocking(() -> {
            CloseHelper.close(scheduler);
            started.close();
            return true;
        });
    }

    private static void register(Telemetry telemetry, SequencerNode node) {
        SequencerCounts counts = node.counts();
        counts.measure(telemetry);
        telemetry.health().live("sequencer", () -> {
            String ended = node.ended();
            return ended == null ? Health.Status.up("running") : Health.Status.down("has ended: " + ended);
        });
        telemetry
                .health()
                .ready(
                        "sequencer",
                        () -> node.isServing()
                                ? Health.Status.up((counts.isLeader() ? "leader" : "follower") + ", command "
                                        + counts.commandNumber() + ", output " + counts.recorded())
                                : Health.Status.down("no leader is elected, or the journal is still being applied"));
        Gauges gauges = new Gauges(telemetry, counts);
        gauges.gauge("exchange.leader", "1 if this node is the leader", c -> c.isLeader() ? 1 : 0);
        gauges.gauge("exchange.commands", "Number of the last command applied", SequencerCounts::commandNumber);
        gauges.gauge("exchange.outputs", "Number of the last output", SequencerCounts::outputNumber);
        gauges.gauge("exchange.outputs.recorded", "Number of the last output recorded", SequencerCounts::recorded);
        gauges.gauge("exchange.batches", "Batches of commands since the start", SequencerCounts::batches);
        gauges.gauge("exchange.batches.refused", "Batches rejected since the start", SequencerCounts::refusedBatches);
        gauges.gauge("exchange.sessions.closed", "Sessions closed by this node", SequencerCounts::closedSessions);
        telemetry.gauge(
                "exchange.connections.refused",
                "Rejected connections without a valid secret, and rejected archive requests",
                node::refused);
        gauges.gauge("exchange.answers.waited", "Answers that waited for a client", SequencerCounts::waitedAnswers);
        gauges.gauge("exchange.clients", "Clients whose last answers are stored", SequencerCounts::clients);
        gauges.gauge("exchange.orders.open", "Open orders", SequencerCounts::openOrders);
        gauges.gauge("exchange.orders.most", "Maximum number of open orders", SequencerCounts::maxOrders);
        gauges.gauge(
                "exchange.capacity.used",
                "Largest share in use of the allowed orders, accounts and holdings, 1 is full",
                SequencerCounts::fullness);
        gauges.gauge(
                "exchange.archive.waiting",
                "1 while archiving fails, the journal is then not deleted",
                c -> c.archiveWaits() ? 1 : 0);
        gauges.gauge("exchange.archive.failures", "Failures to archive the journal", SequencerCounts::archiveFailures);
        gauges.gauge("exchange.snapshots", "Snapshots since the start", SequencerCounts::snapshots);
        gauges.gauge("exchange.snapshot.seconds", "Duration of the last snapshot", c -> c.snapshotNanos() / 1e9);
        telemetry.gauge("exchange.errors", "Errors of the node's components since the start", node::errors);
    }

    private static void register(Telemetry telemetry, NodeOptions options) {
        telemetry.gauge(
                "exchange.members",
                "Nodes in the configuration of the exchange",
                () -> options.ports().hosts().size());
        File disk = options.directory().toFile();
        telemetry.gauge("exchange.disk.free.bytes", "Free space on the disk of the journal", disk::getUsableSpace);
    }

    /** Registers gauges that read the counts. */
    private record Gauges(Telemetry telemetry, SequencerCounts counts) {
        void gauge(String name, String meaning, ToDoubleFunction<SequencerCounts> value) {
            telemetry.gauge(name, meaning, () -> value.applyAsDouble(counts));
        }
    }
}
