package dev.bourse.classification.serving;

import dev.bourse.classification.evaluation.BatchEngine;
import dev.bourse.classification.evaluation.EvaluationRequest;
import dev.bourse.classification.evaluation.UnknownInstrumentException;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.classification.registry.EngineRegistry;
import dev.bourse.classification.registry.PayloadFolder;
import dev.bourse.classification.registry.PayloadLoader;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.ownership.PartitionOwner;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the engines of the registry that belong to this process. An engine is loaded at its first request, beside other
 * versions of it. It is freed after a minute without requests. Safe for all threads.
 */
public final class EngineServer implements PartitionOwner {
    private static final Logger LOG = LoggerFactory.getLogger(EngineServer.class);
    private static final long UNUSED_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** A payload that was refused is read again after this time, because it may have been repaired. */
    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * A request that has waited longer is rejected. Otherwise, an overloaded engine would spend all its time on
     * requests that have timed out.
     */
    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(EngineCalls.TIMEOUT_MILLIS / 2);

    private final Node node;
    private final WorkerExecutor workers;
    private final EngineRegistry registry;
    private final PayloadFolder folder;
    private final PayloadLoader loader;
    private final Map<EngineVersion, Served> engines = new ConcurrentHashMap<>();
    private final Map<Integer, MessageConsumer<StateBatch>> consumers = new ConcurrentHashMap<>();

    /** A version of an engine that is loaded, is being loaded or was refused. */
    private static final class Served {
        private volatile Future<BatchEngine> engine = Future.failedFuture("it is waiting for its payload");
        private volatile int percent;
        private volatile long usedNanos;
        private volatile long refusedNanos = Long.MAX_VALUE;
        /** The last failure of an evaluation that is not reported yet. */
        private volatile String failure = "";

        private boolean failing;

        boolean isLoading() {
            return !engine.isComplete();
        }
    }

    /** @param workers run the engines */
    public EngineServer(
            Node node, WorkerExecutor workers, EngineRegistry registry, PayloadFolder folder, PayloadLoader loader) {
        this.node = node;
        this.workers = workers;
        this.registry = registry;
        this.folder = folder;
        this.loader = loader;
        node.telemetry()
                .gauge(
                        "classification.registry.loaded",
                        "Versions of engines of the registry that this process has loaded",
                        () -> engines.values().stream()
                                .filter(served -> served.engine.succeeded())
                                .count());
        node.telemetry()
                .gauge(
                        "classification.registry.loading",
                        "Percentage of a payload that has arrived for an engine that is being loaded, 100 without one",
                        () -> engines.values().stream()
                                .filter(Served::isLoading)
                                .mapToInt(served -> served.percent)
                                .min()
                                .orElse(100));
    }

    @Override
    public Future<Void> acquire(int slot, long epoch) {
        MessageConsumer<StateBatch> consumer =
                node.vertx().eventBus().consumer(EngineAddress.of(slot), this::requested);
        consumers.put(slot, consumer);
        return consumer.completion().onSuccess(ready -> node.vertx().eventBus().publish(EngineAddress.SERVED, slot));
    }

    @Override
    public Future<Void> release(int slot) {
        MessageConsumer<StateBatch> consumer = consumers.remove(slot);
        return consumer == null ? Future.succeededFuture() : consumer.unregister();
    }

    /** Frees unused engines and reports the progress of those that are being loaded. Call it each second. */
    public void tick() {
        long now = node.clock().monotonicNanos();
        engines.forEach((version, served) -> {
            if (served.isLoading()) {
                report(version, "loading, " + served.percent + " %");
            } else if (now - served.refusedNanos > REFUSED_NANOS) {
                engines.remove(version);
            } else if (now - served.usedNanos > UNUSED_NANOS) {
                engines.remove(version);
                LOG.info("classification: freeing {}, which is not used any more", version);
                served.engine.onSuccess(BatchEngine::close);
            } else {
                reportFailure(version, served);
            }
        });
    }

    private void reportFailure(EngineVersion version, Served served) {
        String failure = served.failure;
        served.failure = "";
        if (!failure.isEmpty()) {
            report(version, "fails in " + node.name() + ": " + failure);
        } else if (served.failing) {
            report(version, "runs in " + node.name());
        }
        served.failing = !failure.isEmpty();
    }

    private void requested(Message<StateBatch> message) {
        EngineVersion version = EngineAddress.version(message.headers());
        Served served = engines.computeIfAbsent(version, this::load);
        long arrived = node.clock().monotonicNanos();
        served.usedNanos = arrived;
        if (served.isLoading()) {
            message.fail(EngineAddress.NOT_READY, "loading, " + served.percent + " %");
            return;
        }
        EvaluationRequest request = new EvaluationRequest(message.body(), EngineAddress.market(message.headers()));
        served.engine
                .compose(engine -> workers.executeBlocking(() -> evaluate(engine, request, arrived), false))
                .onComplete(results -> answer(message, served.engine.result(), request, results), failure -> {
                    boolean isTemporary =
                            failure instanceof UnknownInstrumentException || failure instanceof TimeoutException;
                    if (!isTemporary) {
                        served.failure = String.valueOf(failure.getMessage());
                    }
                    message.fail(isTemporary ? EngineAddress.NOT_READY : EngineAddress.FAILED, failure.getMessage());
                });
    }

    private static void answer(
            Message<StateBatch> message, BatchEngine engine, EvaluationRequest request, List<Signal> results) {
        StateBatch states = request.batch();
        List<BarInput> needed = states.size() == request.market() ? engine.barInputs(states.layout()) : List.of();
        message.reply(new SignalBatch(states.header(), results), EngineAddress.answer(needed));
    }

    private List<Signal> evaluate(BatchEngine engine, EvaluationRequest request, long arrivedNanos)
            throws TimeoutException {
        // A request without states only asks whether the engine is ready.
        if (request.batch().size() > request.market()
                && node.clock().monotonicNanos() - arrivedNanos > MAX_WAIT_NANOS) {
            throw new TimeoutException("the engines of " + node.name() + " are overloaded");
        }
        return engine.evaluate(request);
    }

    /** Shows as a metric whether this process runs a version of an engine. */
    public static void measure(Telemetry telemetry, String engine, String version, BooleanSupplier runs) {
        telemetry.gauge(
                "classification.engine",
                "1 if this process runs the version of an engine",
                () -> runs.getAsBoolean() ? 1 : 0,
                "engine",
                engine,
                "version",
                version);
    }

    private boolean runs(EngineVersion version) {
        Served served = engines.get(version);
        return served != null && served.engine.succeeded();
    }

    private Served load(EngineVersion version) {
        measure(node.telemetry(), version.engine(), version.name(), () -> runs(version));
        Served served = new Served();
        served.usedNanos = node.clock().monotonicNanos();
        long started = node.clock().monotonicNanos();
        served.engine = folder.get(version, registry, percent -> served.percent = percent)
                .compose(file -> node.vertx().executeBlocking(() -> loader.load(version.engine(), file), false))
                .onSuccess(loaded -> {
                    LOG.info(
                            "classification: loaded {} of {} bytes in {} ms",
                            version,
                            version.bytes(),
                            TimeUnit.NANOSECONDS.toMillis(node.clock().monotonicNanos() - started));
                    report(version, "runs in " + node.name());
                })
                .onFailure(failure -> {
                    served.refusedNanos = node.clock().monotonicNanos();
                    LOG.error("classification: {} is refused, earlier versions stay: {}", version, failure.toString());
                    registry.reportRefusal(version, String.valueOf(failure.getMessage()));
                });
        return served;
    }

    private void report(EngineVersion version, String status) {
        registry.report(version, status)
                .onFailure(failure -> LOG.debug("the status of {} is not in Redis", version, failure));
    }
}
