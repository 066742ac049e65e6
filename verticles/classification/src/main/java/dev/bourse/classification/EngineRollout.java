package dev.bourse.classification;

import dev.bourse.classification.evaluation.EvaluationRequest;
import dev.bourse.classification.partition.EngineOffer;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.classification.registry.EngineRegistry;
import dev.bourse.classification.registry.PayloadFolder;
import dev.bourse.classification.registry.RegistryEntry;
import dev.bourse.classification.serving.EngineCalls;
import dev.bourse.classification.serving.EngineServer;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Context;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the registry of engines and tells the partitions each second which versions they can use. All of this is on
 * one context.
 */
final class EngineRollout {
    private static final Logger LOG = LoggerFactory.getLogger(EngineRollout.class);
    private static final long TICK_MILLIS = 1_000;

    private final Node node;
    private final Context context;
    private final EngineRegistry registry;
    private final PayloadFolder folder;
    private final EngineServer server;
    private final StateLayout layout;
    private final long shadowNanos;
    private final MarketStates market;
    private final EngineCalls calls;
    private final Consumer<View> partitions;
    private final Map<EngineVersion, Long> readySince = new HashMap<>();
    private final Map<EngineVersion, List<BarInput>> barInputs = new HashMap<>();
    private Optional<Map<String, RegistryEntry>> entries = Optional.empty();
    private boolean listing;
    private boolean serving;

    /**
     * The data that is sent to the partitions each second.
     *
     * @param offers the engines of the registry
     * @param market the newest states of the other instruments that they need, by symbol
     */
    record View(List<EngineOffer> offers, Map<String, long[]> market) {}

    /**
     * @param layout the layout of the states
     * @param shadow how long a new version runs beside the earlier one
     * @param partitions receives the view each second
     */
    EngineRollout(
            Node node,
            EngineRegistry registry,
            PayloadFolder folder,
            EngineServer server,
            StateLayout layout,
            Duration shadow,
            Consumer<View> partitions) {
        this.node = node;
        this.context = node.vertx().getOrCreateContext();
        this.registry = registry;
        this.folder = folder;
        this.server = server;
        this.layout = layout;
        this.shadowNanos = shadow.toNanos();
        this.market = new MarketStates(node, layout);
        this.calls = new EngineCalls(node.vertx(), node.partitions());
        this.partitions = partitions;
    }

    void start() {
        context.runOnContext(start -> folder.lastList().onComplete(read -> {
            // Uses the stored list only if none has come from Redis, which would be newer.
            if (read.succeeded() && entries.isEmpty()) {
                entries = read.result();
            }
            tick();
            node.vertx().setPeriodic(TICK_MILLIS, due -> tick());
        }));
    }

    private void tick() {
        if (!listing) {
            listing = true;
            registry.list().onComplete(listed -> {
                listing = false;
                if (listed.succeeded()) {
                    listed(listed.result());
                }
            });
        }
        server.tick(entries.orElse(Map.of()).values().stream()
                .map(RegistryEntry::current)
                .toList());
        entries.ifPresent(known -> {
            serve(known);
            known.values().forEach(entry -> probe(entry.current()));
            Set<String> symbols = new HashSet<>();
            known.values().forEach(entry -> symbols.addAll(entry.current().market()));
            market.refresh(symbols);
            partitions.accept(new View(
                    known.values().stream().map(entry -> offer(entry.current())).toList(), market.states()));
        });
    }

    private void listed(Map<String, RegistryEntry> found) {
        if (entries.equals(Optional.of(found))) {
            return;
        }
        entries = Optional.of(new TreeMap<>(found));
        LOG.info(
                "classification: engines in the registry: {}",
                found.values().stream().map(RegistryEntry::current).toList());
        Set<EngineVersion> versions = new HashSet<>();
        found.values().forEach(entry -> {
            versions.add(entry.current());
            entry.previous().ifPresent(versions::add);
        });
        readySince.keySet().retainAll(versions);
        barInputs.keySet().retainAll(versions);
        folder.retain(versions)
                .compose(deleted -> folder.storeList(found))
                .onFailure(failure -> LOG.warn("classification: cannot update the payload directory", failure));
        serve(found);
    }

    /**
     * Registers this process to run engines. Also called for the stored list, because the list from Redis may be the
     * same or may never arrive.
     */
    private void serve(Map<String, RegistryEntry> known) {
        if (!known.isEmpty() && !serving) {
            serving = true;
            node.ownership()
                    .register("engines", server)
                    .onFailure(failure -> LOG.error("classification: this process cannot run engines", failure));
        }
    }

    /** Sends a request without states, to check whether a version is ready. That also makes its process load it. */
    private void probe(EngineVersion version) {
        StateBatch none = new StateBatch(new BatchHeader(-1, 0, 0, 0, 0, 0), layout, new int[0], new long[0]);
        calls.probe(version, EvaluationRequest.of(version.market(), Map.of(), none, id -> true))
                .onComplete(
                        needed -> {
                            barInputs.put(version, needed);
                            readySince.putIfAbsent(version, node.clock().monotonicNanos());
                        },
                        failure -> readySince.remove(version));
    }

    private EngineOffer offer(EngineVersion version) {
        Optional<Long> since = Optional.ofNullable(readySince.get(version));
        boolean compared = since.filter(ready -> node.clock().monotonicNanos() - ready >= shadowNanos)
                .isPresent();
        return new EngineOffer(version, since.isPresent(), compared, barInputs.getOrDefault(version, List.of()));
    }
}
