package dev.bourse.platform.cluster.replay;

import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.platform.bus.BatchSource;
import dev.bourse.platform.log.LogSlice;
import io.vertx.core.Future;
import java.nio.ByteBuffer;

/** Reads the batches of a partition from its log, where it takes a slot before its first read. Used on one context. */
public final class LogReader<B extends Batch> implements BatchSource<B> {
    private final ReplayLog log;
    private final int partition;
    private final String name;
    private final Class<B> type;
    private boolean hasSlot;

    /** @param name of the reader. One that starts again under the same name takes over its earlier slot */
    public LogReader(ReplayLog log, int partition, String name, Class<B> type) {
        this.log = log;
        this.partition = partition;
        this.name = name;
        this.type = type;
    }

    @Override
    public Future<Slice<B>> read(long after) {
        Future<Void> held = hasSlot ? Future.succeededFuture() : hold(after);
        return held.compose(kept -> log.read(partition, after)).map(this::decode);
    }

    @Override
    public Future<Void> hold(long after) {
        return log.hold(partition, name, after).onSuccess(held -> hasSlot = true);
    }

    @Override
    public boolean canLag() {
        return log.isReplicated();
    }

    private Slice<B> decode(LogSlice slice) {
        return new Slice<>(
                slice.first(),
                slice.last(),
                slice.entries().stream()
                        .map(entry -> type.cast(BatchCodec.decode(ByteBuffer.wrap(entry.batch()))))
                        .toList());
    }
}
