package dev.bourse.gateway.link;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.ExchangeFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;

/** Commands without an answer, by correlation id, and the state of the connection to the leader. Thread-safe. */
final class PendingCommands implements AnswerListener {
    /** Longer than a failover takes. Commands wait for a new leader, and are rejected only after this time. */
    private static final long MAX_FAILOVER_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final CommandLatency latency;
    private final LongSupplier nanoTime;
    private final ConcurrentHashMap<Long, Sent> pending = new ConcurrentHashMap<>();
    private volatile Connection connection;

    private volatile long answeredOutput = Long.MAX_VALUE;
    private volatile long modelTimeline;
    private volatile long modelOutput;

    private record Connection(boolean connected, String state, long sinceNanos) {}

    private record Sent(Promise<CommittedAnswer> promise, long nanos) {}

    PendingCommands(CommandLatency latency, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        connection = new Connection(false, "not connected yet", nanoTime.getAsLong());
        this.latency = latency;
    }

    /** Registers a command that will be sent, and returns its answer. */
    Future<CommittedAnswer> await(byte[] command) {
        Promise<CommittedAnswer> promise = Promise.promise();
        pending.put(correlation(command), new Sent(promise, nanoTime.getAsLong()));
        return promise.future();
    }

    /** Fails a command that was not sent. */
    void reject(byte[] command, String reason) {
        fail(correlation(command), ExchangeFailure.unavailable(reason));
    }

    /** Fails all commands that were sent, because their answers are lost. */
    void failAll(String reason) {
        pending.keySet().forEach(id -> fail(id, ExchangeFailure.unknownOutcome(reason)));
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

    int size() {
        return pending.size();
    }

    @Override
    public void onAnswer(long correlationId, dev.bourse.exchange.client.ExchangeAnswer answer) {
        if (answeredOutput == Long.MAX_VALUE) {
            answeredOutput = answer.firstOutput() - 1;
        }
        Sent sent = pending.remove(correlationId);
        if (sent != null) {
            latency.answered(nanoTime.getAsLong() - sent.nanos(), answer);
            sent.promise().complete(copy(answer));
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

    private void fail(long correlationId, ExchangeFailure failure) {
        Sent sent = pending.remove(correlationId);
        if (sent != null) {
            sent.promise().fail(failure);
        }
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
