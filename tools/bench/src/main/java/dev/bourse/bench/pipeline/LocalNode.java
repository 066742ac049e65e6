package dev.bourse.bench.pipeline;

import com.hazelcast.core.HazelcastInstance;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.bus.BatchMessageCodec;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.ownership.Ownership;
import dev.bourse.platform.cluster.ownership.PartitionOwner;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.cluster.registry.SharedTexts;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Creates a node without a cluster. It owns all partitions, and its instruments never change. */
final class LocalNode {
    private LocalNode() {}

    static Node of(Vertx vertx, PrometheusTelemetry telemetry, int partitions, int instruments) {
        BatchMessageCodec.register(vertx.eventBus());
        HazelcastInstance none = (HazelcastInstance) Proxy.newProxyInstance(
                LocalNode.class.getClassLoader(), new Class<?>[] {HazelcastInstance.class}, (proxy, method, args) -> {
                    throw new UnsupportedOperationException("there is no cluster: " + method.getName());
                });
        Partitions divided = new Partitions(partitions);
        return new Node(
                "bench",
                vertx,
                none,
                new AllPartitions(divided),
                Logs.none(),
                SharedTexts.NONE,
                SharedTexts.NONE,
                new FixedInstruments(universe(instruments)),
                telemetry,
                Clock.SYSTEM);
    }

    private static Universe universe(int instruments) {
        return Universe.of(IntStream.range(0, instruments)
                .mapToObj(id -> new Instrument(id, "S" + id, 2, 0, 1, 1, 10_000))
                .toList());
    }

    private record AllPartitions(Partitions partitions) implements Ownership {
        @Override
        public Future<Void> register(String group, PartitionOwner owner) {
            List<Future<Void>> acquired = new ArrayList<>();
            for (int partition = 0; partition < partitions.count(); partition++) {
                acquired.add(owner.acquire(partition, 1));
            }
            return Future.all(acquired).mapEmpty();
        }

        @Override
        public Map<Integer, Long> held(String group) {
            return Map.of();
        }

        @Override
        public Future<Void> leave() {
            return Future.succeededFuture();
        }
    }

    private record FixedInstruments(Universe universe) implements InstrumentRegistry {
        @Override
        public Future<Instrument> add(InstrumentDraft draft) {
            return Future.failedFuture("the instruments of a benchmark do not change");
        }

        @Override
        public Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts) {
            return Future.succeededFuture(List.of());
        }

        @Override
        public Future<Instrument> remove(String symbol) {
            return Future.failedFuture("the instruments of a benchmark do not change");
        }

        @Override
        public void onChange(InstrumentListener listener) {
            // There are no changes.
        }
    }
}
