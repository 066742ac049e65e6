package dev.bourse.gateway.link;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.CommandListener;
import dev.bourse.gateway.port.ExchangeFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Commands without an answer, by correlation id, and the state of the connection to the leader. Thread-safe. */
final class PendingCommands implements AnswerListener {
    /** Longer than a failover takes. Commands wait for a new leader, and are rejected only after this time. */
    private static final long MAX_FAILOVER_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final CommandLatency latency;
    private final LongSupplier nanoTime;
    /** Guarded by the lock, like the times. */
    private final Long2ObjectHashMap<CommandListener> pending = new Long2ObjectHashMap<>();

    private final Long2LongHashMap sentNanos = new Long2LongHashMap(Long.MIN_VALUE);
    private final ConfirmedOrder confirmed = new ConfirmedOrder();
    private volatile Connection connection;

    private volatile long answeredOutput = Long.MAX_VALUE;
    private volatile long modelTimeline;
    private volatile long modelOutput;

    private record Connection(boolean connected, String state, long sinceNanos) {}

    private record Promised(Promise<CommittedAnswer> promise) implements CommandListener {
        @Override
        public void onAnswer(CommittedAnswer answer) {
            promise.complete(answer);
        }

        @Override
        public void onFailure(Throwable cause) {
            promise.fail(cause);
        }
    }

    PendingCommands(CommandLatency latency, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        connection = new Connection(false, "not connected yet", nanoTime.getAsLong());
        this.latency = latency;
    }

    /** Registers a command that will be sent, and returns its answer. */
    Future<CommittedAnswer> await(byte[] command) {
        Promise<CommittedAnswer> promise = Promise.promise();
        await(correlation(command), new Promised(promise));
        return promise.future();
    }

    synchronized void await(long correlationId, CommandListener listener) {
        pending.put(correlationId, listener);
        sentNanos.put(correlationId, nanoTime.getAsLong());
    }

    /** Fails a command that was not sent. */
    void reject(byte[] command, String reason) {
        fail(correlation(command), ExchangeFailure.unavailable(reason));
    }

    /** Fails all commands that were sent, because their answers are lost. */
    void failAll(String reason) {
        failOlderThan(Long.MIN_VALUE, reason);
    }

    void failOlderThan(long nanos, String reason) {
        idsOlderThan(nanos).forEach(id -> fail(id, ExchangeFailure.unknownOutcome(reason)));
    }

    /** Returns true if there was no leader for longer than a failover takes. */
    boolean isWithoutLeader() {
        Connection current = connection;
        return !current.connected() && nanoTime.getAsLong() - current.sinceNanos() > MAX_FAILOVER_NANOS;
    }

    /** The state of the connection, for people. */
    String state() {
        return connection.state();
    }

    /**
     * Ties the commands to the timeline of the model. Until the model has caught up with the first answer, it may still
     * be reading the past, and the gateway takes no calls.
     */
    void follow(Timelines ofModel, long applied) {
        if (!ofModel.all().isEmpty()) {
            modelTimeline = ofModel.current().id();
            modelOutput = Math.max(modelOutput, applied);
        }
    }

    /**
     * Returns 0 until the model has reached the first answer. A model that is already past it counts too, because on an
     * abandoned timeline it gets no further output.
     */
    @Override
    public long timeline() {
        return modelOutput >= answeredOutput ? modelTimeline : 0;
    }

    synchronized int size() {
        return pending.size();
    }

    @Override
    public void onAnswer(long correlationId, dev.bourse.exchange.client.ExchangeAnswer answer) {
        if (answeredOutput == Long.MAX_VALUE) {
            answeredOutput = answer.firstOutput() - 1;
        }
        CommandListener listener;
        long sent;
        synchronized (this) {
            sent = sentNanos.remove(correlationId);
            listener = pending.remove(correlationId);
        }
        if (listener != null) {
            latency.answered(nanoTime.getAsLong() - sent, answer);
            long orderId = confirmed.idIn(answer);
            if (orderId == 0 || !listener.onConfirmed(orderId, answer.firstOutput() + answer.outputs() - 1)) {
                listener.onAnswer(copy(answer));
            }
        }
    }

    @Override
    public void onUnknown(long correlationId, String reason) {
        fail(correlationId, ExchangeFailure.unknownOutcome(reason));
    }

    @Override
    public void onConnection(boolean connected, String state) {
        Connection before = connection;
        boolean unchanged = before.connected() == connected;
        connection = new Connection(connected, state, unchanged ? before.sinceNanos() : nanoTime.getAsLong());
    }

    void fail(long correlationId, ExchangeFailure failure) {
        CommandListener listener = remove(correlationId);
        if (listener != null) {
            listener.onFailure(failure);
        }
    }

    private synchronized @Nullable CommandListener remove(long correlationId) {
        sentNanos.remove(correlationId);
        return pending.remove(correlationId);
    }

    private synchronized List<Long> idsOlderThan(long nanos) {
        long now = nanoTime.getAsLong();
        List<Long> ids = new ArrayList<>();
        sentNanos.forEachLong((id, sent) -> {
            if (now - sent > nanos) {
                ids.add(id);
            }
        });
        ids.sort(null);
        return ids;
    }

    private static long correlation(byte[] command) {
        return Messages.correlationOfCommand(new UnsafeBuffer(command), 0, command.length);
    }

    private static CommittedAnswer copy(dev.bourse.exchange.client.ExchangeAnswer answer) {
        MutableInteger length = new MutableInteger();
        answer.forEach((_, _, bytes) -> length.addAndGet(bytes));
        byte[] messages = new byte[length.get()];
        length.set(0);
        int copied = answer.forEach(
                (buffer, offset, bytes) -> buffer.getBytes(offset, messages, length.getAndAdd(bytes), bytes));
        return new CommittedAnswer(
                answer.commandNumber(), answer.firstOutput(), answer.outputs(), messages, copied == answer.outputs());
    }
}
