package dev.bourse.data;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.bus.BatchSender;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Function;

/**
 * Sends the batches of one partition directly to the receiver. Used if the process is alone, since it has no log then.
 */
final class DirectSender implements TickSender {
    private final BatchSender<TickBatch> sender;

    /** @param drained called when the window of the receiver has room again */
    DirectSender(Node node, int partition, long epoch, int windowBatches, Runnable drained) {
        sender = new BatchSender<>(node.vertx(), Stage.TICKS, partition, epoch, 0, windowBatches, node.clock()::nanos);
        sender.drainHandler(drained);
    }

    @Override
    public Future<Void> registered() {
        return sender.registered();
    }

    @Override
    public boolean idle() {
        return sender.inFlight() == 0;
    }

    @Override
    public long bytes() {
        return 0;
    }

    @Override
    public long entries() {
        return 0;
    }

    @Override
    public void refreshLogSize() {}

    @Override
    public Future<Void> close() {
        return sender.close();
    }

    @Override
    public boolean ready() {
        return sender.ready();
    }

    @Override
    public void send(
            long watermark,
            long ingestedNanos,
            Map<String, FeedPosition> positions,
            Function<BatchHeader, TickBatch> build) {
        sender.send(watermark, ingestedNanos, build);
    }
}
