package dev.bourse.cli;

import dev.bourse.cli.analyse.SignalRow;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.flow.InboundSequence;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records every signal that the cluster publishes. It must start before the classification group. Then {@link #gapless}
 * shows whether it has received all of them.
 */
final class SignalRecorder {
    private final Map<String, List<String>> rows = new TreeMap<>();
    private long count;
    private boolean gapless = true;

    /** Starts to record. Returns when batches from all members are received. */
    static SignalRecorder on(TestNode node) {
        SignalRecorder recorder = new SignalRecorder();
        Vertx vertx = node.node().vertx();
        for (int partition = 0; partition < node.node().partitions().count(); partition++) {
            InboundSequence sequence = new InboundSequence();
            vertx.eventBus()
                    .<SignalBatch>consumer(
                            Stage.SIGNALS.address(partition), message -> recorder.take(message.body(), sequence))
                    .completion()
                    .await();
        }
        return recorder;
    }

    /** Returns the number of signals so far. */
    synchronized long count() {
        return count;
    }

    /** Returns whether the batches of each partition were received without gaps. */
    synchronized boolean gapless() {
        return gapless;
    }

    /** Returns the signals of a symbol in the order of their arrival, as rows of {@code signals.csv}. */
    synchronized List<String> rows(String symbol) {
        return List.copyOf(rows.getOrDefault(symbol, List.of()));
    }

    private synchronized void take(SignalBatch batch, InboundSequence sequence) {
        gapless &= sequence.receive(batch.header().epoch(), batch.header().sequence()) == InboundSequence.Verdict.APPLY;
        for (Signal signal : batch.signals()) {
            count++;
            rows.computeIfAbsent(signal.symbol(), symbol -> new ArrayList<>()).add(SignalRow.of(signal));
        }
    }
}
