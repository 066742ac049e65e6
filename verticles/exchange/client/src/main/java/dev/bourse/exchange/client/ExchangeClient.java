package dev.bourse.exchange.client;

import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.wake.SharedAgent;
import dev.bourse.exchange.wake.SleepingAgent;
import dev.bourse.exchange.wake.Wakeups;
import io.aeron.Aeron;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * A client of the sequencer. Any thread can send commands. Answers are delivered by one thread at a time: the client's
 * own, or one of a node in this process.
 *
 * <p>Commands wait in a bounded queue. If it is full, {@link #send} returns false and the command is not sent.
 */
public final class ExchangeClient implements AutoCloseable {
    /** Maximum number of commands for {@link #sendTogether}. */
    public static final int MAX_TOGETHER = CommandWindow.MAX_GROUP;

    private static final int COMMAND = 1;
    private static final int GROUP = 2;
    private static final int MAX_COMMANDS_A_POLL = 256;
    private static final Duration MAX_PAUSE = Duration.ofNanos(500_000);
    private static final long SLEEP_NANOS = Duration.ofMillis(100).toNanos();

    private final SequencerSession session;
    private final ManyToOneRingBuffer queue;
    private final Wakeups wakeups;
    private final Loop loop = new Loop();
    private final Runnable leave;
    private final Runnable stop;
    /** Maximum number of commands in a group. A larger group might never fit into the window. */
    private final int maxTogether;

    private final AtomicLong pushedBack = new AtomicLong();
    private volatile boolean connected;

    /**
     * Starts a client.
     *
     * @param aeron a client of the media driver, which the caller closes
     * @param queueBytes size of the queue in bytes, a power of two. A command needs its length and eight bytes
     * @param listener must not block, because that can hold up a node
     */
    public static ExchangeClient start(Aeron aeron, ClientOptions options, int queueBytes, AnswerListener listener) {
        return new ExchangeClient(
                options.transport(aeron), options, queueBytes, listener, ClientRuntime.SYSTEM, Wakeups.of(aeron));
    }

    /** Starts a client that reaches the leader through the given transport. */
    public static ExchangeClient start(
            SequencerTransport transport,
            ClientOptions options,
            int queueBytes,
            AnswerListener listener,
            ClientRuntime runtime) {
        return new ExchangeClient(transport, options, queueBytes, listener, runtime, Wakeups.none());
    }

    private ExchangeClient(
            SequencerTransport transport,
            ClientOptions options,
            int queueBytes,
            AnswerListener listener,
            ClientRuntime runtime,
            Wakeups wakeups) {
        this.wakeups = wakeups;
        maxTogether = Math.clamp(options.window() / 4, 1, MAX_TOGETHER);
        session = new SequencerSession(transport, options, listener, runtime);
        queue = new ManyToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                queueBytes + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
        leave = wakeups.addClient(loop);
        stop = runtime.repeat(
                loop, MAX_PAUSE, error -> listener.onConnection(false, String.valueOf(error.getMessage())));
    }

    /**
     * Queues a command, an SBE message of the core with its header. The answer has the same correlation id.
     * Thread-safe.
     *
     * @return false if the queue is full and the command was not queued
     * @throws IllegalArgumentException if the command is longer than 512 bytes
     */
    public boolean send(DirectBuffer command, int offset, int length) {
        checkLength(length);
        return enqueue(COMMAND, command, offset, length);
    }

    /** As {@link #send}, but the command may wait until {@link #flush}, so that a burst needs only one wake-up. */
    public boolean buffer(DirectBuffer command, int offset, int length) {
        checkLength(length);
        return write(COMMAND, command, offset, length);
    }

    /** Sends the buffered commands. Thread-safe. */
    public void flush() {
        loop.wake();
    }

    /**
     * Queues commands that become one entry of the log. The core applies them in order, at the same time, and with no
     * other command in between. Each has its own answer. Thread-safe.
     *
     * @return false if the queue is full and no command was queued
     * @throws IllegalArgumentException if there are too many commands, or if one is longer than 512 bytes
     */
    public boolean sendTogether(List<byte[]> commands) {
        if (commands.size() > maxTogether) {
            throw new IllegalArgumentException(
                    "a batch must have at most " + maxTogether + " commands, but has " + commands.size());
        }
        ByteArrayOutputStream group = new ByteArrayOutputStream();
        for (byte[] command : commands) {
            checkLength(command.length);
            group.writeBytes(command);
        }
        return enqueue(GROUP, new UnsafeBuffer(group.toByteArray()), 0, group.size());
    }

    private static void checkLength(int length) {
        if (length > CommandWindow.MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a command must have at most " + CommandWindow.MAX_LENGTH + " bytes, but has " + length);
        }
    }

    private boolean enqueue(int type, DirectBuffer bytes, int offset, int length) {
        boolean taken = write(type, bytes, offset, length);
        if (taken) {
            flush();
        }
        return taken;
    }

    private boolean write(int type, DirectBuffer bytes, int offset, int length) {
        boolean taken = queue.write(type, bytes, offset, length);
        if (!taken) {
            pushedBack.incrementAndGet();
        }
        return taken;
    }

    /** Returns the bytes that wait in the queue. Thread-safe. */
    public int queuedBytes() {
        return queue.size();
    }

    /** Returns how often {@link #send} found the queue full. */
    public long pushedBack() {
        return pushedBack.get();
    }

    /** Returns whether the client is connected to a leader. */
    public boolean isConnected() {
        return connected;
    }

    /** Closes the client. The outcome of unanswered commands is reported as unknown. */
    @Override
    public void close() {
        leave.run();
        stop.run();
    }

    private final class Loop extends SharedAgent implements SleepingAgent, ControlledMessageHandler {

        private volatile Runnable ownThread = () -> {};
        private volatile boolean awaitsAnswers;

        @Override
        public void wakeWith(Runnable action) {
            ownThread = action;
        }

        @Override
        public void wake() {
            if (connected && wakeups.runsClients()) {
                wakeups.wakeCarrier();
            } else {
                ownThread.run();
            }
        }

        /** Connecting is left to the client's own thread, because it can take a while. */
        @Override
        public int help() {
            return connected ? super.help() : 0;
        }

        /** A remote client polls while it awaits answers, so that it follows a failover at once. */
        @Override
        public long sleepNanos() {
            return connected && wakeups.isOpen() && (wakeups.runsClients() || !awaitsAnswers) ? SLEEP_NANOS : 0;
        }

        /** Commands stay in the queue until the window has room. */
        @Override
        public Action onMessage(int type, MutableDirectBuffer buffer, int index, int length) {
            boolean taken = type == GROUP
                    ? session.sendTogether(buffer, index, length)
                    : session.send(buffer, index, length) != SequencerSession.BACK_PRESSURE;
            return taken ? Action.CONTINUE : Action.ABORT;
        }

        @Override
        protected int round() {
            int work = queue.controlledRead(this, MAX_COMMANDS_A_POLL) + session.poll();
            connected = session.isConnected();
            awaitsAnswers = session.unanswered() > 0;
            return work;
        }

        @Override
        protected void end() {
            session.close();
            connected = false;
        }

        @Override
        public String roleName() {
            return "bourse-exchange-client";
        }
    }
}
