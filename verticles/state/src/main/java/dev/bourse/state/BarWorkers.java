package dev.bourse.state;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Scale;
import dev.bourse.platform.bus.BarRequest;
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
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the work on {@link DetachedSeries} for all partitions of a process, off the event loops. Each lane runs one task
 * at a time and then rests, so its CPU time is bounded. Users take turns. Thread-safe.
 */
final class BarWorkers {

    private static final Logger LOG = LoggerFactory.getLogger(BarWorkers.class);
    private static final long HISTORY_TIMEOUT_MILLIS = 120_000;

    private final Vertx vertx;

    /** Outlives the partitions. A request of an undeployed verticle might never complete, and would block its lane. */
    private final Context context;

    private final Map<Lane, FairPool> lanes = new EnumMap<>(Lane.class);

    /** In milliseconds of work. A typical scan fits into the burst, and a flood of them gets a fifth of a core. */
    private final TokenBucket memoryWarmUps = new TokenBucket(200, 4_000, Clock.SYSTEM.monotonicNanos());

    /** Slow work has its own lanes, so that it cannot delay indicators that are already loaded. */
    enum Lane {
        UPDATE,
        MEMORY_WARM_UP,
        HISTORY_WARM_UP
    }

    /** A series with the bars to read. */
    record Task(Instrument instrument, DetachedSeries series, BarSnapshot bars) {}

    BarWorkers(Vertx vertx) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        for (Lane lane : Lane.values()) {
            lanes.put(
                    lane,
                    new FairPool(
                            "indicator tasks",
                            FairPool.Shares.inParts(1, 1),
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
        long millis = workedMillis / 2;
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
                vertx.executeBlocking(() -> requests(tasks), false).compose(requests -> warmUp(tasks, requests));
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

    private static Map<Instrument, BarRequest> requests(List<Task> tasks) {
        Map<Instrument, BarRequest> requests = new LinkedHashMap<>();
        for (Task task : tasks) {
            Instrument instrument = task.instrument();
            Scale scale = task.bars().scale();
            task.series()
                    .olderBars(task.bars())
                    .ifPresent(older -> requests.put(
                            instrument,
                            new BarRequest(
                                    instrument.symbol(),
                                    task.bars().size(),
                                    older.before(),
                                    older.count(),
                                    scale.price(),
                                    scale.size(),
                                    instrument.formerSymbols())));
        }
        return requests;
    }

    private Future<?> warmUp(List<Task> tasks, Map<Instrument, BarRequest> requests) {
        return query(requests.values())
                .compose(response -> onWorker(
                        tasks,
                        task -> task.series()
                                .warmUp(
                                        task.bars(),
                                        Optional.ofNullable(requests.get(task.instrument()))
                                                .map(request -> response.hasRemaining()
                                                        ? request.unpack(response)
                                                        : List.of()))));
    }

    /** The response is empty if the history is unavailable. */
    private Future<ByteBuffer> query(Collection<BarRequest> requests) {
        if (requests.isEmpty()) {
            return Future.succeededFuture(ByteBuffer.allocate(0));
        }
        JsonArray body = new JsonArray(requests.stream().map(BarRequest::json).toList());
        return vertx.eventBus()
                .<byte[]>request(
                        BarRequest.BATCH_ADDRESS, body, new DeliveryOptions().setSendTimeout(HISTORY_TIMEOUT_MILLIS))
                .map(response -> ByteBuffer.wrap(response.body()))
                .otherwise(failure -> {
                    if (!(failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS)) {
                        LOG.warn("state: the history query for a warm-up failed: {}", failure.getMessage());
                    }
                    return ByteBuffer.allocate(0);
                });
    }
}
