package dev.bourse.chaos;

import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.SequencerSession;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.agrona.concurrent.BackoffIdleStrategy;

/**
 * Clients that send commands at a constant rate on their own thread, even while the exchange is unavailable. They
 * measure how long no answer arrives. The first commands set up the market.
 */
final class ExchangeLoad implements AutoCloseable {
    private static final int MAX_PER_CALL = 64;
    private static final long JOIN_MILLIS = 10_000;

    private final List<ExchangeTestClient> clients;
    private final int rate;
    private final AtomicInteger snapshotRequests = new AtomicInteger();
    private final Thread thread = Thread.ofPlatform().name("exchange-load").unstarted(this::run);
    private volatile boolean sending = true;
    private volatile boolean ended;
    private volatile boolean stallReset;
    private volatile long longestStall;
    private volatile long sent;
    private volatile long answered;
    private volatile int leader = -1;
    private volatile boolean finished;
    private boolean lastSent;
    private volatile long lastAnswer = System.nanoTime();
    private volatile String state = "not started";

    /** @param rate commands a second of all clients together */
    ExchangeLoad(ExchangeConnection connection, int rate, long seed) {
        this.rate = rate;
        clients = IntStream.range(0, ExchangeCommands.CLIENTS)
                .mapToObj(client -> new ExchangeTestClient(
                        client,
                        seed,
                        listener -> new SequencerSession(connection.aeron(), connection.client(), listener)))
                .toList();
    }

    void start() {
        thread.start();
    }

    /** Sends a request for a snapshot in place of the next order. */
    void requestSnapshot() {
        snapshotRequests.incrementAndGet();
    }

    /** Stops sending orders. When all are answered, requests a last snapshot. */
    void finish() {
        sending = false;
    }

    /** Whether the last snapshot is answered. */
    boolean isFinished() {
        return finished;
    }

    /** Resets the longest stall. */
    void resetStall() {
        stallReset = true;
    }

    /** The longest time without any answer while commands were waiting for one, in milliseconds. */
    long longestStallMillis() {
        return TimeUnit.NANOSECONDS.toMillis(longestStall);
    }

    /** For how long commands have been waiting without any answer. It also grows if the clients' thread hangs. */
    long silentMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastAnswer);
    }

    long sent() {
        return sent;
    }

    long answered() {
        return answered;
    }

    /** The leading node according to the clients, or -1. */
    int leader() {
        return leader;
    }

    /** The state of the clients' connection, for messages. */
    String state() {
        return state;
    }

    /** The clients. Their records are complete after {@link #close}. */
    List<ExchangeTestClient> clients() {
        return clients;
    }

    /** The highest number of an output in all answers. Complete after {@link #close}. */
    long lastOutput() {
        return clients.stream().mapToLong(ExchangeTestClient::lastOutput).max().orElse(0);
    }

    /** Stops the thread and the clients. */
    @Override
    public void close() {
        ended = true;
        try {
            thread.join(JOIN_MILLIS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            throw new IllegalStateException("the thread of the clients did not end");
        }
    }

    private void run() {
        try {
            work();
        } catch (RuntimeException failed) {
            state = "the clients failed: " + failed;
        } finally {
            clients.forEach(ExchangeTestClient::close);
        }
    }

    private void work() {
        BackoffIdleStrategy idle = new BackoffIdleStrategy(0, 0, 1_000, 500_000);
        ExchangeTestClient first = clients.getFirst();
        lastAnswer = System.nanoTime();
        long start = 0;
        long offset = 0;
        while (!ended) {
            int work = 0;
            long now = System.nanoTime();
            if (first.sent() < ExchangeCommands.SET_UP) {
                work += first.sendNext(false) ? 1 : 0;
            } else if (start == 0) {
                start = first.answered() == ExchangeCommands.SET_UP ? now : 0;
                offset = ExchangeCommands.SET_UP;
            } else if (sending) {
                work += send(offset + (long) ((now - start) * (rate / 1e9)));
            } else if (answered == sent && snapshotRequests.get() == 0) {
                finished = lastSent;
                lastSent = lastSent || first.sendNext(true);
            }
            work += sendSnapshotRequest(first);
            for (ExchangeTestClient testClient : clients) {
                work += testClient.poll();
            }
            measure(now);
            idle.idle(work);
        }
    }

    private int sendSnapshotRequest(ExchangeTestClient first) {
        if (snapshotRequests.get() > 0 && first.sendNext(true)) {
            snapshotRequests.decrementAndGet();
            return 1;
        }
        return 0;
    }

    /**
     * Sends the commands that are due. While the exchange is unavailable they accumulate, and afterwards all of them
     * are sent.
     */
    private int send(long due) {
        int work = 0;
        boolean room = true;
        while (room && work < MAX_PER_CALL && total() < due) {
            room = false;
            for (ExchangeTestClient testClient : clients) {
                if (testClient.sendNext(false)) {
                    room = true;
                    work++;
                }
            }
        }
        return work;
    }

    private long total() {
        long total = 0;
        for (ExchangeTestClient testClient : clients) {
            total += testClient.sent();
        }
        return total;
    }

    private void measure(long now) {
        long answers = 0;
        for (ExchangeTestClient testClient : clients) {
            answers += testClient.answered();
        }
        long all = total();
        if (answers > answered || answers == all) {
            longestStall = Math.max(longestStall, answers > answered ? now - lastAnswer : 0);
            lastAnswer = now;
        }
        if (stallReset) {
            stallReset = false;
            longestStall = 0;
        }
        answered = answers;
        sent = all;
        leader = clients.getFirst().leader();
        state = clients.getFirst().state();
    }
}
