package dev.bourse.exchange.output;

import dev.bourse.exchange.output.JournalAnswer.Part;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.agrona.DirectBuffer;

/**
 * A reader's query about the past of the exchange. It goes to the port of a node's archive, and the node sends the
 * {@link Part}s of its answer on a stream of their own.
 *
 * @param output the output that the question is about
 * @param stream stream id of the answer, {@link #MIN_ANSWER_STREAM} or more
 * @param endpoint {@code host:port} of the answer, empty if reader and node share a media driver
 */
public record JournalQuery(Kind kind, long output, int stream, String endpoint) {
    /** The stream id of the queries. */
    public static final int STREAM = 2020;

    /** Lower stream ids belong to the node's own components. */
    public static final int MIN_ANSWER_STREAM = 10_000;

    private static final byte VERSION = 1;
    private static final int FIXED_BYTES = 2 + Long.BYTES + Integer.BYTES;
    private static final int MAX_ENDPOINT_BYTES = 256;

    /** What is asked. The order is part of the protocol. */
    public enum Kind {
        /** The exchange's timelines, as the text of the answer's end. */
        TIMELINES,
        /** The newest snapshot that has no later output, and the journal after it. */
        JOURNAL,
        /** The newest snapshot that has no later output, without the journal. */
        STATE_BEFORE,
        /** The oldest snapshot that includes the output. */
        STATE_AFTER
    }

    /** Returns the bytes of the query. */
    public byte[] encode() {
        byte[] text = endpoint.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(FIXED_BYTES + text.length)
                .put(VERSION)
                .put((byte) kind.ordinal())
                .putLong(output)
                .putInt(stream)
                .put(text)
                .array();
    }

    /** Reads a query. Empty if it is malformed, or of a version that this program does not know. */
    public static Optional<JournalQuery> decode(DirectBuffer buffer, int offset, int length) {
        if (length < FIXED_BYTES || length > FIXED_BYTES + MAX_ENDPOINT_BYTES) {
            return Optional.empty();
        }
        byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        ByteBuffer in = ByteBuffer.wrap(copy);
        byte version = in.get();
        int kind = Byte.toUnsignedInt(in.get());
        long output = in.getLong();
        int stream = in.getInt();
        String endpoint = StandardCharsets.US_ASCII.decode(in).toString();
        boolean valid = version == VERSION
                && kind < Kind.values().length
                && stream >= MIN_ANSWER_STREAM
                && endpoint.matches("[\\w.:%\\[\\]-]*");
        return valid ? Optional.of(new JournalQuery(Kind.values()[kind], output, stream, endpoint)) : Optional.empty();
    }
}
