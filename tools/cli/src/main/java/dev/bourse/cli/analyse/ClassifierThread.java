package dev.bourse.cli.analyse;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.partition.ClassListener;
import dev.bourse.classification.partition.ClassificationPartition;
import dev.bourse.classification.partition.EngineStatus;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.partition.Partitions;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;

/** Classifies states in their order on a second thread, while the calling thread computes the next ones. */
final class ClassifierThread implements AutoCloseable {
    private static final int BATCH_STATES = 4_096;

    private final ClassificationPartition classes;
    private final ClassListener listener;
    private final int stride;
    private final BatchRelay<States> relay = new BatchRelay<>("classifier", States::new, this::classify);
    private States filling;

    private final class States {
        private final Instrument[] instruments = new Instrument[BATCH_STATES];
        private final long[] records = new long[BATCH_STATES * stride];
        private int size;
    }

    /** @param listener is called on the second thread */
    ClassifierThread(
            List<Engine> engines, Function<Engine, EngineStatus> statuses, StateLayout layout, ClassListener listener) {
        this.classes = new ClassificationPartition(new Partitions(1), engines, statuses, layout);
        this.listener = listener;
        this.stride = layout.stride();
        this.filling = new States();
    }

    /** The second thread, for other work between the batches. */
    ExecutorService thread() {
        return relay.thread();
    }

    void add(Instrument instrument, long[] record) {
        System.arraycopy(record, 0, filling.records, filling.size * stride, stride);
        filling.instruments[filling.size++] = instrument;
        if (filling.size == BATCH_STATES) {
            filling = relay.exchange(filling);
        }
    }

    /** Waits until the listener has the signals of all states. */
    void finish() {
        relay.finish(filling);
    }

    private void classify(States states) {
        StateView view = new StateView();
        for (int index = 0; index < states.size; index++) {
            Instrument instrument = states.instruments[index];
            view.show(states.records, index * stride);
            if (!classes.classify(instrument.id(), view, listener)) {
                classes.add(instrument);
                classes.classify(instrument.id(), view, listener);
            }
        }
        states.size = 0;
    }

    @Override
    public void close() {
        relay.close();
    }
}
