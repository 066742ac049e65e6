package dev.bourse.bench.gateway;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * Sends requests as an open loop: each request is due at a fixed time, and its latency counts from then. If the server
 * is slow, this shows in the latency of all requests that were due meanwhile. Used by one thread.
 */
final class OpenLoop implements Connection.AnswerListener, AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long PARK_NANOS = 20_000;

    private final List<? extends Connection> connections;
    private final Selector selector;
    private final IdleStrategy idle;
    private final boolean paced;
    private final Histogram latencies = new Histogram(TimeUnit.MINUTES.toNanos(5), 3);
    private int next;
    private long accepted;

    /**
     * Result of a run.
     *
     * @param sent number of requests
     * @param accepted answers with status 2xx
     */
    record Result(long sent, long accepted, double seconds, Histogram latencies) {}

    OpenLoop(List<? extends Connection> connections) throws IOException {
        this(connections, 0);
    }

    /** @param pauseNanos the pause after each round, or 0 to pause only without work */
    OpenLoop(List<? extends Connection> connections, long pauseNanos) throws IOException {
        paced = pauseNanos > 0;
        idle = new SleepingIdleStrategy(paced ? pauseNanos : PARK_NANOS);
        this.connections = connections;
        selector = Selector.open();
        for (Connection connection : connections) {
            connection.register(selector);
        }
    }

    /** Sends at a rate for some seconds, and waits for the answers. */
    Result atRate(double rate, double seconds) throws IOException {
        return send(rate, seconds, Long.MAX_VALUE);
    }

    /** Sends at a rate, but drops the requests that are still unsent when the time is up. */
    Result offer(double rate, double seconds) throws IOException {
        return send(rate, seconds, (long) (seconds * 1e9));
    }

    private Result send(double rate, double seconds, long maxNanos) throws IOException {
        begin();
        long total = (long) (rate * seconds);
        long start = System.nanoTime();
        long sent = 0;
        while (sent < total && System.nanoTime() - start < maxNanos) {
            long due = Math.min(total, (long) ((System.nanoTime() - start) * (rate / 1e9)) + 1);
            boolean worked = false;
            while (sent < due && sendOne(start + (long) (sent * (1e9 / rate)))) {
                sent++;
                worked = true;
            }
            poll(worked);
        }
        awaitAnswers();
        return result(sent, start);
    }

    /** Sends on every free connection for some seconds. */
    Result full(double seconds) throws IOException {
        begin();
        long start = System.nanoTime();
        long end = start + (long) (seconds * 1e9);
        long sent = 0;
        while (System.nanoTime() - end < 0) {
            boolean worked = false;
            while (sendOne(System.nanoTime())) {
                sent++;
                worked = true;
            }
            poll(worked);
        }
        Result result = result(sent, start);
        awaitAnswers();
        return result;
    }

    @Override
    public void onAnswer(long dueNanos, int status) {
        latencies.recordValue(Math.max(1, System.nanoTime() - dueNanos));
        if (status < 300) {
            accepted++;
        }
    }

    @Override
    public void close() throws IOException {
        for (Connection connection : connections) {
            connection.close();
        }
        selector.close();
    }

    private void begin() {
        latencies.reset();
        accepted = 0;
    }

    private Result result(long sent, long start) {
        return new Result(sent, accepted, (System.nanoTime() - start) / 1e9, latencies.copy());
    }

    private boolean sendOne(long dueNanos) throws IOException {
        for (int attempt = 0; attempt < connections.size(); attempt++) {
            Connection connection = connections.get(next);
            next = next + 1 == connections.size() ? 0 : next + 1;
            if (connection.hasRoom()) {
                if (paced) {
                    connection.queue(dueNanos);
                } else {
                    connection.send(dueNanos);
                }
                return true;
            }
        }
        return false;
    }

    private void poll(boolean worked) throws IOException {
        for (int i = 0; paced && i < connections.size(); i++) {
            connections.get(i).sendQueued();
        }
        int ready = paced ? 0 : selector.selectNow();
        if (ready == 0 && (paced || !worked)) {
            idle.idle();
            ready = selector.selectNow();
        }
        if (ready > 0) {
            for (SelectionKey key : selector.selectedKeys()) {
                ((Connection) key.attachment()).poll(this);
            }
            selector.selectedKeys().clear();
        }
    }

    private void awaitAnswers() throws IOException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (connections.stream().anyMatch(connection -> connection.inFlight() > 0)) {
            poll(false);
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("no answer within 10 s");
            }
        }
    }
}
