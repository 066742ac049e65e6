package dev.bourse.classification;

import dev.bourse.classification.evaluation.EvaluationRequest;
import dev.bourse.classification.partition.EngineGap;
import dev.bourse.classification.partition.EngineOffer;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.classification.partition.OrderedResults;
import dev.bourse.classification.partition.RegistryClasses;
import dev.bourse.classification.partition.StateClassifier;
import dev.bourse.classification.serving.EngineCalls;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engines of a partition whose results come later: heavy ones on a worker, and those of the registry in their own
 * processes. The results are handled in the order of the batches. Used on the partition's context.
 */
final class AsyncEngines {
    private static final Logger LOG = LoggerFactory.getLogger(AsyncEngines.class);

    /** For this many offers after a bar closes, the offered states of other instruments may still predate the close. */
    private static final int STALE_OFFERS = 4;

    private final Node node;
    private final Engines engines;
    private final StateClassifier heavy;
    private final EngineCalls calls;
    private final CloseBarrier barrier;
    private final OrderedResults results;
    private final RegistryClasses registry = new RegistryClasses();
    private List<EngineOffer> offers = List.of();
    private long lastPublished;
    private Supplier<Future<List<SignalBatch>>> published = () -> Future.succeededFuture(List.of());
    private long batchAtBarrier = -1;
    private int staleOffers;
    private boolean ended;
    private boolean offered;
    private List<EngineVersion> publishedFormulas = List.of();
    private boolean changing;
    private boolean comparing;

    /** @param failed called with the first failure of a heavy engine */
    AsyncEngines(Node node, Engines engines, StateClassifier heavy, CloseBarrier barrier, Consumer<Throwable> failed) {
        this.barrier = barrier;
        this.node = node;
        this.engines = engines;
        this.heavy = heavy;
        this.calls = new EngineCalls(node.vertx(), node.partitions());
        this.results = new OrderedResults(failed);
    }

    /** Continues after a previous owner. */
    void restore(ClassificationHistory.Restored restored, ClassificationHistory history) {
        registry.restore(restored.classes().registry());
        lastPublished = restored.progress().heavy();
        published = () -> history.sinceCheckpoint(restored);
    }

    boolean isEmpty() {
        return !engines.hasHeavy() && registry.versions().isEmpty();
    }

    /** The engines of the registry that the partition uses. They only change while no results are awaited. */
    RegistryClasses registry() {
        return registry;
    }

    /** The latest version of each stored engine, even if it is not running yet, with the current classes. */
    List<RegistryClasses.Entry> latestVersions() {
        return registry.checkpoint()
                .with(offersInUse().stream().map(EngineOffer::version).toList(), Map.of())
                .engines();
    }

    EngineCalls calls() {
        return calls;
    }

    /** Whether the engines are being changed. The partition must not classify meanwhile. */
    boolean isChanging() {
        return changing;
    }

    /**
     * Uses the engines that the registry offers. They change between two batches: the partition stops until a
     * checkpoint has the new engines, so that every owner evaluates each batch with the same ones.
     *
     * @param replaying whether a previous owner has published the next batch's signals. The change then waits
     */
    void offer(EngineRollout.View view, boolean replaying, ClassificationCheckpointer checkpointer, Runnable changed) {
        offers = view.offers();
        publishedFormulas = view.published();
        offered = true;
        staleOffers = Math.max(0, staleOffers - 1);
        if (!changing && !replaying) {
            Map<String, long[]> market = new HashMap<>(view.market());
            if (staleOffers > 0) {
                registry.market().forEach((symbol, used) -> market.merge(symbol, used, AsyncEngines::later));
            }
            if (registry.isChangedBy(offers, market)) {
                change(market, checkpointer, changed);
            }
        }
    }

    /** Publishing a new version does not publish the one that is still running. */
    boolean isPublished(EngineVersion version) {
        return publishedFormulas.stream()
                .anyMatch(other -> other.engine().equals(version.engine())
                        && other.sha256().equals(version.sha256()));
    }

    private static long[] later(long[] one, long[] other) {
        return one[StateField.TIME.ordinal()] > other[StateField.TIME.ordinal()] ? one : other;
    }

    /**
     * Whether a batch can be classified. If bars close in it, the engines first get the other instruments as they were
     * at the first of these closes, and {@code ready} is called then.
     */
    boolean passesBarrier(StateBatch states, ClassificationCheckpointer checkpointer, Runnable ready) {
        if (states.header().sequence() == batchAtBarrier) {
            return true;
        }
        Set<String> symbols = new HashSet<>();
        registry.versions().forEach(version -> symbols.addAll(version.market()));
        OptionalLong end = symbols.isEmpty() ? OptionalLong.empty() : firstClose(states);
        if (end.isEmpty()) {
            return true;
        }
        batchAtBarrier = states.header().sequence();
        changing = true;
        barrier.statesBefore(end.getAsLong(), symbols).onSuccess(closed -> {
            Map<String, long[]> market = new HashMap<>(registry.market());
            market.putAll(closed);
            staleOffers = STALE_OFFERS;
            if (ended) {
                return;
            }
            if (registry.isChangedBy(offersInUse(), market)) {
                change(market, checkpointer, ready);
            } else {
                changing = false;
                ready.run();
            }
        });
        return false;
    }

    private static OptionalLong firstClose(StateBatch states) {
        return IntStream.range(0, states.size())
                .filter(row -> StateDecimals.isClose(states.value(row, StateField.DECIMALS)))
                .mapToLong(row -> states.value(row, StateField.TIME) + 1)
                .min();
    }

    /** Until the registry has made an offer, the engines of the checkpoint stay. */
    private List<EngineOffer> offersInUse() {
        return offered
                ? offers
                : registry.versions().stream()
                        .map(version -> new EngineOffer(version, true, true, List.of()))
                        .toList();
    }

    private void change(Map<String, long[]> market, ClassificationCheckpointer checkpointer, Runnable changed) {
        changing = true;
        List<EngineOffer> next = offersInUse();
        checkpointer.change(() -> registry.next(next, market)).onSuccess(stored -> {
            List<EngineVersion> before = registry.versions();
            registry.restore(stored);
            registry.versions().stream()
                    .filter(version -> !before.contains(version))
                    .forEach(this::started);
            changing = false;
            changed.run();
        });
    }

    private void started(EngineVersion version) {
        engines.metrics().changed(version);
        if (registry.gap(version).states() > 0) {
            LOG.warn("classification: {} resumed on a partition, where it {}", version, registry.gap(version));
        }
    }

    /** Sends the partition's gaps to the engines' processes, which may have restarted since the suspension. */
    void reportGaps(int partition) {
        registry.versions().stream()
                .filter(version -> !registry.gap(version).equals(EngineGap.NONE))
                .forEach(version -> calls.report(version, partition, registry.gap(version)));
    }

    /** Leaves out the signals of engines that the registry replaces. */
    List<Signal> withoutReplaced(List<Signal> signals) {
        return signals.isEmpty() || registry.versions().isEmpty()
                ? signals
                : signals.stream()
                        .filter(signal ->
                                registry.version(signal.source().engine()).isEmpty())
                        .toList();
    }

    /** Evaluates a batch. The action gets the signals after those of all earlier batches. */
    void classify(StateBatch states, ClassificationCheckpointer checkpointer, Consumer<List<Signal>> action) {
        OrderedResults.Result result = results.next();
        List<EngineVersion> versions = registry.active();
        List<Future<?>> futures = new ArrayList<>();
        futures.add(
                engines.hasHeavy()
                        ? engines.workers().executeBlocking(() -> heavy.classify(states))
                        : Future.succeededFuture(List.of()));
        versions.forEach(version -> futures.add(evaluate(version, states)));
        Future.all(futures)
                .onComplete(
                        all -> {
                            Map<EngineVersion, EngineCalls.Outcome> outcomes = new HashMap<>();
                            for (int i = 0; i < versions.size(); i++) {
                                outcomes.put(versions.get(i), all.resultAt(i + 1));
                            }
                            Runnable publish = () -> action.accept(signals(states, all.resultAt(0), outcomes));
                            result.done(() -> afterSuspending(states, outcomes, checkpointer, publish));
                        },
                        result::failed);
    }

    /** A batch is skipped only after a checkpoint has the suspension, so that a replay skips it too. */
    private void afterSuspending(
            StateBatch states,
            Map<EngineVersion, EngineCalls.Outcome> outcomes,
            ClassificationCheckpointer checkpointer,
            Runnable action) {
        long sequence = states.header().sequence();
        List<String> suspended = new ArrayList<>();
        for (EngineVersion version : registry.active()) {
            if (outcomes.get(version) instanceof EngineCalls.Suspended(String reason)) {
                registry.setGap(version, EngineGap.opened(reason, Math.max(sequence, lastPublished + 1)));
                suspended.add(version.engine());
            }
        }
        if (suspended.isEmpty()) {
            action.run();
            return;
        }
        OrderedResults.Result stored = results.first();
        Future<?> current = sequence > lastPublished ? Future.succeededFuture() : adoptPublished(suspended);
        current.onComplete(done -> checkpointer.suspend(registry.checkpoint(), () -> stored.done(action)));
    }

    /** An engine that is suspended during a replay cannot recompute its classes, so they come from the signal log. */
    private Future<?> adoptPublished(List<String> suspended) {
        return published
                .get()
                .map(batches -> {
                    batches.stream()
                            .flatMap(batch -> batch.signals().stream())
                            .filter(signal -> suspended.contains(signal.source().engine()))
                            .forEach(signal -> registry.changes(signal.source().engine(), List.of(signal)));
                    return batches;
                })
                .onFailure(failure -> LOG.warn(
                        "classification: cannot read the signal log, so {} may resume with older classes",
                        suspended,
                        failure));
    }

    private List<Signal> signals(
            StateBatch states, List<Signal> ofHeavy, Map<EngineVersion, EngineCalls.Outcome> outcomes) {
        List<Signal> signals = new ArrayList<>(withoutReplaced(ofHeavy));
        for (EngineVersion version : registry.versions()) {
            if (registry.gap(version).isOpen()) {
                registry.setGap(version, registry.gap(version).plus(states));
            } else if (outcomes.get(version) instanceof EngineCalls.Evaluated(List<Signal> found)) {
                engines.metrics().evaluated(version).add(states.size());
                signals.addAll(registry.changes(version.engine(), found));
            }
        }
        return signals;
    }

    private Future<EngineCalls.Outcome> evaluate(EngineVersion version, StateBatch states) {
        Future<EngineCalls.Outcome> outcome =
                calls.evaluate(version, () -> request(version, states), isBroken -> repeats(version, isBroken));
        compare(
                version,
                states,
                outcome.map(own -> own instanceof EngineCalls.Evaluated(List<Signal> found) ? found : List.of()));
        return outcome;
    }

    private EvaluationRequest request(EngineVersion version, StateBatch states) {
        return EvaluationRequest.of(
                version.market(),
                registry.market(),
                states,
                id -> node.instruments().universe().byId(id).isPresent());
    }

    /**
     * Whether a failed call to this version is repeated. It is not if the engine was removed, or if the version is
     * broken and another one is ready.
     */
    private boolean repeats(EngineVersion version, boolean isBroken) {
        return !offered
                || offers.stream()
                        .filter(offer -> offer.version().engine().equals(version.engine()))
                        .anyMatch(offer ->
                                !isBroken || !offer.ready() || offer.version().equals(version));
    }

    /** Lets the next version of the engine evaluate the same batch. Skips batches while it is busy. */
    private void compare(EngineVersion version, StateBatch states, Future<List<Signal>> own) {
        if (comparing || states.size() == 0) {
            return;
        }
        registry.candidates(offers).stream()
                .filter(candidate -> candidate.engine().equals(version.engine()))
                .forEach(candidate -> {
                    comparing = true;
                    calls.tryOnce(candidate, request(candidate, states))
                            .onComplete(done -> comparing = false)
                            .onSuccess(others -> own.onSuccess(ours -> countDifferences(version, ours, others)));
                });
    }

    private void countDifferences(EngineVersion version, List<Signal> ours, List<Signal> others) {
        Map<Integer, String> classes = new HashMap<>();
        ours.forEach(signal -> classes.put(signal.instrument(), signal.signalClass()));
        Map<Integer, String> candidates = new HashMap<>();
        others.forEach(signal -> candidates.put(signal.instrument(), signal.signalClass()));
        candidates.keySet().retainAll(classes.keySet());
        long different = candidates.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(classes.get(entry.getKey())))
                .count();
        engines.metrics().compared(version.engine(), candidates.size(), different);
    }

    /** Passes the classes to the consumer once all batches that were given to {@link #classify} are evaluated. */
    void classes(BiConsumer<Map<Integer, int[]>, RegistryClasses.Checkpoint> consumer) {
        if (isEmpty()) {
            consumer.accept(Map.of(), registry.checkpoint());
            return;
        }
        OrderedResults.Result result = results.next();
        Future<Map<Integer, int[]>> classes = engines.hasHeavy()
                ? engines.workers().executeBlocking(heavy::classes)
                : Future.succeededFuture(Map.of());
        classes.onComplete(found -> result.done(() -> consumer.accept(found, registry.checkpoint())), result::failed);
    }

    /** Removes an instrument after the batches that were given to {@link #classify}. */
    void remove(int instrument) {
        afterBatches(() -> heavy.remove(instrument), () -> registry.remove(instrument));
    }

    /** Takes the new symbol of an instrument after the batches that were given to {@link #classify}. */
    void rename(int instrument) {
        afterBatches(() -> heavy.rename(instrument), () -> {});
    }

    private void afterBatches(Runnable onWorker, Runnable afterwards) {
        if (isEmpty()) {
            return;
        }
        OrderedResults.Result result = results.next();
        Future<Boolean> changed = engines.hasHeavy()
                ? engines.workers().executeBlocking(() -> {
                    onWorker.run();
                    return true;
                })
                : Future.succeededFuture(false);
        changed.onComplete(done -> result.done(afterwards), result::failed);
    }

    /** Handles no further results. */
    void end() {
        ended = true;
        results.end();
        calls.close();
    }
}
