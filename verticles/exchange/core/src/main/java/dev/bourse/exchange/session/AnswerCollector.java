package dev.bourse.exchange.session;

import dev.bourse.exchange.envelope.AnswerEncoder;
import dev.bourse.exchange.envelope.MessageHeaderEncoder;
import dev.bourse.exchange.envelope.Repeat;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Builds the answer to one command from its outputs. If they do not all fit, the answer has the first ones that fit and
 * the last two. These contain the result of the command. Side effects get only half of the room and do not count among
 * the last two, so that they cannot displace the result.
 *
 * <p>The fields of the answer are written directly into the array at the offsets of the generated encoder, as the core
 * does for its outputs. Not thread-safe.
 */
final class AnswerCollector {
    /** Size in bytes up to which an answer contains all outputs. */
    static final int ROOM = 4_096;
    /** Maximum length of an output in bytes. */
    static final int LONGEST_OUTPUT = 512;

    static final int PREFIX = MessageHeaderEncoder.ENCODED_LENGTH + AnswerEncoder.BLOCK_LENGTH;
    /** Maximum length of an answer in bytes. */
    static final int LONGEST = PREFIX + ROOM + 2 * LONGEST_OUTPUT;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HEADER = AnswerEncoder.BLOCK_LENGTH
            | ((long) AnswerEncoder.TEMPLATE_ID << Short.SIZE)
            | ((long) AnswerEncoder.SCHEMA_ID << (2 * Short.SIZE))
            | ((long) AnswerEncoder.SCHEMA_VERSION << (3 * Short.SIZE));

    private byte[] bytes = {};
    private final byte[][] last = new byte[2][LONGEST_OUTPUT];
    private final int[] lastLengths = new int[2];
    private long correlationId;
    private long firstOutput;
    private int outputs;
    private int leftOut;
    private int start;
    private int end;

    /**
     * Starts the answer to the command with this correlation id. The array must have room for the longest answer at the
     * offset.
     */
    void begin(long correlation, byte[] into, int offset) {
        correlationId = correlation;
        bytes = into;
        outputs = 0;
        leftOut = 0;
        start = offset;
        end = offset + PREFIX;
    }

    /** Adds an output. Ignores outputs that the command did not cause, for example of orders that expired before it. */
    void add(DirectBuffer output, int offset, int length, boolean isSideEffect) {
        if (Messages.correlationOfOutput(output, offset) != correlationId) {
            return;
        }
        if (outputs++ == 0) {
            firstOutput = Messages.numberOfOutput(output, offset);
        }
        if (leftOut == 0 && end + length <= start + PREFIX + (isSideEffect ? ROOM / 2 : ROOM)) {
            output.getBytes(offset, bytes, end, length);
            end += length;
        } else if (!isSideEffect) {
            int slot = leftOut++ & 1;
            output.getBytes(offset, last[slot], 0, length);
            lastLengths[slot] = length;
        }
    }

    /** Completes the answer and returns its length. */
    int finish(long clientId, long sequence, long commandNumber, long nextOutput) {
        if (leftOut > 1) {
            append(leftOut & 1);
        }
        if (leftOut > 0) {
            append((leftOut - 1) & 1);
        }
        LONG.set(bytes, start, HEADER);
        put(AnswerEncoder.clientIdEncodingOffset(), clientId);
        put(AnswerEncoder.sequenceEncodingOffset(), sequence);
        put(AnswerEncoder.commandNumberEncodingOffset(), commandNumber);
        put(AnswerEncoder.firstOutputEncodingOffset(), outputs == 0 ? nextOutput : firstOutput);
        putPair(AnswerEncoder.outputsEncodingOffset(), outputs, end - start - PREFIX);
        putPair(AnswerEncoder.repeatedEncodingOffset(), Repeat.FIRST.value(), 0);
        return end - start;
    }

    private void append(int slot) {
        System.arraycopy(last[slot], 0, bytes, end, lastLengths[slot]);
        end += lastLengths[slot];
    }

    private void put(int field, long value) {
        LONG.set(bytes, start + MessageHeaderEncoder.ENCODED_LENGTH + field, value);
    }

    /** Writes two neighbouring int fields: outputs and length, or repeated and reserved. */
    private void putPair(int field, int first, int second) {
        put(field, (first & 0xFFFF_FFFFL) | ((long) second << Integer.SIZE));
    }
}
