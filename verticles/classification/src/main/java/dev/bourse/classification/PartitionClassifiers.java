package dev.bourse.classification;

import dev.bourse.classification.checkpoint.ClassificationCheckpoint;
import dev.bourse.classification.checkpoint.ClassificationCheckpoint.EngineIdentity;
import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.log.ResultLog;
import dev.bourse.classification.partition.StateClassifier;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.cluster.Node;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classifiers of one partition: one for the cheap engines, which runs on the event loop, and one for the heavy
 * engines.
 */
final class PartitionClassifiers {
    private final StateClassifier cheap;
    private final StateClassifier heavy;
    private final List<EngineIdentity> cheapIdentities;
    private final List<EngineIdentity> heavyIdentities;

    PartitionClassifiers(Node node, ClassificationOptions options, Engines engines) {
        ResultLog log = engines.log();
        Consumer<Signal> results = log != null && options.log().results() == ClassificationOptions.Logged.ALL
                ? signal -> log.write("state", signal)
                : null;
        this.cheap = classifier(node, engines, Engine.Cost.CHEAP, results);
        this.heavy = classifier(node, engines, Engine.Cost.HEAVY, results);
        this.cheapIdentities = engines.identities(Engine.Cost.CHEAP);
        this.heavyIdentities = engines.identities(Engine.Cost.HEAVY);
    }

    private static StateClassifier classifier(
            Node node, Engines engines, Engine.Cost cost, @Nullable Consumer<Signal> results) {
        return new StateClassifier(
                node.partitions(),
                engines.of(cost),
                engines::status,
                id -> node.instruments().universe().byId(id),
                results);
    }

    StateClassifier cheap() {
        return cheap;
    }

    StateClassifier heavy() {
        return heavy;
    }

    /** Restores earlier classes. Returns the engines that have none, because they are new or have changed. */
    List<EngineIdentity> restore(ClassificationCheckpoint checkpoint) {
        cheap.restore(checkpoint.classesFor(cheapIdentities));
        heavy.restore(checkpoint.classesFor(heavyIdentities));
        // Without a checkpoint the earlier engines are unknown. Usually they were the same.
        return checkpoint.engines().isEmpty()
                ? List.of()
                : identities()
                        .filter(engine -> !checkpoint.engines().contains(engine))
                        .toList();
    }

    /** A checkpoint with the classes of all engines and the last batch of signals. */
    ClassificationCheckpoint checkpoint(
            long watermark, Map<Integer, int[]> cheapClasses, Map<Integer, int[]> heavyClasses, long signals) {
        return new ClassificationCheckpoint(
                watermark,
                identities().toList(),
                ClassificationCheckpoint.join(
                        cheapClasses, cheapIdentities.size(), heavyClasses, heavyIdentities.size()),
                signals);
    }

    private Stream<EngineIdentity> identities() {
        return Stream.concat(cheapIdentities.stream(), heavyIdentities.stream());
    }
}
