package dev.bourse.exchange.session;

import dev.bourse.exchange.envelope.MessageHeaderEncoder;
import dev.bourse.exchange.envelope.OutputBatchEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Collects outputs into batches, whose header has the number of the first output. Not thread-safe. */
final class OutputBatcher {
    /** Size in bytes at which a batch is sent. The last output may exceed it. */
    static final int FULL = 1 << 14;

    private static final int PREFIX = MessageHeaderEncoder.ENCODED_LENGTH + OutputBatchEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[PREFIX + FULL + AnswerCollector.LONGEST_OUTPUT]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OutputBatchEncoder batch = new OutputBatchEncoder();
    private final BatchSink sink;
    private long first;
    private int outputs;
    private int end = PREFIX;

    OutputBatcher(BatchSink sink) {
        this.sink = sink;
    }

    void add(DirectBuffer output, int offset, int length, long timestamp) {
        if (outputs++ == 0) {
            first = Messages.numberOfOutput(output, offset);
        }
        assert Messages.numberOfOutput(output, offset) == first + outputs - 1 : "outputs are numbered without gaps";
        buffer.putBytes(end, output, offset, length);
        end += length;
        if (end >= PREFIX + FULL) {
            flush(timestamp);
        }
    }

    /** Sends the collected outputs. */
    void flush(long timestamp) {
        if (outputs > 0) {
            send(timestamp);
        }
    }

    /** Sends a batch without outputs that contains the number of the next output. */
    void heartbeat(long nextNumber, long timestamp) {
        flush(timestamp);
        first = nextNumber;
        send(timestamp);
    }

    private void send(long timestamp) {
        batch.wrapAndApplyHeader(buffer, 0, header)
                .firstNumber(first)
                .outputs(outputs)
                .timestamp(timestamp);
        sink.onBatch(first, outputs, buffer, end);
        outputs = 0;
        end = PREFIX;
    }

    /** Receives batches of outputs. */
    interface BatchSink {
        /**
         * Receives a batch in the first {@code length} bytes. It has {@code outputs} outputs from number {@code first}
         * on.
         */
        void onBatch(long first, int outputs, DirectBuffer buffer, int length);
    }
}
