package dev.bourse.state;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.PoolPermits;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.time.Clock;
import dev.bourse.state.bar.BarSnapshot;
import dev.bourse.state.bar.DetachedSeries;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the work on {@link DetachedSeries} for all partitions of a process, off the event loops. Each lane runs one task
 * at a time and then rests, so its CPU time is bounded. The history gets one query at a time. Users take turns.
 * Thread-safe.
 */
final class BarWorkers {

    private static final Logger LOG = LoggerFactory.getLogger(BarWorkers.class);

    /** Partitions whose instruments can share the history queries of one user. */
    private static final int HISTORY_TASKS = 16;

    private static final int QUERY_INSTRUMENTS = 320;

    private final Vertx vertx;

    /** Outlives the partitions. A request of an undeployed verticle might never complete, and would block its lane. */
    private final Context context;

    private final Map<Lane, FairPool> lanes = new EnumMap<>(Lane.class);

    /** In milliseconds of work. A typical scan fits into the burst, and a flood of them gets a fifth of a core. */
    private final TokenBucket memoryWarmUps = new TokenBucket(200, 4_000, Clock.SYSTEM.monotonicNanos());

    /** Instruments of all partitions that wait for the history. Used on the context. */
    private final List<Query> waiting = new ArrayList<>();

    /** In milliseconds of queries, so that a flood of scans gets a third of the history's time. */
    private final TokenBucket historyWarmUps = new TokenBucket(333, 30_000, Clock.SYSTEM.monotonicNanos());

    private boolean fetching;

    /** Slow work has its own lanes, so that it cannot delay indicators that are already loaded. */
    enum Lane {
        UPDATE,
        MEMORY_WARM_UP,
        HISTORY_WARM_UP
    }

    /** A series with the bars to read. */
    record Task(Instrument instrument, DetachedSeries series, BarSnapshot bars) {}

    private record Query(Task task, DetachedSeries.OlderBars older, Promise<Void> done) {
        WarmUpRequest.Item item() {
            return new WarmUpRequest.Item(
                    task.instrument().symbols(), task.bars().scale(), older.before(), true);
        }
    }

    BarWorkers(Vertx vertx) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        for (Lane lane : Lane.values()) {
            lanes.put(
                    lane,
                    new FairPool(
                            "indicator tasks",
                            lane == Lane.HISTORY_WARM_UP
                                    ? FairPool.Shares.inParts(2 * HISTORY_TASKS, 2)
                                    : FairPool.Shares.inParts(1, 1),
                            FairPool.Shares.inParts(Integer.MAX_VALUE, 1)));
        }
    }

    /** @param tasks called on the caller's context when its turn has come, so that no snapshots pile up */
    Future<?> run(Lane lane, Party user, Supplier<List<Task>> tasks) {
        return PoolPermits.during(Objects.requireNonNull(lanes.get(lane)), user, () -> {
            long started = Clock.SYSTEM.monotonicMillis();
            Context caller = vertx.getOrCreateContext();
            List<Task> taken = tasks.get();
            Promise<Void> finished = Promise.promise();
            context.runOnContext(own -> work(lane, taken)
                    .compose(done -> rest(lane, Clock.SYSTEM.monotonicMillis() - started))
                    .onComplete(result -> caller.runOnContext(back -> finished.handle(result))));
            return finished.future();
        });
    }

    private Future<Void> rest(Lane lane, long workedMillis) {
        long millis = lane == Lane.HISTORY_WARM_UP ? 0 : workedMillis / 2;
        if (lane == Lane.MEMORY_WARM_UP) {
            memoryWarmUps.charge(workedMillis);
            millis = Math.max(millis, TimeUnit.NANOSECONDS.toMillis(memoryWarmUps.take(Clock.SYSTEM.monotonicNanos())));
        }
        return millis == 0 ? Future.succeededFuture() : vertx.timer(millis, TimeUnit.MILLISECONDS);
    }

    private Future<?> work(Lane lane, List<Task> tasks) {
        return switch (lane) {
            case UPDATE -> onWorker(tasks, task -> task.series().advance(task.bars()));
            case MEMORY_WARM_UP -> onWorker(tasks, task -> task.series().warmUp(task.bars(), Optional.empty()));
            case HISTORY_WARM_UP ->
                vertx.executeBlocking(() -> queries(tasks), false).compose(this::warmUp);
        };
    }

    private Future<?> onWorker(List<Task> tasks, Consumer<Task> work) {
        return vertx.executeBlocking(
                () -> {
                    tasks.forEach(work);
                    return tasks;
                },
                false);
    }

    /** Warms up the series that need no history after all, and returns the others. */
    private static List<Query> queries(List<Task> tasks) {
        List<Query> queries = new ArrayList<>();
        tasks.forEach(task -> task.series()
                .olderBars(task.bars())
                .ifPresentOrElse(
                        older -> queries.add(new Query(task, older, Promise.promise())),
                        () -> task.series().warmUp(task.bars(), Optional.empty())));
        return queries;
    }

    private Future<?> warmUp(List<Query> queries) {
        waiting.addAll(queries);
        fetch();
        return Future.join(queries.stream().map(query -> query.done.future()).toList());
    }

    /** The store is sorted by symbol, so a query takes neighbouring instruments from all partitions. */
    private void fetch() {
        if (fetching || waiting.isEmpty()) {
            return;
        }
        fetching = true;
        long started = Clock.SYSTEM.monotonicMillis();
        BarSize size = waiting.getFirst().task.bars().size();
        List<Query> queries = waiting.stream()
                .filter(query -> query.task.bars().size().equals(size))
                .sorted(Comparator.comparing(query -> query.task.instrument().symbol()))
                .limit(QUERY_INSTRUMENTS)
                .toList();
        int count =
                queries.stream().mapToInt(query -> query.older.count()).max().orElseThrow();
        new WarmUpRequest(
                        queries.stream().map(Query::item).toList(), Map.of(size.toString(), count), false, new long[0])
                .send(vertx)
                .map(WarmUpRequest.Response::warmUps)
                .otherwise(failure -> Collections.nCopies(queries.size(), unavailable(failure)))
                .onSuccess(warmUps -> {
                    Set<Promise<Void>> covered = new HashSet<>();
                    for (int index = 0; index < warmUps.size(); index++) {
                        Query query = queries.get(index);
                        WarmUp warmUp = warmUps.get(index);
                        covered.add(query.done);
                        vertx.<Void>executeBlocking(() -> {
                                    query.task.series().warmUp(query.task.bars(), Optional.of(warmUp.lookback(size)));
                                    return null;
                                })
                                .onComplete(query.done);
                    }
                    waiting.removeIf(query -> covered.contains(query.done));
                    historyWarmUps.charge(Clock.SYSTEM.monotonicMillis() - started);
                    vertx.setTimer(
                            1 + TimeUnit.NANOSECONDS.toMillis(historyWarmUps.take(Clock.SYSTEM.monotonicNanos())),
                            rested -> {
                                fetching = false;
                                fetch();
                            });
                });
    }

    private static WarmUp unavailable(Throwable failure) {
        if (!(failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS)) {
            LOG.warn("state: the history query for a warm-up failed: {}", failure.getMessage());
        }
        return WarmUp.of(0, List.of());
    }
}
