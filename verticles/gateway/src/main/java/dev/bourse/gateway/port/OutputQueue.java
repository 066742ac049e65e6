package dev.bourse.gateway.port;

import dev.bourse.exchange.output.NumberedOutputConsumer;
import io.vertx.core.Context;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Transfers outputs from the reader's thread to a context. The queue is bounded: if the context is too slow, the reader
 * waits. The context takes a limited number of outputs at a time, so that requests are not delayed. It takes none while
 * the queue is on hold.
 */
public final class OutputQueue implements NumberedOutputConsumer {
    private static final int MAX_BATCH = 512;

    private final ArrayBlockingQueue<Output> queue;
    private final Context context;
    private final Outputs.Consumer target;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[0]);
    private volatile boolean closed;
    /** Used only on the context. */
    private boolean held;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Output(
            long number, byte[] message, @Nullable Runnable action) {}

    /**
     * @param capacity maximum number of outputs that wait
     * @param target called on the context
     */
    public OutputQueue(int capacity, Context context, Outputs.Consumer target) {
        queue = new ArrayBlockingQueue<>(capacity);
        this.context = context;
        this.target = target;
    }

    @Override
    public void onOutput(long number, DirectBuffer source, int offset, int length) {
        byte[] message = new byte[length];
        source.getBytes(offset, message);
        put(new Output(number, message, null));
    }

    /** Runs an action on the context, in order with the outputs. */
    public void execute(Runnable action) {
        put(new Output(0, new byte[0], action));
    }

    /** No more outputs follow. */
    public void end(RuntimeException reason) {
        execute(() -> target.onEnd(reason));
    }

    /** Delivers nothing until {@link #release}. Called on the context. */
    public void hold() {
        held = true;
    }

    /** Resumes the delivery. Called on the context. */
    public void release() {
        held = false;
        schedule();
    }

    private void put(Output output) {
        try {
            if (!closed) {
                queue.put(output);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return;
        }
        schedule();
    }

    /** The number of outputs that wait. */
    public int size() {
        return queue.size();
    }

    /** Drops all outputs, so that the reader does not block. */
    public void close() {
        closed = true;
        queue.clear();
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            context.runOnContext(called -> drain());
        }
    }

    private void drain() {
        for (int taken = 0; taken < MAX_BATCH && !held; taken++) {
            Output output = queue.poll();
            if (output == null) {
                break;
            }
            Runnable action = output.action();
            if (action != null) {
                action.run();
            } else {
                buffer.wrap(output.message());
                target.onOutput(output.number(), buffer, 0, output.message().length);
            }
        }
        scheduled.set(false);
        if (!held && !queue.isEmpty()) {
            schedule();
        }
    }
}
