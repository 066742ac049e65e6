package dev.bourse.cli;

import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.BatchFollower;
import dev.bourse.platform.bus.BatchSource;
import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Receives the signals of all partitions. Reads missed ones from the log, so that they are complete after a failure.
 */
final class FollowedSignals {
    private final Map<Integer, List<SignalBatch>> received = new TreeMap<>();

    /** Starts to follow. */
    FollowedSignals(Node node) {
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            follow(node, partition);
        }
    }

    private void follow(Node node, int partition) {
        List<SignalBatch> batches = received.computeIfAbsent(partition, none -> new ArrayList<>());
        BatchSource<SignalBatch> log = after -> node.logs()
                .signals()
                .read(partition, after)
                .map(slice -> new BatchSource.Slice<>(
                        slice.first(),
                        slice.last(),
                        slice.entries().stream()
                                .map(entry -> (SignalBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch())))
                                .toList()));
        new BatchFollower<>(node.vertx(), Stage.SIGNALS, partition, log, FlowCounters.NONE, batch -> {
                    synchronized (batches) {
                        batches.add(batch);
                    }
                })
                .registered()
                .await();
    }

    /** The signals of a partition so far. */
    List<Signal> of(int partition) {
        return batches(partition).stream()
                .flatMap(batch -> batch.signals().stream())
                .toList();
    }

    /** The signals of all partitions so far, by symbol. */
    Map<String, List<Signal>> bySymbol() {
        Map<String, List<Signal>> signals = new TreeMap<>();
        for (int partition : received.keySet()) {
            for (Signal signal : of(partition)) {
                signals.computeIfAbsent(signal.symbol(), symbol -> new ArrayList<>())
                        .add(signal);
            }
        }
        return signals;
    }

    /** The sequences of a partition's batches so far. */
    List<Long> sequences(int partition) {
        return batches(partition).stream()
                .map(batch -> batch.header().sequence())
                .toList();
    }

    private List<SignalBatch> batches(int partition) {
        List<SignalBatch> batches = received.getOrDefault(partition, List.of());
        synchronized (batches) {
            return List.copyOf(batches);
        }
    }
}
