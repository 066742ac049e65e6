package dev.bourse.bench.pipeline;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.bus.BatchReceiver;
import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.flow.InboundSequence;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.concurrent.atomic.LongAdder;

/** A stage that counts the ticks or states of batches and acknowledges them. */
final class NullReceiver extends VerticleBase {
    private final Stage stage;
    private final int partition;
    private final LongAdder received;

    private BatchReceiver<Batch> receiver;

    @SuppressWarnings("NullAway.Init") // start sets the fields that need Vert.x
    NullReceiver(Stage stage, int partition, LongAdder received) {
        this.stage = stage;
        this.partition = partition;
        this.received = received;
    }

    @Override
    public Future<?> start() {
        receiver = new BatchReceiver<>(vertx, stage, partition, new InboundSequence(), FlowCounters.NONE, batch -> {
            received.add(batch.size());
            receiver.acknowledge(batch);
        });
        return receiver.registered();
    }

    @Override
    public Future<?> stop() {
        return receiver.close();
    }
}
