package dev.bourse.platform.cluster;

import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.bus.BatchMessageCodec;
import dev.bourse.platform.cluster.ownership.Ownership;
import dev.bourse.platform.cluster.ownership.PartitionOwner;
import dev.bourse.platform.cluster.registry.MemoryInstruments;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates a node without a cluster. It owns all partitions, keeps no logs, and has everything else in memory. */
public final class LocalNode {
    private LocalNode() {}

    /** @param vertx has no other node, because the addresses on its event bus would be the same */
    public static Node of(
            String name, Vertx vertx, Partitions partitions, Universe initial, Telemetry telemetry, Clock clock) {
        BatchMessageCodec.register(vertx.eventBus());
        return new Node(
                name,
                vertx,
                Optional.empty(),
                new AllPartitions(partitions),
                Logs.none(),
                SharedMaps.inMemory(),
                new MemoryInstruments(vertx, initial),
                telemetry,
                clock);
    }

    private record AllPartitions(Partitions partitions) implements Ownership {
        private static final long EPOCH = 1;

        @Override
        public Future<Void> register(String group, PartitionOwner owner) {
            return Future.all(IntStream.range(0, partitions.count())
                            .mapToObj(partition -> owner.acquire(partition, EPOCH))
                            .toList())
                    .mapEmpty();
        }

        @Override
        public Map<Integer, Long> held(String group) {
            return IntStream.range(0, partitions.count())
                    .boxed()
                    .collect(Collectors.toMap(partition -> partition, partition -> EPOCH));
        }

        @Override
        public Future<Void> leave() {
            return Future.succeededFuture();
        }
    }
}
