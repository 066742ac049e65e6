package dev.bourse.data;

import dev.bourse.data.batch.SeedProgress;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.bus.SeedRequest;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches seeds from the history group, one request at a time, and passes them to the batchers. If the history is
 * unavailable, live ticks continue without seeds, and are backfilled later. Runs on the data verticle's context.
 */
final class WarmStart {
    private static final Logger LOG = LoggerFactory.getLogger(WarmStart.class);
    private static final long REVISION_TIMEOUT_MILLIS = 5_000;
    private static final long SEEDS_TIMEOUT_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 10_000;
    private static final int MAX_INSTRUMENTS = 256;

    /** Bounds the memory: at most this many partitions have a response that is not logged yet. */
    private static final int MAX_QUEUED = 4;

    private final Node node;
    private final Collection<PartitionPipeline> pipelines;
    private final Counter seeded;
    private final Counter failures;
    private int instrumentsPerRequest = MAX_INSTRUMENTS / 8;
    private boolean busy;
    private boolean failing;
    private long retryAt;

    /** @param pipelines a live view of the owned partitions */
    WarmStart(Node node, Collection<PartitionPipeline> pipelines) {
        this.node = node;
        this.pipelines = pipelines;
        this.seeded = node.telemetry().counter("data.seed.ticks", "Ticks seeded from the imported history");
        this.failures = node.telemetry().counter("data.seed.failures", "Failed requests for imported history");
    }

    /** Checks for a new import. Called once a second. */
    void poll() {
        if (pipelines.stream().anyMatch(pipeline -> seeds(pipeline).isActive())) {
            run();
        }
    }

    /** Continues, because a partition needs seeds or has logged some. */
    void wake() {
        if (failing) {
            skip();
        } else if (!busy && next().isPresent()) {
            run();
        }
    }

    private void run() {
        if (busy || DataVersion.ofCluster() < 4 || (failing && node.clock().monotonicMillis() < retryAt)) {
            return;
        }
        busy = true;
        this.<JsonArray>request(SeedRequest.REVISION, new JsonArray(), REVISION_TIMEOUT_MILLIS)
                .compose(revision -> follow(revision.getLong(0), revision.getLong(1)))
                .onComplete(
                        fetched -> {
                            busy = false;
                            failing = false;
                            if (fetched) {
                                wake();
                            }
                        },
                        this::failed);
    }

    /** Completes with whether it has fetched seeds. */
    private Future<Boolean> follow(long revision, long importEnd) {
        if (revision == 0) {
            skip();
            return Future.succeededFuture(false);
        }
        for (PartitionPipeline pipeline : pipelines) {
            if (seeds(pipeline).isActive()) {
                seeds(pipeline)
                        .follow(
                                revision,
                                importEnd,
                                node.instruments().universe().instruments().stream()
                                        .mapToInt(Instrument::id)
                                        .filter(id -> node.partitions().of(id) == pipeline.partition()));
            }
        }
        return next().map(pipeline -> fetch(pipeline).map(true)).orElse(Future.succeededFuture(false));
    }

    /** Waiting live ticks take precedence over backfills. */
    private Optional<PartitionPipeline> next() {
        long queued = pipelines.stream()
                .filter(pipeline -> pipeline.batcher().hasSeeds())
                .count();
        return pipelines.stream()
                .filter(pipeline -> queued < MAX_QUEUED && !pipeline.batcher().hasSeeds())
                .filter(pipeline -> !seeds(pipeline).next(1).isEmpty())
                .max(Comparator.comparing(pipeline -> seeds(pipeline).isWaiting()));
    }

    private Future<TickBatch> fetch(PartitionPipeline pipeline) {
        SeedProgress progress = seeds(pipeline);
        List<SeedRequest.Item> items = new ArrayList<>();
        for (SeedProgress.Need need : progress.next(instrumentsPerRequest)) {
            node.instruments()
                    .universe()
                    .byId(need.instrument())
                    .ifPresentOrElse(
                            known -> items.add(new SeedRequest.Item(
                                    known.id(),
                                    known.symbol(),
                                    known.priceDecimals(),
                                    known.sizeDecimals(),
                                    need.before())),
                            () -> progress.done(need.instrument()));
        }
        return this.<TickBatch>request(SeedRequest.ADDRESS, new SeedRequest(items).json(), SEEDS_TIMEOUT_MILLIS)
                .andThen(response -> {
                    if (response.succeeded() && pipelines.contains(pipeline)) {
                        accept(pipeline, items, response.result());
                    }
                });
    }

    private void accept(PartitionPipeline pipeline, List<SeedRequest.Item> items, TickBatch ticks) {
        int covered = Math.toIntExact(ticks.header().sequence());
        instrumentsPerRequest =
                covered < items.size() ? covered : Math.clamp(2L * covered, instrumentsPerRequest, MAX_INSTRUMENTS);
        pipeline.seed(ticks);
        items.subList(0, covered).forEach(item -> seeds(pipeline).done(item.instrument()));
        seeded.add(ticks.size());
        pipeline.drained();
    }

    private void failed(Throwable failure) {
        busy = false;
        // A cluster without a history group is a valid deployment.
        failing = !(failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS);
        if (failing) {
            failures.increment();
            retryAt = node.clock().monotonicMillis() + RETRY_MILLIS;
            LOG.warn(
                    "cannot fetch imported history, continuing without it until a retry succeeds: {}",
                    failure.getMessage());
        }
        skip();
    }

    private void skip() {
        for (PartitionPipeline pipeline : pipelines) {
            if (seeds(pipeline).isWaiting()) {
                seeds(pipeline).skip();
                pipeline.drained();
            }
        }
    }

    private <T> Future<T> request(String address, JsonArray body, long timeoutMillis) {
        return node.vertx()
                .eventBus()
                .<T>request(address, body, new DeliveryOptions().setSendTimeout(timeoutMillis))
                .map(Message::body);
    }

    private static SeedProgress seeds(PartitionPipeline pipeline) {
        return pipeline.batcher().seeds();
    }
}
