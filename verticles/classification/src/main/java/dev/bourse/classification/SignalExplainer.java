package dev.bourse.classification;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.evaluation.EvaluationRequest;
import dev.bourse.classification.partition.EngineStatus;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.classification.partition.SignalStates;
import dev.bourse.classification.partition.StateClassifier;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.ExplanationDocument;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains a signal: its engine evaluates the same states again, and the result is compared with the published one. The
 * classes of the partition do not change. Used on the partition's context.
 */
final class SignalExplainer {
    private final Node node;
    private final Engines engines;
    private final AsyncEngines later;
    private final SignalStates states;

    /** @param capacity number of signals whose states are kept */
    SignalExplainer(Node node, Engines engines, AsyncEngines later, int capacity) {
        this.node = node;
        this.engines = engines;
        this.later = later;
        this.states = new SignalStates(capacity);
    }

    /** Keeps the states that have caused these signals. */
    void add(StateBatch batch, List<Signal> signals) {
        states.add(batch, signals, later.registry());
    }

    /** Fails if the engine fails, or if its process does not answer. */
    Future<JsonObject> explain(Signal published) {
        Optional<SignalStates.Seen> found = states.find(signal -> signal.id().equals(published.id()));
        if (found.isEmpty()) {
            return Future.succeededFuture(new ExplanationDocument(published).tooOld());
        }
        SignalStates.Seen seen = found.get();
        ExplanationDocument document = document(published, seen);
        return seen.version()
                .map(version -> evaluateInRegistry(version, seen))
                .orElseGet(() -> engines.find(published.source()).map(engine -> evaluateHere(engine, seen.state())))
                .map(results -> results.map(
                        signals -> document.comparedWith(signals.stream().findFirst())))
                .orElseGet(() -> Future.succeededFuture(document.engineChanged()));
    }

    /** Empty if the version is no longer in use, because a request would load its payload again. */
    private Optional<Future<List<Signal>>> evaluateInRegistry(EngineVersion version, SignalStates.Seen seen) {
        EvaluationRequest request = EvaluationRequest.of(version.market(), seen.market(), seen.state(), id -> true);
        return later.registry()
                .version(version.engine())
                .filter(version::equals)
                .map(running -> later.calls().tryOnce(running, request));
    }

    private Future<List<Signal>> evaluateHere(Engine engine, StateBatch state) {
        List<Signal> results = new ArrayList<>();
        StateClassifier classifier = new StateClassifier(
                node.partitions(),
                List.of(engine),
                any -> new EngineStatus(),
                node.instruments().universe()::byId,
                results::add);
        return engines.workers()
                .executeBlocking(() -> classifier.classify(state), false)
                .map(results);
    }

    private ExplanationDocument document(Signal published, SignalStates.Seen seen) {
        ExplanationDocument document = new ExplanationDocument(published);
        Universe universe = node.instruments().universe();
        StateLayout layout = seen.state().layout();
        long[] own = new long[layout.stride()];
        seen.state().copyRecord(0, own, 0);
        universe.byId(published.instrument()).ifPresent(instrument -> document.addState(instrument, layout, own));
        for (String symbol : seen.version().map(EngineVersion::market).orElse(List.of())) {
            long[] other = seen.market().get(symbol);
            if (other != null && other.length == own.length) {
                universe.bySymbol(symbol).ifPresent(instrument -> document.addState(instrument, layout, other));
            }
        }
        return document;
    }
}
