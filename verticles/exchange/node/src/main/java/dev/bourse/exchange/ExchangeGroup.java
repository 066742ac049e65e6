package dev.bourse.exchange;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.repair.RepairCounts;
import dev.bourse.exchange.repair.ScrubOptions;
import dev.bourse.exchange.sequencer.ClockOptions;
import dev.bourse.exchange.sequencer.NextTimeline;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerCounts;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.VersionFile;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Logging;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node of the exchange in a process, with health checks and metrics. */
public final class ExchangeGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(ExchangeGroup.class);

    private final Consumer<String> onEnd;
    private final Consumer<String> onOtherKind;
    private @Nullable Vertx vertx;
    private volatile @Nullable SequencerNode sequencer;
    private volatile @Nullable CalendarScheduler scheduler;
    private volatile @Nullable VersionOffer offer;

    /** Creates a group whose process is neither live nor ready after the node has ended. */
    public ExchangeGroup() {
        this(why -> {});
    }

    /** @param onEnd receives the reason if the node ends by itself */
    public ExchangeGroup(Consumer<String> onEnd) {
        this(onEnd, onEnd);
    }

    /** @param onOtherKind receives the reason if the journal is that of another kind of market than the settings say */
    public ExchangeGroup(Consumer<String> onEnd, Consumer<String> onOtherKind) {
        this.onEnd = onEnd;
        this.onOtherKind = onOtherKind;
    }

    @Override
    public String name() {
        return "exchange";
    }

    @Override
    public void checkData(Settings settings) {
        ArchiveContents.requireStartable(folder(settings));
    }

    @Override
    public void check(Settings settings) {
        ExchangeOptions.from(settings);
        ClusterOptions.maxVersion(settings);
        timeline(settings);
        CalendarOptions.from(settings);
        ScrubOptions.from(settings);
        ClockOptions.from(settings);
    }

    private static int timeline(Settings settings) {
        return settings.integer("exchange.timeline", 1, 1, Timeline.MAX_NUMBER);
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
        MarketOptions market = MarketOptions.from(settings);
        ClockOptions trust = ClockOptions.from(settings);
        int version = ClusterOptions.maxVersion(settings);
        int timeline = timeline(settings);
        return node.vertx()
                .executeBlocking(() -> {
                    warnOfTheWayBack(VersionFile.require(options.directory()), version);
                    NextTimeline.raise(options.directory(), timeline);
                    SequencerNode started = SequencerNode.start(options, onEnd, node.clock(), trust);
                    started.awaitStarted();
                    return started;
                })
                .onSuccess(started -> {
                    sequencer = started;
                    settings.follow(ClockOptions::from, started::change);
                    started.change(ScrubOptions.from(settings));
                    settings.follow(ScrubOptions::from, started::change);
                    measureRepairs(node.telemetry(), started);
                    scheduler = CalendarScheduler.start(started, calendar, () -> isMeant(market, started, options));
                    offer = new VersionOffer(started, version);
                    node.telemetry()
                            .gauge(
                                    "exchange.version.offered",
                                    "Highest data version that this node accepts",
                                    () -> version);
                    register(node.telemetry(), started);
                    measureFaults(node.telemetry(), started);
                    register(node.telemetry(), options);
                });
    }

    /** @param stored the version of the node's folder, 0 for a new one */
    private static void warnOfTheWayBack(int stored, int agreed) {
        if (stored > agreed) {
            LOG.warn(
                    Logging.FOR_THE_TERMINAL,
                    "cluster.max-version={} has no effect, because the exchange has already switched to"
                            + " version {}. Rolling back to the previous release now requires a restore",
                    agreed,
                    stored);
        } else if (stored > 0 && stored < agreed) {
            LOG.warn(
                    Logging.FOR_THE_TERMINAL,
                    "the exchange is on version {} and will switch to {} when all nodes agree."
                            + " After that, a rollback requires a restore."
                            + " To try this release first, start with --cluster.max-version={}",
                    stored,
                    agreed,
                    stored);
        }
    }

    /**
     * Returns false if the journal is of another kind of market than the settings. A leftover market file must not
     * replace a real market's trading hours with a simulated one's.
     */
    private boolean isMeant(MarketOptions market, SequencerNode node, NodeOptions options) {
        Flag simulated = node.counts().simulated();
        boolean other = market.real() ? simulated == Flag.YES && market.file().isPresent() : simulated == Flag.NO;
        if (other) {
            onOtherKind.accept(market.otherKind("the journal in " + options.directory()));
        }
        return !other;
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
            CloseHelper.closeAll(offer, scheduler);
            started.close();
            return true;
        });
    }

    private static void register(Telemetry telemetry, SequencerNode node) {
        SequencerCounts counts = node.counts();
        counts.measure(telemetry);
        telemetry.health().live("sequencer", () -> {
            String ended = node.ended();
            return ended == null ? Health.Status.up("running") : Health.Status.down("has stopped: " + ended);
        });
        telemetry
                .health()
                .ready(
                        "sequencer",
                        () -> node.blockedBy()
                                .map(Health.Status::down)
                                .orElseGet(() -> Health.Status.up((counts.isLeader() ? "leader" : "follower")
                                        + ", command " + counts.commandNumber() + ", output " + counts.recorded())));
        Gauges gauges = new Gauges(telemetry, counts);
        gauges.gauge("exchange.leader", "1 if this node is the leader", c -> c.isLeader() ? 1 : 0);
        gauges.gauge(
                "exchange.timeline",
                "Timeline number, which increases with each restore",
                c -> c.timelines().current().number());
        gauges.gauge("exchange.version", "Active data version", SequencerCounts::version);
        gauges.gauge(
                "exchange.outputs.verified",
                "Last output verified against its checksum in the journal",
                SequencerCounts::verified);
        gauges.gauge("exchange.commands", "Number of the last command applied", SequencerCounts::commandNumber);
        gauges.gauge("exchange.outputs", "Number of the last output", SequencerCounts::outputNumber);
        gauges.gauge("exchange.outputs.recorded", "Number of the last output recorded", SequencerCounts::recorded);
        gauges.gauge("exchange.batches", "Command batches since startup", SequencerCounts::batches);
        gauges.gauge("exchange.batches.refused", "Batches rejected since startup", SequencerCounts::refusedBatches);
        gauges.gauge("exchange.sessions.closed", "Sessions closed by this node", SequencerCounts::closedSessions);
        telemetry.gauge(
                "exchange.connections.refused",
                "Connections rejected for an invalid secret, plus rejected archive requests",
                node::refused);
        gauges.gauge("exchange.answers.waited", "Responses delayed by a client", SequencerCounts::waitedAnswers);
        gauges.gauge("exchange.clients", "Clients whose latest responses are stored", SequencerCounts::clients);
        gauges.gauge("exchange.orders.open", "Open orders", SequencerCounts::openOrders);
        gauges.gauge("exchange.orders.most", "Maximum number of open orders", SequencerCounts::maxOrders);
        gauges.gauge(
                "exchange.capacity.used",
                "Highest utilization of the order, account and holding capacities, where 1 is full",
                SequencerCounts::fullness);
        registerArchive(gauges);
        registerSnapshots(gauges);
        telemetry.gauge("exchange.errors", "Errors in the node's components since startup", node::errors);
    }

    private static void registerSnapshots(Gauges gauges) {
        gauges.gauge("exchange.snapshots", "Snapshots since startup", SequencerCounts::snapshots);
        gauges.gauge(
                "exchange.snapshot.failures",
                "Failed background snapshots, each of which makes the next snapshot pause trading",
                SequencerCounts::snapshotFailures);
        gauges.gauge("exchange.snapshot.seconds", "Duration of the last snapshot", c -> c.snapshotNanos() / 1e9);
    }

    private static void measureRepairs(Telemetry telemetry, SequencerNode node) {
        RepairCounts counts = node.repairs();
        telemetry.gauge(
                "exchange.healing",
                "1 while the node is out of the cluster, waiting for its peers or copying their files",
                () -> node.isRepairing() ? 1 : 0);
        telemetry.gauge(
                "exchange.damaged.files", "Files on this node that are known to be damaged", counts::damagedFiles);
        telemetry.gauge("exchange.repairs", "Files repaired or rebuilt since startup", counts::repairs);
        telemetry.gauge("exchange.copies", "Copies of another node's files fetched since startup", counts::copies);
        telemetry.gauge("exchange.copied.bytes", "Bytes copied from other nodes", counts::fetchedBytes);
        telemetry.gauge(
                "exchange.scrub.bytes", "Bytes verified by background scrubbing since startup", counts::scrubbedBytes);
        telemetry.gauge("exchange.scrub.passes", "Scrub passes completed since startup", counts::passes);
    }

    private static void registerArchive(Gauges gauges) {
        gauges.gauge(
                "exchange.archive.waiting",
                "1 while archiving is failing, which suspends journal deletion",
                c -> c.archiveWaits() ? 1 : 0);
        gauges.gauge(
                "exchange.archive.gap",
                "1 if the archive is missing part of the last day's journal",
                c -> c.archiveHasGap() ? 1 : 0);
        gauges.gauge("exchange.archive.failures", "Failures to archive the journal", SequencerCounts::archiveFailures);
        gauges.gauge(
                "exchange.invariants.violated",
                "1 if the latest snapshot was skipped because a cash, share or order book invariant was violated",
                c -> c.isViolated() ? 1 : 0);
    }

    private static void measureFaults(Telemetry telemetry, SequencerNode node) {
        telemetry.gauge(
                "exchange.clients.relayed",
                "Clients that reach the leader only through this node",
                node::relayedClients);
        telemetry.gauge(
                "exchange.clock.skew.seconds",
                "How far this machine's clock is ahead of exchange time",
                node::clockSkewSeconds);
        telemetry.gauge(
                "exchange.clock.refused",
                "1 while the clock skew is so large that exchange time ignores this clock",
                () -> node.refusesClock() ? 1 : 0);
    }

    private static void register(Telemetry telemetry, NodeOptions options) {
        telemetry.gauge(
                "exchange.members",
                "Number of configured exchange nodes",
                () -> options.ports().hosts().size());
        File disk = options.directory().toFile();
        telemetry.gauge("exchange.disk.free.bytes", "Free space on the journal disk", disk::getUsableSpace);
    }

    /** Registers gauges that read the counts. */
    private record Gauges(Telemetry telemetry, SequencerCounts counts) {
        void gauge(String name, String meaning, ToDoubleFunction<SequencerCounts> value) {
            telemetry.gauge(name, meaning, () -> value.applyAsDouble(counts));
        }
    }
}
