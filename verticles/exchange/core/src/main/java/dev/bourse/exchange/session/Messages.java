package dev.bourse.exchange.session;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Reads SBE messages that follow one another in a buffer. The length of a message is its header plus the block length
 * in the header.
 */
public final class Messages {
    /** Length of a header in bytes. */
    public static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    /** A header of zeros. It replaces a command that the client abandoned, and only uses up its sequence. */
    public static final long SKIP = 0;

    private static final int TEMPLATE_ID = 2;
    /** Offsets of the correlation id. In an output, it follows the output number, the command number and the time. */
    private static final int CORRELATION_OF_COMMAND = HEADER;

    private static final int CORRELATION_OF_OUTPUT = HEADER + 3 * Long.BYTES;

    private Messages() {}

    /** Returns the length of the message at an offset, or -1 if it does not end before {@code end}. */
    public static int lengthAt(DirectBuffer buffer, int offset, int end) {
        if (end - offset < HEADER) {
            return -1;
        }
        int length = HEADER + (buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF);
        return length > end - offset ? -1 : length;
    }

    /** Returns the number of messages in the bytes, or -1 if the last one is incomplete. */
    public static int count(DirectBuffer buffer, int offset, int end) {
        int count = 0;
        int at = offset;
        while (at < end) {
            int length = lengthAt(buffer, at, end);
            if (length < 0) {
                return -1;
            }
            at += length;
            count++;
        }
        return count;
    }

    /** Returns the template id of the message at an offset. */
    public static int templateId(DirectBuffer buffer, int offset) {
        return buffer.getShort(offset + TEMPLATE_ID, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    /** Returns whether the message at an offset is a {@link #SKIP}. */
    public static boolean isSkip(DirectBuffer buffer, int offset) {
        return buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN) == SKIP;
    }

    /** Returns the correlation id of a command, or 0 if the command is too short to have one. */
    public static long correlationOfCommand(DirectBuffer buffer, int offset, int length) {
        return length < CORRELATION_OF_COMMAND + Long.BYTES
                ? 0
                : buffer.getLong(offset + CORRELATION_OF_COMMAND, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the correlation id of an output. */
    public static long correlationOfOutput(DirectBuffer buffer, int offset) {
        return buffer.getLong(offset + CORRELATION_OF_OUTPUT, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the time of an output in the log, in microseconds. */
    public static long timeOfOutput(DirectBuffer buffer, int offset) {
        return buffer.getLong(offset + HEADER + 2 * Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of the command that caused an output. */
    public static long commandOfOutput(DirectBuffer buffer, int offset) {
        return buffer.getLong(offset + HEADER + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Copies an output in the form in which replays compare it, and returns that length. The rule and the field of a
     * rejection are left out, because they only explain it, and older journals were verified without them.
     */
    public static int copyForComparison(DirectBuffer buffer, int offset, int length, byte[] copy) {
        buffer.getBytes(offset, copy, 0, length);
        int block = RejectedDecoder.ruleEncodingOffset();
        if (templateId(buffer, offset) != RejectedDecoder.TEMPLATE_ID || length <= HEADER + block) {
            return length;
        }
        copy[0] = (byte) block;
        copy[1] = (byte) (block >>> Byte.SIZE);
        return HEADER + block;
    }

    /** Returns the number of an output. */
    public static long numberOfOutput(DirectBuffer buffer, int offset) {
        return buffer.getLong(offset + HEADER, ByteOrder.LITTLE_ENDIAN);
    }
}
