package dev.bourse.classification;

import dev.bourse.classification.evaluation.EvaluationRequest;
import dev.bourse.classification.partition.EngineOffer;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.classification.registry.RegistryCopy;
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

    /** Processes that are ahead of Redis publish the time of their latest change here. */
    static final String AHEAD = "classification.registry.ahead";

    private static final int HOLD_TICKS = 3;

    private final Node node;
    private final Context context;
    private final RegistryCopy registry;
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
     * While this is positive, another process may know engines that both Redis and this process lack. The partitions
     * then get no offers, and so keep the engines of their checkpoints.
     */
    private int heldTicks;

    /**
     * The data that is sent to the partitions each second.
     *
     * @param offers the engines of the registry
     * @param market the newest states of the other instruments that they need, by symbol
     * @param published the versions whose formulas all users may see
     */
    record View(List<EngineOffer> offers, Map<String, long[]> market, List<EngineVersion> published) {}

    /**
     * @param layout the layout of the states
     * @param shadow how long a new version runs beside the earlier one
     * @param partitions receives the view each second
     */
    EngineRollout(
            Node node,
            RegistryCopy registry,
            EngineServer server,
            StateLayout layout,
            Duration shadow,
            Consumer<View> partitions) {
        this.node = node;
        this.context = node.vertx().getOrCreateContext();
        this.registry = registry;
        this.server = server;
        this.layout = layout;
        this.shadowNanos = shadow.toNanos();
        this.market = new MarketStates(node, layout);
        this.calls = new EngineCalls(node.vertx(), node.partitions());
        this.partitions = partitions;
    }

    void start() {
        context.runOnContext(start -> {
            entries = registry.entries();
            heldTicks = node.vertx().isClustered() ? HOLD_TICKS : 0;
            node.vertx().eventBus().<Long>consumer(AHEAD, change -> {
                if (change.body() > registry.lastChange()) {
                    heldTicks = 3 * HOLD_TICKS;
                }
            });
            tick();
            node.vertx().setPeriodic(TICK_MILLIS, due -> tick());
        });
    }

    private void tick() {
        if (!listing) {
            listing = true;
            registry.refresh().onComplete(refreshed -> {
                listing = false;
                registry.entries().ifPresent(this::listed);
            });
        }
        server.tick(entries.orElse(Map.of()).values().stream()
                .map(RegistryEntry::current)
                .toList());
        if (registry.isAheadOfRedis()) {
            node.vertx().eventBus().publish(AHEAD, registry.lastChange());
        }
        if (heldTicks > 0) {
            heldTicks--;
            return;
        }
        entries.ifPresent(known -> {
            serve(known);
            known.values().forEach(entry -> probe(entry.current()));
            Set<String> symbols = new HashSet<>();
            known.values().forEach(entry -> symbols.addAll(entry.current().market()));
            market.refresh(symbols);
            partitions.accept(new View(
                    known.values().stream().map(entry -> offer(entry.current())).toList(),
                    market.states(),
                    known.values().stream()
                            .filter(RegistryEntry::publishFormula)
                            .map(RegistryEntry::current)
                            .toList()));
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
    }

    /** Registers this process to run engines. */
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
