package dev.bourse.bench.sequencer;

import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.SequencerSession;
import io.aeron.Aeron;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Sends commands with the client of the exchange as an open loop: each command is due at a fixed time, and its latency
 * counts from then. If the exchange is slow, this shows in the latency of all commands that were due meanwhile. Used by
 * one thread.
 */
final class LoadClient implements AnswerListener, AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Aeron aeron;
    /** Each session has its own commands and accounts, as several gateways would. */
    private final SequencerSession[] sessions;

    private final MeasuredOrders flow;
    private final IdleStrategy idle = new BackoffIdleStrategy(0, 0, 1_000, 50_000);
    /** Idle strategy at full speed. Longer pauses leave more processor time to the node. */
    private final IdleStrategy idleWhenFull = new BackoffIdleStrategy(0, 0, 200_000, 200_000);

    private final long[] dueAt;
    private final Histogram latencies = new Histogram(TimeUnit.MINUTES.toNanos(5), 3);
    private SequencerSession polled;
    private long correlationId;
    /** Length of the next command if it is already encoded, else 0. */
    private int waiting;

    private long sent;
    private long answered;
    private long unknown;
    private long firstCounted = Long.MAX_VALUE;
    /** Latency of the last answers. They are not in {@link #latencies} yet. */
    private long latency;

    private long latencyCount;

    /** Result of a run. */
    record Result(
            long sent, long answered, long unknown, double seconds, double processorSeconds, Histogram latencies) {}

    /**
     * Creates the clients.
     *
     * @param clients number of clients, a power of two
     */
    LoadClient(String driverDirectory, ClientOptions options, MeasuredOrders flow, int clients) {
        aeron = Aeron.connect(AeronContexts.client(driverDirectory, Aeron.Configuration.DEFAULT_ERROR_HANDLER));
        sessions = new SequencerSession[clients];
        Arrays.setAll(sessions, client -> new SequencerSession(aeron, options, this));
        polled = sessions[0];
        // The size is above the number of commands in flight, and small enough for the cache of the processor.
        dueAt = new long[2 * clients * options.window()];
        this.flow = flow;
    }

    @Override
    public void onAnswer(long correlation, ExchangeAnswer answer) {
        answered++;
        if (correlation >= firstCounted) {
            long measured = Math.max(1, polled.receivedAtNanos() - dueAt[(int) correlation & (dueAt.length - 1)]);
            if (measured != latency) {
                recordLatency();
                latency = measured;
            }
            latencyCount++;
        }
    }

    /**
     * Records the latency of the last answers, once for each answer. Commands that were due and answered together have
     * the same latency.
     */
    private void recordLatency() {
        if (latencyCount > 0) {
            latencies.recordValueWithCount(latency, latencyCount);
            latencyCount = 0;
        }
    }

    @Override
    public void onUnknown(long correlation, String reason) {
        unknown++;
    }

    /** Sets up the market. */
    void setUp() {
        for (waiting = flow.nextOfSetUp(++correlationId); waiting > 0; waiting = flow.nextOfSetUp(++correlationId)) {
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            while (!offer(sessions[0], 0)) {
                idle.idle(poll());
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("the exchange accepts no command: " + sessions[0].state());
                }
            }
            poll();
        }
        awaitAnswers();
    }

    /** Sends a number of commands at full speed, and waits for all answers. */
    void send(long commands) {
        for (long i = 0; i < commands; i++) {
            while (!sendNext(System.nanoTime())) {
                idle.idle(poll());
            }
        }
        awaitAnswers();
    }

    /** Sends at a rate for some seconds. */
    Result atRate(long rate, int seconds) {
        begin();
        long answeredBefore = answered;
        long processor = ProcessorTime.nanos();
        long total = rate * seconds;
        long start = System.nanoTime();
        while (sent < total) {
            long due = (long) ((System.nanoTime() - start) * (rate / 1e9));
            int work = 0;
            while (sent < Math.min(due, total) && work < 128 && sendNext(start + (long) (sent * (1e9 / rate)))) {
                work++;
            }
            idle.idle(work + poll());
        }
        awaitAnswers();
        double took = (System.nanoTime() - start) / 1e9;
        return new Result(
                sent, answered - answeredBefore, unknown, took, (ProcessorTime.nanos() - processor) / 1e9, recorded());
    }

    /** Sends with a full window for some seconds. */
    Result saturated(int seconds) {
        begin();
        long answeredBefore = answered;
        long processor = ProcessorTime.nanos();
        long start = System.nanoTime();
        long end = start + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() - end < 0) {
            int work = 0;
            long now = System.nanoTime();
            while (work < 512 && sendNext(now)) {
                work++;
            }
            idleWhenFull.idle(work + poll());
        }
        double took = (System.nanoTime() - start) / 1e9;
        long within = answered - answeredBefore;
        awaitAnswers();
        return new Result(sent, within, unknown, took, (ProcessorTime.nanos() - processor) / 1e9, recorded());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(sessions);
        aeron.close();
    }

    private void begin() {
        latencies.reset();
        latencyCount = 0;
        sent = 0;
        firstCounted = correlationId + (waiting == 0 ? 1 : 0);
    }

    /** Sends the next command if the client of its account has room. */
    private boolean sendNext(long due) {
        if (waiting == 0) {
            waiting = flow.next(++correlationId);
        }
        return offer(sessions[flow.account() & (sessions.length - 1)], due);
    }

    private boolean offer(SequencerSession session, long due) {
        if (!session.hasRoom()) {
            // Expired commands stay in the window, so there would never be room again.
            if (session.unanswered() == 0) {
                throw new IllegalStateException("a whole window of commands has expired: " + session.state());
            }
            return false;
        }
        dueAt[(int) correlationId & (dueAt.length - 1)] = due;
        session.send(flow.buffer(), 0, waiting);
        waiting = 0;
        sent++;
        return true;
    }

    private int poll() {
        int work = 0;
        for (SequencerSession session : sessions) {
            polled = session;
            work += session.poll();
        }
        return work;
    }

    private int unanswered() {
        int unanswered = 0;
        for (SequencerSession session : sessions) {
            unanswered += session.unanswered();
        }
        return unanswered;
    }

    private Histogram recorded() {
        recordLatency();
        return latencies.copy();
    }

    private void awaitAnswers() {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (unanswered() > 0) {
            idle.idle(poll());
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(unanswered() + " commands are not answered: " + polled.state());
            }
        }
    }
}
