package dev.bourse.exchange.client;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The messages between a {@link Relay} and its clients. Each begins with a token of 8 bytes and the leader's number in
 * 4, and the rest is its body. Not thread-safe.
 *
 * <ul>
 *   <li>A client begins with the token 0 and the channel for its answers.
 *   <li>Once the relay has a session, and after each failover, it sends a new random token without a body.
 *   <li>With that token the client sends batches, or no body to say that it is alive. The relay drops all others, so
 *       neither a recording of the network nor the batches for the last leader have an effect.
 *   <li>The relay sends the leader's answers. Either side ends by closing its stream.
 * </ul>
 */
final class RelayMessage {
    /** The stream id in both directions. A change of the format needs a new id. */
    static final int STREAM = 2_020;

    static final int HEADER = Long.BYTES + Integer.BYTES;
    static final String CHANNEL = "aeron:udp?term-length=1m|endpoint=";
    static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final UnsafeBuffer header = new UnsafeBuffer(new byte[HEADER]);

    static long token(DirectBuffer message, int offset) {
        return message.getLong(offset, ByteOrder.LITTLE_ENDIAN);
    }

    static int leader(DirectBuffer message, int offset) {
        return message.getInt(offset + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /** Sets the header of the next messages. */
    void head(long token, int leader) {
        header.putLong(0, token, ByteOrder.LITTLE_ENDIAN);
        header.putInt(Long.BYTES, leader, ByteOrder.LITTLE_ENDIAN);
    }

    long token() {
        return token(header, 0);
    }

    /** Returns false if the message cannot be sent now. */
    boolean send(ExclusivePublication to, DirectBuffer body, int offset, int length) {
        long result = Publication.ADMIN_ACTION;
        while (result == Publication.ADMIN_ACTION) {
            result = to.offer(header, 0, HEADER, body, offset, length);
        }
        return result > 0;
    }
}
