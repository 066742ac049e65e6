package dev.bourse.gateway.port;

import dev.bourse.exchange.output.NumberedOutputConsumer;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Transfers outputs from the reader's thread to a context. The queue is bounded: if the context is too slow, the reader
 * waits. The context takes a limited number of outputs at a time, so that requests are not delayed. It takes none while
 * the queue is on hold.
 */
public final class OutputQueue implements NumberedOutputConsumer {
    private static final int MAX_BATCH = 512;

    /** Each entry has the output's number and length, and then its bytes. An action has the length 0. */
    private static final int PREFIX = Long.BYTES + Integer.BYTES;

    private final int capacity;
    private final Context context;
    private final Outputs.Consumer target;
    private final Handler<Void> drain = _ -> drain();
    private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    // The reader fills one buffer while the context empties the other. The lock guards these four fields.
    private ExpandableArrayBuffer filling = new ExpandableArrayBuffer();
    private int filled;
    private int size;
    private boolean scheduled;

    // Used only on the context.
    private ExpandableArrayBuffer draining = new ExpandableArrayBuffer();
    private int position;
    private int limit;
    private boolean held;

    /**
     * @param capacity maximum number of outputs that wait
     * @param target called on the context
     */
    public OutputQueue(int capacity, Context context, Outputs.Consumer target) {
        this.capacity = capacity;
        this.context = context;
        this.target = target;
    }

    @Override
    public void onOutput(long number, DirectBuffer source, int offset, int length) {
        add(number, source, offset, length);
        flush();
    }

    /** Queues an output, which may wait until {@link #flush}. */
    public synchronized void add(long number, DirectBuffer source, int offset, int length) {
        try {
            while (size >= capacity && !closed) {
                flush();
                wait();
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return;
        }
        if (!closed) {
            filling.putLong(filled, number);
            filling.putInt(filled + Long.BYTES, length);
            filling.putBytes(filled + PREFIX, source, offset, length);
            filled += PREFIX + length;
            size++;
        }
    }

    /** Makes the context take the queued outputs. */
    public void flush() {
        if (claimSchedule()) {
            context.runOnContext(drain);
        }
    }

    /** Runs an action on the context, in order with the outputs. Called by the reader's thread. */
    public void execute(Runnable action) {
        actions.add(action);
        onOutput(0, new UnsafeBuffer(new byte[0]), 0, 0);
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
        flush();
    }

    /** The number of outputs that wait. */
    public synchronized int size() {
        return closed ? 0 : size;
    }

    /** Drops all outputs, so that the reader does not block. */
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    private synchronized boolean claimSchedule() {
        boolean due = !scheduled && size > 0 && !closed;
        scheduled |= due;
        return due;
    }

    private void drain() {
        int taken = 0;
        try {
            while (taken < MAX_BATCH && !held && !closed && (position < limit || swap())) {
                taken++;
                deliverNext();
            }
        } finally {
            onDrained(taken);
            if (!held) {
                flush();
            }
        }
    }

    private void deliverNext() {
        int entry = position;
        int length = draining.getInt(entry + Long.BYTES);
        position += PREFIX + length;
        if (length == 0) {
            actions.remove().run();
        } else {
            target.onOutput(draining.getLong(entry), draining, entry + PREFIX, length);
        }
    }

    /** Returns false if no output waits. */
    private synchronized boolean swap() {
        ExpandableArrayBuffer emptied = draining;
        draining = filling;
        filling = emptied;
        position = 0;
        limit = filled;
        filled = 0;
        return limit > 0;
    }

    private synchronized void onDrained(int taken) {
        if (size >= capacity && taken > 0) {
            notifyAll();
        }
        size -= taken;
        scheduled = false;
    }
}
