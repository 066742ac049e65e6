package dev.bourse.exchange.schema;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes a message of an older version as long as this build expects it. The fields that it lacks are 0, so no other
 * code has to know the version of a message. Allocates nothing. Not thread-safe.
 */
public final class Widening {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int LONGEST = 512;

    private final int[] lengths;
    private final UnsafeBuffer copy = new UnsafeBuffer(new byte[LONGEST]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder widened = new MessageHeaderEncoder().wrap(copy, 0);
    private int length;

    /** Widens either the commands or the outputs of a schema. */
    public Widening(CoreSchema schema, boolean commands) {
        lengths = schema.lengths(commands, Integer.MAX_VALUE);
    }

    /** Returns false if a message lacks no field, or is unknown. Otherwise {@link #message} has a complete copy. */
    public boolean widen(DirectBuffer buffer, int offset) {
        int templateId = header.wrap(buffer, offset).templateId();
        int had = header.blockLength();
        if (templateId >= lengths.length || had >= lengths[templateId]) {
            return false;
        }
        length = HEADER + lengths[templateId];
        copy.putBytes(0, buffer, offset, HEADER + had);
        copy.setMemory(HEADER + had, lengths[templateId] - had, (byte) 0);
        widened.blockLength(lengths[templateId]).version(MessageHeaderEncoder.SCHEMA_VERSION);
        return true;
    }

    /** Returns the last copy, which begins with its header at offset 0. */
    public DirectBuffer message() {
        return copy;
    }

    /** Returns the length of the last copy with its header. */
    public int length() {
        return length;
    }
}
