package dev.bourse.exchange.client;

import dev.bourse.exchange.envelope.AnswerDecoder;
import dev.bourse.exchange.envelope.MessageHeaderDecoder;
import dev.bourse.exchange.envelope.Repeat;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.exchange.schema.Widening;
import dev.bourse.exchange.session.Messages;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The answer to a command. It has the command's outputs in order, each an SBE message of the core. The object is
 * reused.
 */
public final class ExchangeAnswer {
    private final AnswerDecoder decoder = new AnswerDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Widening widening = new Widening(CoreSchema.CORE, false);
    private DirectBuffer buffer = new UnsafeBuffer(new byte[0]);
    private int begin;
    private int end;

    /** Reads the answer at an offset. Returns its length, or -1 if there is none. */
    int wrap(DirectBuffer from, int offset, int limit) {
        header.wrap(from, offset);
        if (header.schemaId() != AnswerDecoder.SCHEMA_ID || header.templateId() != AnswerDecoder.TEMPLATE_ID) {
            return -1;
        }
        int blockLength = header.blockLength();
        int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        decoder.wrap(from, block, blockLength, header.version());
        buffer = from;
        begin = block + blockLength;
        end = begin + decoder.length();
        return end > limit ? -1 : end - offset;
    }

    long sequence() {
        return decoder.sequence();
    }

    long clientId() {
        return decoder.clientId();
    }

    /** Returns the number that the core gave the command. */
    public long commandNumber() {
        return decoder.commandNumber();
    }

    /**
     * Returns the number of the command's first output. If the command has none, it is the number of the next output.
     */
    public long firstOutput() {
        return decoder.firstOutput();
    }

    /** Returns the log's time of the command in microseconds, or 0 if it has no output. */
    public long loggedMicros() {
        return begin < end ? Messages.timeOfOutput(buffer, begin) : 0;
    }

    /** Returns the low 32 bits of the time in microseconds at which the leader sent the answer, or 0. */
    public int sentMicros() {
        return decoder.sentMicros();
    }

    /** Returns how many outputs the command caused. */
    public int outputs() {
        return decoder.outputs();
    }

    /** Returns whether the sequencer had received the command before. The answer is then the same as the first time. */
    public boolean isRepeated() {
        return decoder.repeated() == Repeat.REPEATED;
    }

    /**
     * Passes the outputs to the consumer. For a command with very many outputs these are only the first ones, up to
     * 4,096 bytes, and the last two.
     *
     * @return how many outputs were passed
     */
    public int forEach(OutputConsumer consumer) {
        int count = 0;
        int at = begin;
        while (at < end) {
            int length = Messages.lengthAt(buffer, at, end);
            if (length < 0) {
                throw new IllegalStateException("the response to command " + commandNumber() + " is truncated");
            }
            if (widening.widen(buffer, at)) {
                consumer.onOutput(widening.message(), 0, widening.length());
            } else {
                consumer.onOutput(buffer, at, length);
            }
            at += length;
            count++;
        }
        return count;
    }
}
