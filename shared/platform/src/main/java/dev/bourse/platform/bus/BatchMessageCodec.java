package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.TickBatch;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;
import java.nio.ByteBuffer;

/**
 * Sends batches over the event bus: by reference within a process, and encoded by {@link BatchCodec} between processes.
 */
public final class BatchMessageCodec<B extends Batch> implements MessageCodec<B, B> {
    private final Class<B> type;

    private BatchMessageCodec(Class<B> type) {
        this.type = type;
    }

    /** Registers the codecs of all batch types. Call it once for each Vert.x instance. */
    public static void register(EventBus bus) {
        bus.registerDefaultCodec(TickBatch.class, new BatchMessageCodec<>(TickBatch.class));
        bus.registerDefaultCodec(StateBatch.class, new BatchMessageCodec<>(StateBatch.class));
        bus.registerDefaultCodec(SignalBatch.class, new BatchMessageCodec<>(SignalBatch.class));
    }

    @Override
    public void encodeToWire(Buffer buffer, B batch) {
        byte[] bytes = BatchCodec.encode(batch);
        buffer.appendInt(bytes.length).appendBytes(bytes);
    }

    @Override
    public B decodeFromWire(int position, Buffer buffer) {
        int length = buffer.getInt(position);
        byte[] bytes = buffer.getBytes(position + Integer.BYTES, position + Integer.BYTES + length);
        return type.cast(BatchCodec.decode(ByteBuffer.wrap(bytes)));
    }

    @Override
    public B transform(B batch) {
        return batch;
    }

    @Override
    public String name() {
        return type.getSimpleName();
    }

    @Override
    public byte systemCodecID() {
        return -1;
    }
}
