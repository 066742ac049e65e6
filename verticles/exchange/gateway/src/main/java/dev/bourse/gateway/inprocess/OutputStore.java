package dev.bourse.gateway.inprocess;

import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.wake.Wakeups;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The newest outputs of a core in this process. The core's thread appends them and pushes them to followers. Readers
 * poll for them on their own threads. Only {@link #read} and {@link #close} are for other threads than the core's.
 */
public final class OutputStore implements AutoCloseable {

    private static final int MAX_IN_POLL = 256;
    /** The longest time that the core waits for a stalled reader. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final int stored;
    private final List<byte[]> outputs = new ArrayList<>();
    private final Map<OutputQueue, Progress> followers = new LinkedHashMap<>();
    private final List<Progress> readers = new CopyOnWriteArrayList<>();
    private final List<NumberedOutputConsumer> observers = new ArrayList<>();
    private final UnsafeBuffer message = new UnsafeBuffer();
    private final Wakeups wakeups = Wakeups.none();
    private @Nullable ByteArrayOutputStream answer;
    private long deleted;
    private long announced;
    private boolean closed;

    /** The position up to which a reader has applied the outputs. */
    private static final class Progress {
        long applied;
        boolean stalled;
    }

    /** @param stored outputs to store. When there are twice as many, the older half is deleted */
    public OutputStore(int stored) {
        this.stored = stored;
        wakeups.open("outputs " + UUID.randomUUID());
    }

    /** The number of the last output. */
    public synchronized long last() {
        return deleted + outputs.size();
    }

    /** Takes the next output of the core. Waits while the queue of a follower is full. */
    public void append(DirectBuffer buffer, int offset, int length) {
        byte[] output = new byte[length];
        buffer.getBytes(offset, output);
        // Outputs of timers that were due before a command are not part of its answer.
        if (answer != null && Messages.correlationOfOutput(buffer, offset) != 0) {
            answer.writeBytes(output);
        }
        long number = store(output);
        observers.forEach(observer -> deliver(number, output, observer));
    }

    private synchronized long store(byte[] output) {
        outputs.add(output);
        if (outputs.size() > 2 * stored) {
            outputs.subList(0, stored).clear();
            deleted += stored;
        }
        return last();
    }

    /** Runs the action that applies the command with this number, and returns its outputs as the answer. */
    public CommittedAnswer answer(long command, Runnable apply) {
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        long before = last();
        answer = messages;
        apply.run();
        answer = null;
        wakeups.wakeReaders();
        return new CommittedAnswer(command, before + 1, (int) (last() - before), messages.toByteArray(), true);
    }

    /** As {@link Outputs#follow}. The model starts from the core's state if the first outputs are gone. */
    public void follow(Outputs.Owner owner, OutputQueue follower, CoreView core) {
        ReadModel model = owner.newModel();
        if (deleted > 0) {
            model.seed(core.exchangeState());
        }
        follower.execute(() -> owner.adopt(model));
        observe(deleted > 0 ? last() + 1 : 1, follower);
        Progress progress = new Progress();
        followers.put(follower, progress);
        readers.add(progress);
    }

    /** Passes the outputs from a number on to an observer, which runs on the core's thread. */
    public void observe(long from, NumberedOutputConsumer observer) {
        long number = from;
        for (byte[] output : copy(from, Integer.MAX_VALUE)) {
            deliver(number++, output, observer);
        }
        observers.add(observer);
    }

    /** Subscribes to the outputs from a number on. */
    public FollowedOutputs read(long from) {
        return new StoredOutputs(from);
    }

    /** Blocks until all followers and readers have applied all outputs but the newest {@code lag}. */
    public void awaitReaders(int lag) {
        long last = last();
        if (last > announced) {
            announced = last;
            wakeups.wakeReaders();
        }
        followers.forEach((queue, progress) -> {
            if (lacks(progress, last - lag / 2)) {
                queue.execute(() -> reach(progress, last));
            }
        });
        try {
            for (Progress reader : readers) {
                await(reader, last - lag);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean lacks(Progress reader, long output) {
        return reader.applied < output;
    }

    private synchronized void await(Progress reader, long output) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (lacks(reader, output) && !reader.stalled && !closed) {
            long left = deadline - System.nanoTime();
            reader.stalled = left <= 0;
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    private synchronized void reach(Progress reader, long output) {
        reader.applied = output;
        reader.stalled = false;
        notifyAll();
    }

    @Override
    public synchronized void close() {
        closed = true;
        wakeups.close();
        notifyAll();
    }

    private synchronized List<byte[]> copy(long from, int max) {
        if (from <= deleted) {
            throw new OutputsPurgedException("output " + from + " is no longer stored");
        }
        int first = (int) Math.min(outputs.size(), from - deleted - 1);
        return List.copyOf(outputs.subList(first, first + Math.min(outputs.size() - first, max)));
    }

    private void deliver(long number, byte[] output, NumberedOutputConsumer consumer) {
        message.wrap(output);
        consumer.onOutput(number, message, 0, output.length);
    }

    private final class StoredOutputs implements FollowedOutputs {
        private final Progress progress = new Progress();
        private final Runnable endWakeups = wakeups.addReader();
        private final UnsafeBuffer buffer = new UnsafeBuffer();
        private long next;
        private long time;
        private boolean hasAll;

        StoredOutputs(long from) {
            next = from;
            readers.add(progress);
        }

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            // A reader has finished the earlier outputs only when it polls again.
            reach(progress, next - 1);
            List<byte[]> found = copy(next, MAX_IN_POLL);
            hasAll = next + found.size() > last() || found.size() < MAX_IN_POLL;
            for (byte[] output : found) {
                buffer.wrap(output);
                time = Messages.timeOfOutput(buffer, 0);
                consumer.onOutput(next++, buffer, 0, output.length);
            }
            return found.size();
        }

        @Override
        public boolean hasAll() {
            return hasAll;
        }

        @Override
        public long time() {
            return time;
        }

        @Override
        public String state() {
            return "reading in this process";
        }

        @Override
        public void close() {
            endWakeups.run();
            readers.remove(progress);
            reach(progress, Long.MAX_VALUE);
        }
    }
}
