package dev.bourse.exchange.journal;

import dev.bourse.exchange.envelope.OutputBatchDecoder;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.market.snapshot.VersionException;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the messages of a journal to an exchange of its own, as a node does. The caller reads them, from files or
 * over the network.
 *
 * <p>Outputs wait until the checksums in the journal have verified them, so a build with other rules passes on no wrong
 * one. The last second of a journal has no checksums yet, and its outputs need a {@link #flush}. Not thread-safe.
 */
public final class Replayer {
    private static final int EXPECTED_ORDERS = 1_000;

    private final SequencedExchange exchange = new SequencedExchange(EXPECTED_ORDERS, new Listener());
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder message = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timer = new TimerEventDecoder();
    private final NewLeadershipTermEventDecoder term = new NewLeadershipTermEventDecoder();
    private final Deque<Batch> waiting = new ArrayDeque<>();
    private final Consumer<Batch> outputs;
    private final CommandObserver commands;
    private @Nullable RuntimeException failure;

    /**
     * A batch of outputs as a node records it. One without outputs is a heartbeat.
     *
     * @param lastOutput the number of its last output, or of the last one before a heartbeat
     * @param command the number of the last command so far
     * @param time the time of the log in microseconds
     * @param bytes the batch with its header
     */
    public record Batch(long lastOutput, long command, long time, DirectBuffer bytes) {
        /** Passes each output to a consumer. */
        public void forEach(OutputConsumer consumer) {
            int end = bytes.capacity();
            int at = Messages.HEADER + OutputBatchDecoder.BLOCK_LENGTH;
            while (at < end) {
                int length = Messages.lengthAt(bytes, at, end);
                consumer.onOutput(bytes, at, length);
                at += length;
            }
        }
    }

    /** Sees each command before it is applied, but not a repeated one. */
    @FunctionalInterface
    public interface CommandObserver {
        /** Takes a command, whose buffer is only valid during the call. */
        void beforeCommand(DirectBuffer buffer, int offset, int length, long timestampMicros);
    }

    /** Creates a replayer that discards the outputs, for callers that only need the state. */
    public Replayer() {
        this(batch -> {});
    }

    /** @param outputs receives the batches in order. If it throws an exception, it gets the same batch again later */
    public Replayer(Consumer<Batch> outputs) {
        this(outputs, (buffer, offset, length, time) -> {});
    }

    /** Creates a replayer that also shows each command to an observer. */
    public Replayer(Consumer<Batch> outputs, CommandObserver commands) {
        this.outputs = outputs;
        this.commands = commands;
    }

    /** Returns the state in a snapshot. */
    public static SequencedExchange stateOf(SnapshotReader snapshot) {
        Replayer replayer = new Replayer();
        replayer.load(snapshot);
        return replayer.exchange;
    }

    /** Begins with a snapshot, in place of an empty exchange. */
    public void load(SnapshotReader snapshot) {
        exchange.transfer(snapshot);
        snapshot.finish();
    }

    /** Returns the exchange after the last message, which is ahead of the outputs that were passed on. */
    public SequencedExchange exchange() {
        return exchange;
    }

    /**
     * Applies one message, and passes on the outputs that are verified by now. After a failure, it applies nothing
     * more.
     *
     * @throws DivergenceException if this build gives other outputs than the journal has recorded
     * @throws VersionException if the journal goes on in a version that this build does not know
     */
    public void apply(DirectBuffer buffer, int offset, int length) {
        if (failure != null) {
            return;
        }
        try {
            dispatch(buffer, offset, length);
        } catch (DivergenceException | VersionException refused) {
            failure = refused;
        }
        passUpTo(exchange.verified());
        requireApplied();
    }

    /**
     * Throws again what {@link #apply} has thrown. A caller that polls Aeron needs this, because Aeron swallows the
     * exceptions of a handler.
     */
    public void requireApplied() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Passes on all outputs that wait, although they are not verified. */
    public void flush() {
        passUpTo(Long.MAX_VALUE);
    }

    private void passUpTo(long output) {
        while (!waiting.isEmpty() && waiting.getFirst().lastOutput() <= output) {
            outputs.accept(waiting.getFirst());
            waiting.removeFirst();
        }
    }

    /** Only messages with commands, timer events and new terms change the exchange. */
    private void dispatch(DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> {
                message.wrapAndApplyHeader(buffer, offset, header);
                exchange.apply(
                        buffer,
                        offset + AeronCluster.SESSION_HEADER_LENGTH,
                        length - AeronCluster.SESSION_HEADER_LENGTH,
                        message.clusterSessionId(),
                        message.timestamp());
            }
            case TimerEventDecoder.TEMPLATE_ID ->
                exchange.passTime(
                        timer.wrapAndApplyHeader(buffer, offset, header).timestamp());
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                term.wrapAndApplyHeader(buffer, offset, header);
                TermEvent.apply(exchange, term.appVersion(), term.logSessionId(), term.timestamp());
            }
            default -> {}
        }
    }

    private final class Listener implements SequencedExchange.Listener {
        @Override
        public void onCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {
            commands.beforeCommand(buffer, offset, length, timestampMicros);
        }

        @Override
        public void onAnswers(DirectBuffer buffer, int length, boolean refused) {
            // A replay has no clients.
        }

        @Override
        public void onOutputs(long first, int count, DirectBuffer buffer, int length) {
            byte[] copy = new byte[length];
            buffer.getBytes(0, copy);
            waiting.add(
                    new Batch(first + count - 1, exchange.commandNumber(), exchange.time(), new UnsafeBuffer(copy)));
        }
    }
}
