package dev.bourse.exchange.client;

import dev.bourse.exchange.envelope.MessageHeaderDecoder;
import dev.bourse.exchange.envelope.Refusal;
import dev.bourse.exchange.envelope.RefusedDecoder;
import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client of the sequencer for one thread. The thread calls {@link #send}, and {@link #poll} in a loop.
 * {@link ExchangeClient} is for any number of threads.
 *
 * <p>The next poll sends all commands that are due in one message. After a failover or a lost connection, the client
 * sends all unanswered commands again. The sequencer detects duplicates by client id and sequence. No method blocks.
 */
public final class SequencerSession implements AutoCloseable, EgressListener {
    /** Result of {@link #send} if too many commands are unanswered. Poll and try again, or reject the request. */
    public static final long BACK_PRESSURE = -1;

    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int BATCHES_A_POLL = 8;
    /** Longer than an election. If the sequencer closes a session, the client may not be notified. */
    private static final long ANSWER_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private final Aeron aeron;
    private final ClientOptions options;
    private final AnswerListener listener;
    // Over shared memory, clients of the same stream would receive each other's answers and slow each other down.
    private final int egressStream = ThreadLocalRandom.current().nextInt(10_000, Integer.MAX_VALUE);
    private final ExchangeAnswer answer = new ExchangeAnswer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final long answerTimeoutNanos;
    private CommandWindow window;
    private AeronCluster.@Nullable AsyncConnect connecting;
    private @Nullable AeronCluster cluster;
    private boolean connected;
    private boolean lost;
    private boolean closed;
    private long retryAt = System.nanoTime();
    private long keepAliveAt;
    private long lastReceivedAt;
    private long clock = System.nanoTime(); // Time of the last poll, or of the first command after it.
    private long resends;
    private long connections;
    private String state = "not connected yet";

    /** Creates a client that is not connected yet. The caller closes {@code aeron}. */
    public SequencerSession(Aeron aeron, ClientOptions options, AnswerListener listener) {
        this.aeron = aeron;
        this.options = options;
        this.listener = listener;
        window = newWindow(options);
        answerTimeoutNanos = options.answerTimeout().toNanos();
    }

    /**
     * Queues a command, an SBE message of the core with its header. The answer has the same correlation id.
     *
     * @return a positive number, or {@link #BACK_PRESSURE} if too many commands are unanswered
     * @throws IllegalArgumentException if the bytes are not one message of at most 256 bytes
     */
    public long send(DirectBuffer command, int offset, int length) {
        return window.isFull() ? BACK_PRESSURE : window.add(command, offset, length, deadline());
    }

    /** Queues commands for one entry of the log. Returns false if too many commands are unanswered. */
    boolean sendTogether(DirectBuffer commands, int offset, int length) {
        return window.addGroup(commands, offset, length, deadline());
    }

    private long deadline() {
        clock = window.open() == 0 ? System.nanoTime() : clock;
        return clock + answerTimeoutNanos;
    }

    /** Sends due commands, receives answers, and connects again if necessary. Returns the amount of work done. */
    public int poll() {
        long now = System.nanoTime();
        clock = now;
        int work = expire(now);
        AeronCluster current = cluster;
        if (current == null) {
            return work + connect(now);
        }
        try {
            work += flush(current);
            work += current.pollEgress() + current.pollStateChanges();
            if (now - keepAliveAt > 0) {
                keepAliveAt = now + KEEP_ALIVE_NANOS;
                current.sendKeepAlive();
            }
            if (window.open() == 0) {
                lastReceivedAt = now;
            } else if (now - lastReceivedAt > ANSWER_SILENCE_NANOS) {
                lost = true;
                state = "no answer for " + TimeUnit.NANOSECONDS.toMillis(ANSWER_SILENCE_NANOS) + " ms";
            }
            if (current.isClosed() || lost) {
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
        AeronCluster current = cluster;
        return current == null ? -1 : current.leaderMemberId();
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
            CloseHelper.quietCloseAll(connecting, cluster);
            expireAll("the client was closed");
        }
    }

    @Override
    public void onMessage(
            long clusterSessionId, long timestamp, DirectBuffer buffer, int offset, int length, Header aeronHeader) {
        lastReceivedAt = System.nanoTime();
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

    @Override
    public void onNewLeader(long clusterSessionId, long leadershipTermId, int leaderMemberId, String endpoints) {
        sendAgain("node " + leaderMemberId + " is the leader");
    }

    @Override
    public void onSessionEvent(
            long correlationId, long clusterSessionId, long termId, int leaderId, EventCode code, String detail) {
        if (code == EventCode.CLOSED || code == EventCode.ERROR) {
            lost = true;
            state = "session closed by the exchange: " + detail;
        }
    }

    private int flush(AeronCluster current) {
        int sent = 0;
        for (int i = 0; i < BATCHES_A_POLL; i++) {
            int length = window.makeBatch();
            if (length == 0 || current.offer(window.batch(), 0, length) <= 0) {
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
                    "no answer within " + options.answerTimeout().toMillis() + " ms (" + state + ")");
            count++;
        }
        return count;
    }

    private void expireAll(String why) {
        long end = System.nanoTime() + answerTimeoutNanos + 1;
        for (long sequence = window.expire(end); sequence != 0; sequence = window.expire(end)) {
            listener.onUnknown(window.correlationOf(sequence), why);
        }
    }

    private int connect(long now) {
        if (closed || now - retryAt < 0) {
            return 0;
        }
        try {
            if (connecting == null) {
                connecting = AeronCluster.asyncConnect(options.context(aeron, this, egressStream));
                return 1;
            }
            AeronCluster session = connecting.poll();
            if (session == null) {
                return 0;
            }
            connecting = null;
            cluster = session;
            lost = false;
            connections++;
            sendAgain("connected to node " + session.leaderMemberId());
            return 1;
        } catch (AeronException unreachable) {
            CloseHelper.quietClose(connecting);
            connecting = null;
            state = String.valueOf(unreachable.getMessage());
            retryAt = now + options.retry().toNanos();
            return 0;
        }
    }

    private void sendAgain(String why) {
        lastReceivedAt = System.nanoTime();
        state = why;
        connected = true;
        resends += window.open() > 0 ? 1 : 0;
        window.sendAgain();
        listener.onConnection(true, why);
    }

    private void disconnect(String why) {
        CloseHelper.quietClose(cluster);
        cluster = null;
        connected = false;
        lost = false;
        state = why;
        retryAt = System.nanoTime() + options.retry().toNanos();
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
            expireAll("the sequencer has no session of this client");
            window = newWindow(options);
        }
    }

    private static CommandWindow newWindow(ClientOptions options) {
        long clientId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return new CommandWindow(clientId, options.window(), options.batchBytes());
    }
}
