package dev.bourse.exchange.core;

import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.market.snapshot.Snapshot;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Numbers commands and outputs without gaps, and supplies the first fields of every output: its number, and the number,
 * time and correlation id of its command. All outputs use the same buffer. Not thread-safe.
 */
final class OutputNumbering {
    private static final int LONGEST_OUTPUT = 512;
    private static final OutputConsumer NO_CONSUMER = (buffer, offset, length) -> {};

    /** The buffer for every output. */
    final byte[] bytes = new byte[LONGEST_OUTPUT];
    /** A view of the same bytes. */
    final UnsafeBuffer buffer = new UnsafeBuffer(bytes);

    final MessageHeaderEncoder header = new MessageHeaderEncoder();

    long outputNumber;
    long commandNumber;
    /** Time of the current command in microseconds. {@link #beginCommand} never moves it back. */
    long timestamp;

    long correlationId;
    /** See {@link ExchangeCore#writesSideEffect}. False between two commands. */
    boolean sideEffect;

    private OutputConsumer consumer = NO_CONSUMER;
    private final VersionInForce version;

    OutputNumbering(VersionInForce version) {
        this.version = version;
    }

    /** Starts the next command. Counts it and advances the time to its timestamp, but never back. */
    @SuppressWarnings("ReferenceEquality") // Identity is the right comparison here.
    void beginCommand(long timestampMicros, OutputConsumer output) {
        commandNumber++;
        timestamp = Math.max(timestamp, timestampMicros);
        correlationId = 0;
        // Write the reference only if it changes, because a collector such as G1 has work with every written reference.
        if (consumer != output) {
            consumer = output;
        }
    }

    /** Returns the number of the next output. */
    long next() {
        return ++outputNumber;
    }

    /** Sends the message at the start of the buffer. The length does not include the header. */
    void send(int encodedLength) {
        consumer.onOutput(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + version.narrow(buffer, encodedLength));
    }

    void transfer(Snapshot snapshot) {
        outputNumber = snapshot.number("output number", outputNumber);
        commandNumber = snapshot.number("command number", commandNumber);
        timestamp = snapshot.number("timestamp", timestamp);
    }
}
