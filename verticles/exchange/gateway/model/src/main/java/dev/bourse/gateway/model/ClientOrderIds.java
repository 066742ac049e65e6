package dev.bourse.gateway.model;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Packs a client order ID into longs, in its wire format: 36 ASCII bytes, zero-padded and little endian. */
final class ClientOrderIds {
    static final int WORDS = 5;

    private static final int LAST = WORDS - 1;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private ClientOrderIds() {}

    static void read(DirectBuffer buffer, int offset, long[] words) {
        for (int word = 0; word < LAST; word++) {
            words[word] = buffer.getLong(offset + word * Long.BYTES, ORDER);
        }
        words[LAST] = Integer.toUnsignedLong(buffer.getInt(offset + LAST * Long.BYTES, ORDER));
    }

    static void write(long[] words, MutableDirectBuffer buffer, int offset) {
        for (int word = 0; word < LAST; word++) {
            buffer.putLong(offset + word * Long.BYTES, words[word], ORDER);
        }
        buffer.putInt(offset + LAST * Long.BYTES, (int) words[LAST], ORDER);
    }

    static void pack(String id, long[] words) {
        byte[] padded = Arrays.copyOf(id.getBytes(StandardCharsets.US_ASCII), WORDS * Long.BYTES);
        ByteBuffer.wrap(padded).order(ORDER).asLongBuffer().get(words);
    }

    static String unpack(long[] words) {
        ByteBuffer bytes = ByteBuffer.allocate(WORDS * Long.BYTES).order(ORDER);
        bytes.asLongBuffer().put(words);
        int length = 0;
        while (length < bytes.capacity() && bytes.get(length) != 0) {
            length++;
        }
        return new String(bytes.array(), 0, length, StandardCharsets.US_ASCII);
    }
}
