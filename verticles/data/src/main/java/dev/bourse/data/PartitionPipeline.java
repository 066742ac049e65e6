package dev.bourse.data;

import dev.bourse.data.batch.BatcherCounters;
import dev.bourse.data.batch.PartitionBatcher;
import dev.bourse.data.batch.WarmUpQueue;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.resume.PartitionMark;
import dev.bourse.data.resume.PartitionRecovery;
import dev.bourse.data.resume.PublishWindow;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One owned partition with its feeds, its batcher and its sender. Runs on the context of the data verticle. */
final class PartitionPipeline implements LoggedSender.Owner {
    private static final long DRAIN_CHECK_MILLIS = 10;

    private final Node node;
    private final int partition;
    private List<Feed> feeds;
    private final Owner owner;
    private final TickSender sender;
    private final PartitionBatcher batcher;
    private final DerivedTickReceiver derived;

    /** Positions of the feeds at the previous owner. */
    private final Map<String, FeedPosition> resumed = new HashMap<>();
    /** Positions of the feeds at their release. */
    private final Map<String, FeedPosition> released = new HashMap<>();

    /** Positions of the feeds in the last batch of the log. */
    private Map<String, FeedPosition> logged = Map.of();

    private Future<?> closing = Future.succeededFuture();
    private volatile boolean fenced;

    /** Callbacks to the verticle that owns the partitions. */
    interface Owner {
        /** The feeds can offer ticks again. */
        void resumeFeeds();

        /** Another process writes the log of this partition. */
        void fenced(int partition);
    }

    /** @param recovery what the previous owner left in the log */
    PartitionPipeline(
            Node node,
            int partition,
            long epoch,
            DataOptions options,
            PartitionRecovery recovery,
            BatcherCounters counters,
            LogMetrics logMetrics,
            Owner owner) {
        this.node = node;
        this.partition = partition;
        this.feeds = options.feeds();
        this.owner = owner;
        feeds.forEach(feed -> recovery.position(feed.name()).ifPresent(position -> resumed.put(feed.name(), position)));
        boolean logged = node.logs().ticks().keeps();
        this.sender = logged
                ? new LoggedSender(
                        node,
                        node.logs().ticks(),
                        partition,
                        epoch,
                        new PublishWindow(
                                recovery.after(),
                                recovery.lostUpTo(),
                                options.batches().window()),
                        logMetrics,
                        this)
                : new DirectSender(node, partition, epoch, options.batches().window(), this::drained);
        this.batcher = new PartitionBatcher(
                node.partitions(),
                sender,
                logged ? options.batches().loggedTicks() : options.batches().ticks(),
                feeds.size(),
                counters);
        batcher.resume(recovery.sequences(), recovery.watermark());
        batcher.restore(recovery.recent());

        this.derived = new DerivedTickReceiver(
                node,
                partition,
                batcher,
                recovery.position(DerivedTickReceiver.NAME).orElse(FeedPosition.START));
    }

    int partition() {
        return partition;
    }

    PartitionBatcher batcher() {
        return batcher;
    }

    /** Size of the log in bytes, 0 if there is none. */
    long logBytes() {
        return sender.bytes();
    }

    /** Number of batches in the log, as of the last {@link #refreshLogSize}. */
    long logEntries() {
        return sender.entries();
    }

    /** Reads the size of the log, which changes when the state group trims it. */
    void refreshLogSize() {
        sender.refreshLogSize();
    }

    /** Whether it was stopped because another process writes its log. */
    boolean isFenced() {
        return fenced;
    }

    /** Completes when receivers can reach the sender. */
    Future<Void> registered() {
        return sender.registered();
    }

    /** Starts all feeds after the positions of the previous owner. */
    Future<Void> acquire(PartitionRecovery recovery) {
        return acquire(feeds, recovery::position);
    }

    private Future<Void> acquire(List<Feed> starting, Function<String, Optional<FeedPosition>> position) {
        batcher.warmUps()
                .mode(feeds.stream()
                        .filter(Feed::continuesHistory)
                        .map(feed -> feed.replays() ? WarmUpQueue.Mode.REPLAY : WarmUpQueue.Mode.LIVE)
                        .min(Comparator.naturalOrder())
                        .orElse(WarmUpQueue.Mode.OFF));
        Future<Void> ready = Future.succeededFuture();
        for (Feed feed : starting) {
            ready = ready.compose(before -> feed.acquire(partition, position.apply(feed.name())));
        }
        return ready;
    }

    /**
     * Starts the feeds in the list that are not running yet, each after its own last position.
     *
     * @param earlier as for {@link PartitionBatcher#feeds}
     */
    Future<Void> continueWith(List<Feed> all, int[] earlier) {
        resumed.putAll(released);
        released.clear();
        List<Feed> starting = all.stream().filter(feed -> !feeds.contains(feed)).toList();
        feeds = all;
        batcher.feeds(earlier);
        return acquire(starting, name -> Optional.ofNullable(resumed.get(name)));
    }

    /** Stops some of the feeds and waits until their ticks are in the log, or until the timeout. */
    Future<Void> release(List<Feed> ended, long timeoutMillis) {
        Promise<Void> complete = Promise.promise();
        return stop(ended)
                .compose(all -> {
                    batcher.flush(node.clock().nanos());
                    awaitLogged(ended, timeoutMillis, complete);
                    return complete.future();
                })
                .onComplete(all -> ended.forEach(feed -> feed.afterRelease(partition)));
    }

    private Future<Void> stop(List<Feed> ended) {
        Future<Void> stopped = Future.succeededFuture();
        for (Feed feed : ended) {
            stopped = stopped.compose(before -> feed.release(partition))
                    .onSuccess(position -> released.put(feed.name(), position))
                    .mapEmpty();
        }
        return stopped;
    }

    /** Each batch has the positions of all feeds, and there is a batch at least once a second. */
    private void awaitLogged(List<Feed> ended, long leftMillis, Promise<Void> complete) {
        boolean all = ended.stream()
                .map(Feed::name)
                .allMatch(name -> logged.getOrDefault(name, FeedPosition.START).equals(released.get(name)));
        if (all || fenced || !node.logs().ticks().keeps() || leftMillis <= 0) {
            complete.complete();
        } else {
            node.vertx()
                    .setTimer(
                            DRAIN_CHECK_MILLIS, timer -> awaitLogged(ended, leftMillis - DRAIN_CHECK_MILLIS, complete));
        }
    }

    /**
     * Stops the feeds and waits until all ticks are sent, or until the timeout. Nothing is offered, sent or appended
     * afterwards.
     *
     * @return whether all ticks were sent
     */
    Future<Boolean> release(long timeoutMillis) {
        closing = derived.close();
        return drain(timeoutMillis).onComplete(all -> {
            closing = Future.join(closing, sender.close());
            feeds.forEach(feed -> feed.afterRelease(partition));
        });
    }

    /** Call it before the feeds stop. They forget their positions, so a later batch would cause duplicate ticks. */
    void stopLogging() {
        if (node.logs().ticks().keeps()) {
            closing = Future.join(closing, sender.close());
        }
    }

    private Future<Boolean> drain(long timeoutMillis) {
        Promise<Boolean> drained = Promise.promise();
        return stop(feeds).compose(all -> {
            batcher.flush(node.clock().nanos());
            check(timeoutMillis, drained);
            return drained.future();
        });
    }

    /** Completes when the event bus handlers of this partition are removed. Call after {@link #release}. */
    Future<?> closed() {
        return closing;
    }

    /**
     * Batches without ticks are also sent while a feed does not have the partition. The position of the previous owner
     * stays valid then. Otherwise the next owner would repeat ticks that are already in the log.
     */
    @Override
    public Map<String, FeedPosition> positions() {
        Map<String, FeedPosition> positions = new HashMap<>(resumed);
        for (Feed feed : feeds) {
            FeedPosition left = released.get(feed.name());
            FeedPosition position = left == null ? feed.position(partition) : left;
            if (!position.equals(FeedPosition.START)) {
                positions.put(feed.name(), position);
            }
        }
        positions.put(DerivedTickReceiver.NAME, derived.position());

        return positions;
    }

    @Override
    public PartitionMark mark() {
        return batcher.mark();
    }

    @Override
    public void logged(Map<String, FeedPosition> upTo) {
        logged = upTo;
        for (Feed feed : feeds) {
            FeedPosition position = upTo.get(feed.name());
            if (position != null) {
                feed.logged(partition, position);
            }
        }
        derived.logged(upTo.getOrDefault(DerivedTickReceiver.NAME, FeedPosition.START));
    }

    @Override
    public void drained() {
        batcher.flush(node.clock().nanos());
        owner.resumeFeeds();
    }

    @Override
    public void fenced() {
        fenced = true;
        owner.fenced(partition);
    }

    private void check(long leftMillis, Promise<Boolean> drained) {
        boolean all = sender.idle() && !batcher.holdsTicks();
        if (all || fenced || leftMillis <= 0) {
            drained.complete(all);
        } else {
            node.vertx().setTimer(DRAIN_CHECK_MILLIS, timer -> check(leftMillis - DRAIN_CHECK_MILLIS, drained));
        }
    }
}
