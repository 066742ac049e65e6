package dev.bourse.data;

import dev.bourse.data.batch.WarmUpQueue;
import dev.bourse.data.batch.WarmUpQueue.Wait;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warm-up for each instrument that is new, was corrected or imported, or has lost its state. The states know
 * which ones these are, so nothing is forgotten in a failover. While the history is unavailable, ticks continue without
 * it. Runs on the data verticle's context.
 */
final class WarmStart {
    private static final Logger LOG = LoggerFactory.getLogger(WarmStart.class);
    private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(5_000);
    private static final long BUSY_MILLIS = 25;
    private static final long RETRY_MILLIS = 10_000;
    /** Ticks stop waiting if no warm-up has arrived for this long. */
    private static final long MAX_WAIT_MILLIS = 20_000;
    /** Corrections delay a feed by at most this long in each minute, and not at all if they need several requests. */
    private static final long CORRECTION_WAIT_MILLIS = 3_000;

    private static final long MINUTE_MILLIS = 60_000;
    private static final int MAX_INSTRUMENTS = 512;
    /** Live ticks queue behind the warm-ups in the log, so only about 200,000 bars may be waiting there. */
    private static final long MAX_UNAPPLIED_BYTES = 3_000_000;

    private final Node node;
    private final Collection<PartitionPipeline> pipelines;
    private final Function<Collection<String>, Future<?>> addSymbols;
    private final Counter logged;
    private final Counter failures;
    private final Map<String, Long> imports = new HashMap<>();
    /** Partitions whose states all include the known imports. */
    private final Set<PartitionPipeline> current = new HashSet<>();

    private long revision = WarmUpRequest.WITH_FED_SYMBOLS;
    private int instrumentsPerRequest = MAX_INSTRUMENTS / 4;
    /** Requests continue after this symbol, so that frequent corrections cannot starve others. */
    private String cursor = "";

    private volatile int pending;
    private boolean busy;
    private long timer = -1;
    private long retryAt = Long.MIN_VALUE;
    private long polledAt;
    private long progressAt;
    private long waitedMillis;

    private record Due(PartitionPipeline pipeline, Instrument instrument) {}

    /** What the states report in one round. */
    private static final class Round {
        private final List<Due> due = new ArrayList<>();
        private final Map<String, Integer> lookbacks = new HashMap<>();
        private long unappliedBytes;
    }

    /** @param pipelines a live view of the owned partitions */
    WarmStart(Node node, Collection<PartitionPipeline> pipelines, Function<Collection<String>, Future<?>> addSymbols) {
        this.node = node;
        this.pipelines = pipelines;
        this.addSymbols = addSymbols;
        this.progressAt = node.clock().monotonicMillis();
        this.logged = node.telemetry().counter("data.warmups", "Instruments that were computed from the history");
        this.failures = node.telemetry().counter("data.warmup.failures", "Failed warm-up requests to the history");
        node.telemetry()
                .gauge("data.warmups.pending", "Instruments waiting to be computed from the history", () -> pending);
    }

    /** Call it every second. */
    void poll() {
        long now = node.clock().monotonicMillis();
        List<PartitionPipeline> active = pipelines.stream()
                .filter(pipeline -> queue(pipeline).isActive())
                .toList();
        limitWaits(active, now);
        if (!busy
                && now >= retryAt
                && !active.isEmpty()
                && active.stream().noneMatch(pipeline -> queue(pipeline).hasQueued())) {
            busy = true;
            current.retainAll(active);
            // Only a service that has lost its instruments needs those of the feeds.
            if (revision < 0
                    && node.instruments().universe().instruments().stream()
                            .anyMatch(known -> !Instrument.isDerived(known.symbol()))) {
                revision = 0;
            }
            request(WarmUpRequest.IMPORTS, revision)
                    .compose(this::imported)
                    .compose(added -> collect(active))
                    .compose(round -> hasWork(round)
                            ? fetch(next(round), round).compose(fetched -> readAhead(active, round, fetched))
                            : Future.succeededFuture())
                    .onFailure(this::failed)
                    .onComplete(done -> {
                        busy = false;
                        if (pending == 0 || done.failed()) {
                            active.forEach(pipeline -> queue(pipeline).endRequests());
                        }
                        active.forEach(this::resume);
                        schedule();
                    });
        }
        schedule();
    }

    /** Polls again soon if there is work. */
    void schedule() {
        if (timer < 0
                && (pending > 0
                        || pipelines.stream()
                                .map(WarmStart::queue)
                                .anyMatch(queue -> queue.waiting() != Wait.NONE || queue.hasCorrections()))) {
            timer = node.vertx().setTimer(BUSY_MILLIS, due -> {
                timer = -1;
                poll();
            });
        }
    }

    private void limitWaits(List<PartitionPipeline> active, long now) {
        Set<Wait> waits = new HashSet<>();
        active.forEach(pipeline -> waits.add(queue(pipeline).waiting()));
        waitedMillis = now / MINUTE_MILLIS != polledAt / MINUTE_MILLIS
                ? 0
                : waitedMillis + (waits.contains(Wait.CORRECTION) ? Math.min(now - polledAt, 10 * BUSY_MILLIS) : 0);
        polledAt = now;
        if (!waits.contains(Wait.FIRST_WARM_UP)
                && active.stream().noneMatch(pipeline -> queue(pipeline).hasCorrections())) {
            progressAt = now;
        } else if (now < retryAt || now - progressAt > MAX_WAIT_MILLIS) {
            releaseAll();
        } else if ((waitedMillis > CORRECTION_WAIT_MILLIS && waits.contains(Wait.CORRECTION))
                || active.stream()
                                .mapToInt(pipeline -> queue(pipeline).corrections())
                                .sum()
                        > MAX_INSTRUMENTS) {
            active.forEach(pipeline -> queue(pipeline).releaseCorrections());
            active.forEach(this::resume);
        }
    }

    private Future<?> imported(JsonObject symbols) {
        revision = Math.max(revision, 0);
        return addSymbols
                .apply(symbols.fieldNames())
                .onSuccess(added -> symbols.fieldNames().forEach(symbol -> {
                    imports.put(symbol, symbols.getLong(symbol));
                    revision = Math.max(revision, symbols.getLong(symbol));
                    current.clear();
                }));
    }

    private Future<Round> collect(List<PartitionPipeline> active) {
        Round round = new Round();
        return Future.join(active.stream()
                        .map(pipeline -> collect(pipeline, round))
                        .toList())
                .map(round);
    }

    /** A partition whose state does not respond is left to a later round. */
    private Future<?> collect(PartitionPipeline pipeline, Round round) {
        WarmUpQueue queue = queue(pipeline);
        boolean all = !current.contains(pipeline) || queue.waiting() == Wait.FIRST_WARM_UP;
        return request(Stage.STATES.query(pipeline.partition()), JsonObject.of("op", "revisions", "all", all))
                .map(state -> {
                    long unapplied = queue.applied(state.getLong("batch"));
                    int earlier = round.due.size();
                    round.unappliedBytes += unapplied;
                    JsonObject lookbacks = state.getJsonObject("lookbacks");
                    lookbacks
                            .fieldNames()
                            .forEach(size -> round.lookbacks.merge(size, lookbacks.getInteger(size), Math::max));
                    JsonArray pairs = state.getJsonArray("revisions");
                    for (int at = 0; at < pairs.size(); at += 2) {
                        int id = pairs.getInteger(at);
                        long applied = pairs.getLong(at + 1);
                        node.instruments().universe().byId(id).ifPresent(instrument -> {
                            if (instrument.symbols().stream()
                                    .allMatch(symbol -> applied >= imports.getOrDefault(symbol, 0L))) {
                                queue.release(id);
                            } else if (!queue.isUnapplied(id)) {
                                round.due.add(new Due(pipeline, instrument));
                            }
                        });
                    }
                    return round.due.size() == earlier && unapplied == 0 && current.add(pipeline);
                })
                .otherwiseEmpty();
    }

    private boolean hasWork(Round round) {
        pending = round.due.size();
        return pending > 0 && round.unappliedBytes <= MAX_UNAPPLIED_BYTES;
    }

    private List<Due> next(Round round) {
        return round.due.stream()
                .sorted(Comparator.comparing((Due due) -> queue(due.pipeline).hasTicks(due.instrument.id()))
                        .thenComparing(due -> due.instrument.symbol().compareTo(cursor) <= 0)
                        .thenComparing(due -> due.instrument.symbol()))
                .limit(instrumentsPerRequest)
                .toList();
    }

    /** Lets the history read the next instruments while the states apply the fetched ones. */
    private Future<Void> readAhead(List<PartitionPipeline> active, Round round, List<Due> fetched) {
        round.due.removeIf(Set.copyOf(fetched)::contains);
        List<Due> next = next(round);
        if (next.isEmpty()
                || !hasWork(round)
                || !next.stream().allMatch(due -> queue(due.pipeline).sharesPosition(due.instrument.id()))) {
            return Future.succeededFuture();
        }
        Future<List<Due>> ahead = fetch(next, round);
        Future<Round> later = collect(active);
        active.forEach(this::resume);
        return Future.join(ahead, later).compose(both -> readAhead(active, later.result(), ahead.result()));
    }

    /** Queues the warm-ups of the leading instruments, and returns those instruments. */
    private Future<List<Due>> fetch(List<Due> next, Round round) {
        long[] positions = new long[node.partitions().count()];
        List<WarmUpRequest.Item> items = new ArrayList<>();
        next.forEach(due -> queue(due.pipeline).beginRequest(due.instrument.id()));
        for (Due due : next) {
            WarmUpQueue queue = queue(due.pipeline);
            boolean live = queue.hasTicks(due.instrument.id());
            if (live) {
                positions[due.pipeline.partition()] = queue.position();
            }
            items.add(new WarmUpRequest.Item(due.instrument.symbols(), Scale.of(due.instrument), queue.before(), live));
        }
        return new WarmUpRequest(items, round.lookbacks, true, positions)
                .send(node.vertx())
                .map(response -> accept(next, response));
    }

    private List<Due> accept(List<Due> requested, WarmUpRequest.Response response) {
        int covered = response.warmUps().size();
        for (int index = 0; index < covered; index++) {
            Due due = requested.get(index);
            queue(due.pipeline)
                    .add(
                            due.instrument.id(),
                            response.warmUps().get(index),
                            response.positions()[due.pipeline.partition()]);
            cursor = due.instrument.symbol();
        }
        instrumentsPerRequest = covered < requested.size()
                ? covered
                : Math.clamp(covered * 3L / 2 + 1, instrumentsPerRequest, MAX_INSTRUMENTS);
        logged.add(covered);
        progressAt = node.clock().monotonicMillis();
        return requested.subList(0, covered);
    }

    private void failed(Throwable failure) {
        // A cluster without a history group is a valid deployment, but cannot apply corrections.
        boolean absent = failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
        if (!absent || pipelines.stream().anyMatch(pipeline -> queue(pipeline).hasCorrections())) {
            failures.increment();
            retryAt = node.clock().monotonicMillis() + RETRY_MILLIS;
            LOG.warn("warm-ups and corrections are delayed until the history group responds: {}", failure.getMessage());
        }
        pending = absent ? 0 : pending;
        releaseAll();
    }

    private void releaseAll() {
        for (PartitionPipeline pipeline : pipelines) {
            if (queue(pipeline).waiting() == Wait.FIRST_WARM_UP) {
                node.instruments()
                        .universe()
                        .instruments()
                        .forEach(instrument -> queue(pipeline).release(instrument.id()));
            }
            queue(pipeline).releaseCorrections();
            resume(pipeline);
        }
    }

    private void resume(PartitionPipeline pipeline) {
        if (pipelines.contains(pipeline)
                && (queue(pipeline).hasQueued() || queue(pipeline).waiting() != Wait.NONE)) {
            queue(pipeline).retry();
            pipeline.drained();
        }
    }

    private Future<JsonObject> request(String address, Object body) {
        return node.vertx()
                .eventBus()
                .<JsonObject>request(address, body, TIMEOUT)
                .map(Message::body);
    }

    private static WarmUpQueue queue(PartitionPipeline pipeline) {
        return pipeline.batcher().warmUps();
    }
}
