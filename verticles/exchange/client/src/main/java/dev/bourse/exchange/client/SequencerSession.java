package dev.bourse.exchange.client;

import dev.bourse.exchange.envelope.MessageHeaderDecoder;
import dev.bourse.exchange.envelope.Refusal;
import dev.bourse.exchange.envelope.RefusedDecoder;
import dev.bourse.exchange.output.ClientRuntime;
import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * A client of the sequencer for one thread. The thread calls {@link #send}, and {@link #poll} in a loop.
 * {@link ExchangeClient} is for any number of threads.
 *
 * <p>The next poll sends all commands that are due in one message. After a failover or a lost connection, the client
 * sends all unanswered commands again. The sequencer detects duplicates by client id and sequence. No method blocks.
 */
public final class SequencerSession implements AutoCloseable {
    /** Result of {@link #send} if too many commands are unanswered. Poll and try again, or reject the request. */
    public static final long BACK_PRESSURE = -1;

    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int BATCHES_A_POLL = 8;
    /** Longer than an election. If the sequencer closes a session, the client may not be notified. */
    private static final long ANSWER_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private final SequencerTransport transport;
    private final ClientRuntime runtime;
    private final SequencerTransport.Listener received = new Received();
    private final ClientOptions options;
    private final AnswerListener listener;
    private final ExchangeAnswer answer = new ExchangeAnswer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final long answerTimeoutNanos;
    private CommandWindow window;
    /** Whether the transport has a session. */
    private boolean open;

    private boolean connected;
    private boolean lost;
    private boolean closed;
    private long retryAt;
    private long keepAliveAt;
    private long lastReceivedAt;
    private long clock; // Time of the last poll, or of the first command after it.
    private long resends;
    private long connections;
    private String state = "not connected yet";

    /** Creates a client that is not connected yet. The caller closes {@code aeron}. */
    public SequencerSession(Aeron aeron, ClientOptions options, AnswerListener listener) {
        this(options.transport(aeron), options, listener, ClientRuntime.SYSTEM);
    }

    /** Creates a client that reaches the leader through the given transport. */
    public SequencerSession(
            SequencerTransport transport, ClientOptions options, AnswerListener listener, ClientRuntime runtime) {
        this.transport = transport;
        this.runtime = runtime;
        clock = runtime.nanoTime();
        retryAt = clock;
        this.options = options;
        this.listener = listener;
        window = newWindow();
        answerTimeoutNanos = options.answerTimeout().toNanos();
    }

    /**
     * Queues a command, an SBE message of the core with its header. The answer has the same correlation id.
     *
     * @return a positive number, or {@link #BACK_PRESSURE} if too many commands are unanswered
     * @throws IllegalArgumentException if the bytes are not one message of at most 512 bytes
     */
    public long send(DirectBuffer command, int offset, int length) {
        return window.isFull() ? BACK_PRESSURE : window.add(command, offset, length, deadline());
    }

    /** Queues commands for one entry of the log. Returns false if too many commands are unanswered. */
    boolean sendTogether(DirectBuffer commands, int offset, int length) {
        return window.addGroup(commands, offset, length, deadline());
    }

    private long deadline() {
        clock = window.open() == 0 ? runtime.nanoTime() : clock;
        return clock + answerTimeoutNanos;
    }

    /** Sends due commands, receives answers, and connects again if necessary. Returns the amount of work done. */
    public int poll() {
        long now = runtime.nanoTime();
        clock = now;
        followTimeline();
        int work = expire(now);
        if (!open) {
            return work + connect(now);
        }
        try {
            work += flush();
            work += transport.poll();
            if (now - keepAliveAt > 0) {
                keepAliveAt = now + KEEP_ALIVE_NANOS;
                transport.keepAlive();
            }
            if (window.open() == 0) {
                lastReceivedAt = now;
            } else if (now - lastReceivedAt > ANSWER_SILENCE_NANOS) {
                lost = true;
                state = "no response for " + TimeUnit.NANOSECONDS.toMillis(ANSWER_SILENCE_NANOS) + " ms";
            }
            if (transport.isClosed() || lost) {
                disconnect(lost ? state : "connection lost");
            }
        } catch (AeronException broken) {
            disconnect(String.valueOf(broken.getMessage()));
        }
        return work;
    }

    /** Returns whether {@link #send} would accept a command. */
    public boolean hasRoom() {
        return !window.isFull();
    }

    /** Returns how many commands are neither answered nor expired. */
    public int unanswered() {
        return window.open();
    }

    /** Returns whether the client is connected to a leader. */
    public boolean isConnected() {
        return connected;
    }

    /** Returns the number of the leader that this client knows, or -1. */
    public int leader() {
        return transport.leader();
    }

    /** Returns how often unanswered commands were sent again. */
    public long resends() {
        return resends;
    }

    /** Returns how often a session was opened. */
    public long connections() {
        return connections;
    }

    /** Returns when the last answers arrived, by {@link System#nanoTime}. */
    public long receivedAtNanos() {
        return lastReceivedAt;
    }

    /** Returns the connected node or the reason for a lost connection, as a text for people. */
    public String state() {
        return state;
    }

    /** Closes the session. The outcome of unanswered commands is reported as unknown. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            open = false;
            transport.disconnect();
            expireAll("the client was closed");
        }
    }

    private void onAnswers(DirectBuffer buffer, int offset, int length) {
        lastReceivedAt = runtime.nanoTime();
        int at = offset;
        int end = offset + length;
        while (at < end) {
            int size = answer.wrap(buffer, at, end);
            if (size < 0) {
                onRefused(buffer, at);
                return;
            }
            long sequence = answer.sequence();
            if (answer.clientId() == window.clientId()) {
                long correlationId = window.first() <= sequence ? window.correlationOf(sequence) : 0;
                if (window.answered(sequence)) {
                    listener.onAnswer(correlationId, answer);
                }
            }
            at += size;
        }
    }

    /** A restore may have discarded commands of this client, so it continues as a new client. */
    private void followTimeline() {
        long timeline = listener.timeline();
        if (timeline != window.timeline() && window.timeline() != 0) {
            expireAll("the exchange was restored");
            window = newWindow();
        }
        window.setTimeline(timeline);
    }

    private int flush() {
        int sent = 0;
        for (int i = 0; i < BATCHES_A_POLL; i++) {
            int length = window.makeBatch();
            if (length == 0 || !transport.offer(window.batch(), length)) {
                break;
            }
            sent += window.sent();
        }
        return sent;
    }

    private int expire(long now) {
        int count = 0;
        for (long sequence = window.expire(now); sequence != 0; sequence = window.expire(now)) {
            listener.onUnknown(
                    window.correlationOf(sequence),
                    "no response within " + options.answerTimeout().toMillis() + " ms (" + state + ")");
            count++;
        }
        return count;
    }

    private void expireAll(String why) {
        long end = runtime.nanoTime() + answerTimeoutNanos + 1;
        for (long sequence = window.expire(end); sequence != 0; sequence = window.expire(end)) {
            listener.onUnknown(window.correlationOf(sequence), why);
        }
    }

    private int connect(long now) {
        if (closed || now - retryAt < 0) {
            return 0;
        }
        try {
            if (!transport.connect(received)) {
                return 0;
            }
            open = true;
            lost = false;
            connections++;
            sendAgain("connected to node " + transport.leader());
            return 1;
        } catch (AeronException unreachable) {
            transport.disconnect();
            state = String.valueOf(unreachable.getMessage());
            retryAt = now + options.retry().toNanos();
            return 0;
        }
    }

    private void sendAgain(String why) {
        lastReceivedAt = runtime.nanoTime();
        state = why;
        connected = true;
        resends += window.open() > 0 ? 1 : 0;
        window.sendAgain();
        listener.onConnection(true, why);
    }

    private void disconnect(String why) {
        transport.disconnect();
        open = false;
        connected = false;
        lost = false;
        state = why;
        retryAt = runtime.nanoTime() + options.retry().toNanos();
        listener.onConnection(false, why);
    }

    private void onRefused(DirectBuffer buffer, int offset) {
        header.wrap(buffer, offset);
        if (header.schemaId() != RefusedDecoder.SCHEMA_ID || header.templateId() != RefusedDecoder.TEMPLATE_ID) {
            return;
        }
        Refusal refusal = refused.wrapAndApplyHeader(buffer, offset, header).refusal();
        lost = true;
        state = "the sequencer rejected a batch: " + refusal + ", expected sequence " + refused.expectedSequence();
        if (refusal == Refusal.UNKNOWN_CLIENT) {
            expireAll("the sequencer has no session for this client");
            window = newWindow();
        }
    }

    private CommandWindow newWindow() {
        long clientId = runtime.random().nextLong(1, Long.MAX_VALUE);
        CommandWindow fresh = new CommandWindow(clientId, options.window(), options.batchBytes());
        fresh.setTimeline(listener.timeline());
        return fresh;
    }

    private final class Received implements SequencerTransport.Listener {
        @Override
        public void onAnswers(DirectBuffer buffer, int offset, int length) {
            SequencerSession.this.onAnswers(buffer, offset, length);
        }

        @Override
        public void onNewLeader(int node) {
            sendAgain("node " + node + " is the leader");
        }

        @Override
        public void onClosed(String why) {
            lost = true;
            state = "session closed by the exchange: " + why;
        }
    }
}
