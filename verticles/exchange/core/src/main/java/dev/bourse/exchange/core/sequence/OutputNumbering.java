package dev.bourse.exchange.core.sequence;

import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OutputEncoders;
import dev.bourse.market.snapshot.Snapshot;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Numbers commands and outputs without gaps, and supplies the first fields of every output: its number, and the number,
 * time and correlation id of its command. All outputs use the same buffer. Not thread-safe.
 */
public final class OutputNumbering {
    private static final int LONGEST_OUTPUT = 512;
    private static final OutputConsumer NO_CONSUMER = (buffer, offset, length) -> {};

    /** The buffer for every output. */
    public final byte[] bytes = new byte[LONGEST_OUTPUT];
    /** A view of the same bytes. */
    public final UnsafeBuffer buffer = new UnsafeBuffer(bytes);

    private final OutputEncoders encoders = new OutputEncoders(buffer);

    public long outputNumber;
    public long commandNumber;
    /** Time of the current command in microseconds. {@link #beginCommand} never moves it back. */
    public long timestamp;

    public long correlationId;
    private final SideEffects sideEffects = new SideEffects();

    private OutputConsumer consumer = NO_CONSUMER;

    /** The rules and formats that apply to the current command. */
    public final VersionInForce version;

    /** A block whose outputs only prepare the command or follow from it. */
    public static final class SideEffects implements AutoCloseable {
        private boolean open;

        private SideEffects() {}

        @Override
        public void close() {
            open = false;
        }
    }

    public OutputNumbering(VersionInForce version) {
        this.version = version;
    }

    /** Starts the next command. Counts it and advances the time to its timestamp, but never back. */
    @SuppressWarnings("ReferenceEquality") // Identity is the right comparison here.
    public void beginCommand(long timestampMicros, OutputConsumer output) {
        assert !sideEffects.open : "the side effects of a command end with it";
        commandNumber++;
        timestamp = Math.max(timestamp, timestampMicros);
        correlationId = 0;
        // Write the reference only if it changes, because a collector such as G1 has work with every written reference.
        if (consumer != output) {
            consumer = output;
        }
    }

    /** Opens a block of side effects, for a try-with-resources statement. Allocates nothing. */
    public SideEffects sideEffects() {
        assert !sideEffects.open : "blocks of side effects are not nested";
        sideEffects.open = true;
        return sideEffects;
    }

    public boolean writesSideEffect() {
        return sideEffects.open;
    }

    /** Returns the number of the next output. */
    public long next() {
        return ++outputNumber;
    }

    /**
     * Gives the next output its number. Choose its kind, set its fields, and send it before you begin another:
     *
     * <pre>{@code
     * numbering.send(numbering.begin().accountOpened().accountId(accountId));
     * }</pre>
     */
    public OutputEncoders begin() {
        return encoders.numbered(next(), commandNumber, timestamp, correlationId);
    }

    /** Sends the output that was begun last. */
    public void send(MessageEncoderFlyweight output) {
        send(output.sbeBlockLength());
    }

    /** Sends the message at the start of the buffer. The length does not include the header. */
    public void send(int encodedLength) {
        consumer.onOutput(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + version.narrow(buffer, encodedLength));
    }

    /** Saves or loads the counters and the time. */
    public void transfer(Snapshot snapshot) {
        outputNumber = snapshot.number("output number", outputNumber);
        commandNumber = snapshot.number("command number", commandNumber);
        timestamp = snapshot.number("timestamp", timestamp);
    }
}
