package dev.bourse.data;

import dev.bourse.data.batch.PartitionBatchers;
import dev.bourse.data.feed.ConfiguredFeeds;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.RegistryInstruments;
import dev.bourse.data.resume.PartitionRecovery;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.ownership.PartitionOwner;
import dev.bourse.platform.cluster.registry.LogLineage;
import dev.bourse.platform.log.PartitionLog;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the feeds to the batchers of the owned partitions, and the batchers to the event bus. One per process. */
final class DataVerticle extends VerticleBase implements PartitionOwner, PartitionPipeline.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(DataVerticle.class);
    private static final long HEARTBEAT_MILLIS = 1_000;
    /** Number of heartbeats between two updates of the log sizes. */
    private static final int LOG_SIZE_HEARTBEATS = 5;

    private static final long DRAIN_MILLIS = 2_000;

    private final Node node;
    private DataOptions options;
    private final BatcherMetrics counters;
    private final PartitionBatchers batchers;
    private final LogMetrics logMetrics;
    private final LostLogDetector lostLogDetector;
    private final Map<Integer, PartitionPipeline> pipelines = new ConcurrentHashMap<>();
    private final RunningFeeds feeds;
    private final RegistryInstruments instruments;
    private final SymbolClaims claims;
    private final WarmStart warmStart;
    /** Acquisitions of partitions that have not completed. */
    private final Set<Future<?>> acquiring = new HashSet<>();
    /** The last change of the feeds. Partitions are neither acquired nor released meanwhile. */
    private Future<Void> change = Future.succeededFuture();

    /** The symbols of the last list of instruments. */
    private Set<String> listed = Set.of();

    private volatile List<String> universeWarnings = List.of();

    private volatile @Nullable RejectionFile rejectionFile;
    private long heartbeats;

    DataVerticle(Node node, DataOptions options) {
        this.node = node;
        this.options = options;
        this.counters = new BatcherMetrics(node.telemetry());
        this.logMetrics = new LogMetrics(node.telemetry());
        this.lostLogDetector = new LostLogDetector(node, logMetrics);
        this.batchers = new PartitionBatchers(node.partitions(), () -> context.runOnContext(idle -> flush()));
        this.claims = new SymbolClaims(node);
        this.warmStart = new WarmStart(node, pipelines.values(), this::addImported);
        this.feeds = new RunningFeeds(node, batchers, claims, options.whenFull(), options.lateness());
        this.instruments = new RegistryInstruments(
                node.instruments(),
                options.instruments().addUnknown(),
                options.instruments().max(),
                node.telemetry().counter("data.symbols.failed", "New symbols that could not be added to the cluster"));
    }

    @Override
    public Future<?> start() {
        instruments.follow();
        Future<Void> started = vertx.executeBlocking(this::openRejections)
                .compose(rejections -> seed().map(rejections))
                .compose(rejections -> feeds.start(options.feeds(), context, instruments, rejections));
        node.vertx().setPeriodic(HEARTBEAT_MILLIS, beat -> heartbeat());
        node.vertx().eventBus().consumer(reportAddress(node), this::answerReport);
        node.vertx()
                .eventBus()
                .<Integer>consumer(
                        WarmUpRequest.GAPS,
                        gap -> Optional.ofNullable(pipelines.get(gap.body()))
                                .ifPresent(
                                        pipeline -> pipeline.batcher().recent().forgetBars()));
        node.telemetry().health().ready("data", this::ready);
        measure(node.telemetry());

        return started.compose(all -> node.ownership().register(DataGroup.NAME, this));
    }

    private void measure(Telemetry telemetry) {
        telemetry.gauge("data.partitions", "Partitions owned by this process", pipelines::size);
        telemetry.gauge(
                "data.log.entries",
                "Batches in the tick logs of the owned partitions",
                () -> pipelines.values().stream()
                        .mapToLong(PartitionPipeline::logEntries)
                        .sum());
        telemetry.gauge(
                "data.log.bytes",
                "Bytes in the tick logs of the owned partitions",
                () -> pipelines.values().stream()
                        .mapToLong(PartitionPipeline::logBytes)
                        .sum());
    }

    @Override
    public Future<?> stop() {
        pipelines.values().forEach(PartitionPipeline::stopLogging);
        return feeds.stop().eventually(() -> vertx.executeBlocking(this::closeRejections));
    }

    /**
     * Replaces the feeds whose settings have changed, and each continues after its last tick. The other feeds and the
     * partitions are not affected. Safe for all threads.
     */
    void changeFeeds(ConfiguredFeeds next) {
        context.runOnContext(called -> {
            // Later acquisitions wait for this change.
            Future<?> acquired = Future.join(List.copyOf(acquiring));
            change = change.transform(before -> acquired)
                    .transform(idle -> replaceFeeds(next))
                    .onFailure(failure -> LOG.error("cannot update the feeds", failure));
        });
    }

    /** Adds the instruments of another list, and removes those that only the earlier one had. Safe for all threads. */
    void changeInstruments(DataOptions.InstrumentOptions next) {
        context.runOnContext(called -> {
            options = options.with(next);
            instruments.limit(next.addUnknown(), next.max());
            seed().onFailure(failure -> LOG.error("cannot update the instruments: {}", failure.getMessage()));
        });
    }

    private Future<Void> replaceFeeds(ConfiguredFeeds next) {
        ConfiguredFeeds before = options.configured();
        List<Feed> kept =
                feeds.all().stream().filter(feed -> next.equalIn(before, feed)).toList();
        List<Feed> ended =
                feeds.all().stream().filter(feed -> !kept.contains(feed)).toList();
        Set<String> names = kept.stream().map(Feed::name).collect(Collectors.toSet());
        List<Feed> added = next.feeds().stream()
                .filter(feed -> !names.contains(feed.name()))
                .toList();
        options = options.with(next);
        return Future.join(pipelines.values().stream()
                        .map(pipeline -> pipeline.release(ended, DRAIN_MILLIS))
                        .toList())
                .transform(released -> seed())
                .transform(seeded ->
                        feeds.replace(ended, added, context, instruments, Objects.requireNonNull(rejectionFile)))
                .compose(replaced -> {
                    // Renumber the feeds and update all batchers in one step, because some feeds are still running.
                    int[] earlier = feeds.number();
                    return Future.join(pipelines.values().stream()
                            .map(pipeline -> pipeline.continueWith(feeds.all(), earlier))
                            .toList());
                })
                .onSuccess(all -> LOG.info(
                        "feeds changed to {}",
                        feeds.all().stream().map(Feed::name).toList()))
                .mapEmpty();
    }

    /** Imported symbols become instruments, unless the feeds or a universe file list those. */
    private Future<?> addImported(Collection<String> symbols) {
        boolean open =
                listed.isEmpty() && instruments.mayAdd() && feeds.all().stream().anyMatch(Feed::isForVendors);
        List<String> unknown = symbols.stream()
                .filter(symbol -> open
                        && !Instrument.isDerived(symbol)
                        && instruments.find(symbol).isEmpty())
                .toList();
        return unknown.isEmpty()
                ? Future.succeededFuture()
                : instruments.addAll(() -> unknown).compose(added -> addImported(unknown));
    }

    List<String> universeWarnings() {
        return universeWarnings;
    }

    private Future<Void> seed() {
        UniverseSeed seed = new UniverseSeed(node, options, Objects.requireNonNull(rejectionFile));
        return seed.seed(listed)
                .onSuccess(symbols -> universeWarnings = seed.warnings())
                .onSuccess(symbols -> listed = symbols)
                .onComplete(seeded -> claims.configure(options.feeds(), listed))
                .compose(seeded -> claims.load());
    }

    @Override
    public Future<Void> acquire(int partition, long epoch) {
        Future<Void> acquired = change.transform(idle -> claims.load()).compose(loaded -> open(partition, epoch));
        acquiring.add(acquired);
        return acquired.onComplete(done -> acquiring.remove(acquired));
    }

    private Future<Void> open(int partition, long epoch) {
        // Slots do not survive a restart of all processes, and the history may return later than the state group.
        Future<Void> held = LogLineage.hasHistory(node.maps())
                ? node.logs().ticks().hold(partition, PartitionLog.HISTORY, 0)
                : Future.succeededFuture();
        return held.compose(kept -> node.logs().ticks().open(partition, epoch))
                .compose(head -> lostLogDetector
                        .after(partition, head)
                        .compose(after -> replay(partition, new PartitionRecovery(node.partitions(), head, after))))
                .compose(recovery -> startPipeline(partition, epoch, recovery));
    }

    /** Reads the batches after the mark to restore the sequences of the instruments. */
    private Future<PartitionRecovery> replay(int partition, PartitionRecovery recovery) {
        if (recovery.complete()) {
            return Future.succeededFuture(recovery);
        }
        return node.logs().ticks().read(partition, recovery.read()).compose(slice -> {
            slice.entries().forEach(recovery::take);
            return slice.entries().isEmpty()
                    ? Future.failedFuture("the log of partition " + partition + " has no batches after "
                            + recovery.read() + ", but its last batch is " + recovery.last())
                    : replay(partition, recovery);
        });
    }

    @Override
    public void fenced(int partition) {
        batchers.close(partition);
    }

    private Future<Void> startPipeline(int partition, long epoch, PartitionRecovery recovery) {
        PartitionPipeline pipeline = new PartitionPipeline(
                node, partition, epoch, options.with(feeds.all()), recovery, counters, logMetrics, this);
        pipeline.batcher().warmUps().resume(recovery.after(), () -> context.runOnContext(idle -> warmStart.schedule()));
        pipelines.put(partition, pipeline);
        batchers.open(partition, pipeline.batcher());
        // Ticks may flow before receivers reach the sender, since receivers can read them from the log.
        return pipeline.acquire(recovery)
                .compose(acquired -> pipeline.registered())
                // Clean up, so that the next attempt starts without the pipeline of this one.
                .recover(failure -> close(partition).transform(released -> Future.failedFuture(failure)));
    }

    @Override
    public Future<Void> release(int partition) {
        return change.transform(idle -> close(partition));
    }

    private Future<Void> close(int partition) {
        PartitionPipeline pipeline = pipelines.get(partition);
        if (pipeline == null) {
            return Future.succeededFuture();
        }
        return pipeline.release(DRAIN_MILLIS).transform(drained -> {
            batchers.close(partition);
            pipelines.remove(partition);
            if (drained.failed() || !drained.result()) {
                counters.undrained();
                LOG.warn("partition {} released before all of its batches were sent", partition);
            }
            return pipeline.closed().mapEmpty();
        });
    }

    /** Event bus address at which a process reports the counts of its feeds. */
    static String reportAddress(Node node) {
        return "data." + node.name() + ".report";
    }

    private RejectionFile openRejections() {
        RejectionFile opened = RejectionFile.open(options.rejects(), node.clock(), node.telemetry());
        rejectionFile = opened;
        return opened;
    }

    private @Nullable Void closeRejections() {
        RejectionFile open = rejectionFile;
        if (open != null) {
            open.close();
        }
        return null;
    }

    /** Resumes the feeds whose ticks were refused, because a partition has room again. */
    @Override
    public void resumeFeeds() {
        feeds.resume();
    }

    private void flush() {
        batchers.flush(node.clock().nanos());
        feeds.refreshClock();
    }

    private void heartbeat() {
        instruments.retry();
        claims.save();
        warmStart.poll();
        batchers.heartbeat(node.clock().nanos());
        if (++heartbeats % LOG_SIZE_HEARTBEATS == 0) {
            pipelines.values().forEach(PartitionPipeline::refreshLogSize);
        }
        feeds.updateMetrics();
    }

    /**
     * Down if a feed has failed, a symbol could not be added, another process writes a log, or no partition is owned.
     */
    private Health.Status ready() {
        Optional<String> problem = feeds.problem().or(instruments::problem);
        if (problem.isPresent()) {
            return Health.Status.down(problem.get());
        }
        List<Integer> fenced = pipelines.entrySet().stream()
                .filter(entry -> entry.getValue().isFenced())
                .map(Map.Entry::getKey)
                .toList();
        if (!fenced.isEmpty()) {
            return Health.Status.down("another process is writing the logs of partitions " + fenced);
        }
        int partitions = batchers.owned().size();
        return partitions > 0
                ? Health.Status.up(partitions + " partitions owned")
                : Health.Status.down("no partition owned yet");
    }

    /** Why a feed sends no ticks. Safe for all threads. */
    Optional<String> feedProblem() {
        return feeds.problem();
    }

    private void answerReport(Message<Object> request) {
        request.reply(feeds.report());
    }
}
