package dev.bourse.exchange.core.sequence;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * An id that an account chose for an order or a transfer: 36 characters, followed by the number of the account. Every
 * command has these two fields in this order. They are stored as five longs, so that ids are compared quickly. Reusable
 * object.
 */
public final class ClientId {
    /** Number of longs of an id. */
    public static final int WORDS = 5;

    private static final long LOW = 0xFFFF_FFFFL;
    private static final long HIGHEST_BITS = 0x8080_8080_8080_8080L;
    private static final long SPACES = 0x2020_2020_2020_2020L;
    private static final long ONES = 0x0101_0101_0101_0101L;

    public long first;
    public long second;
    public long third;
    public long fourth;
    /** Low half: the last four characters. High half: the number of the account. */
    public long last;
    /** The fingerprint that {@code ClientIds.find} has calculated. */
    public long fingerprint;
    /** The entry that {@code ClientIds.find} has returned. */
    public int entry;

    /** Reads an id and the account number that follows it. */
    public void read(DirectBuffer buffer, int at) {
        first = buffer.getLong(at, MessageHeaderDecoder.BYTE_ORDER);
        second = buffer.getLong(at + Long.BYTES, MessageHeaderDecoder.BYTE_ORDER);
        third = buffer.getLong(at + 2 * Long.BYTES, MessageHeaderDecoder.BYTE_ORDER);
        fourth = buffer.getLong(at + 3 * Long.BYTES, MessageHeaderDecoder.BYTE_ORDER);
        last = buffer.getLong(at + 4 * Long.BYTES, MessageHeaderDecoder.BYTE_ORDER);
    }

    /** Reads an id whose longs are in an array. */
    public void read(long[] words, int at) {
        first = words[at];
        second = words[at + 1];
        third = words[at + 2];
        fourth = words[at + 3];
        last = words[at + 4];
    }

    /** Replaces the number of the account. */
    public void setAccount(int accountId) {
        last = (last & LOW) | ((long) accountId << Integer.SIZE);
    }

    /** Writes the id, followed by the account number. */
    public void write(MutableDirectBuffer buffer, int at) {
        buffer.putLong(at, first, MessageHeaderDecoder.BYTE_ORDER);
        buffer.putLong(at + Long.BYTES, second, MessageHeaderDecoder.BYTE_ORDER);
        buffer.putLong(at + 2 * Long.BYTES, third, MessageHeaderDecoder.BYTE_ORDER);
        buffer.putLong(at + 3 * Long.BYTES, fourth, MessageHeaderDecoder.BYTE_ORDER);
        buffer.putLong(at + 4 * Long.BYTES, last, MessageHeaderDecoder.BYTE_ORDER);
    }

    /** Clears the id and the account number. */
    void clear() {
        first = 0;
        second = 0;
        third = 0;
        fourth = 0;
        last = 0;
    }

    /** Returns whether the id is empty. */
    public boolean isNone() {
        return (first | second | third | fourth | (last & LOW)) == 0;
    }

    /** Returns whether the id has 1 to 36 printable characters, followed by zero bytes. */
    public boolean isText() {
        long end = last & LOW;
        return first != 0
                && isText(first, second | third | fourth | end)
                && isText(second, third | fourth | end)
                && isText(third, fourth | end)
                && isText(fourth, end)
                && isText(end, 0);
    }

    /**
     * Returns a 64-bit hash of the characters of the id. Only fingerprints of the same account are compared, so nobody
     * can disturb another account by choosing an id.
     */
    public long fingerprint() {
        return mix(
                mix(first ^ 0xE703_7ED1_A0B4_28DBL, second ^ 0x9E37_79B9_7F4A_7C15L) ^ (last & LOW),
                mix(third ^ 0x8EBC_6AF0_9C88_C6E3L, fourth ^ 0xD6E8_FEB8_6659_FD93L) ^ 0xA076_1D64_78BD_642FL);
    }

    /** Returns the number of the account. */
    public int account() {
        return (int) (last >>> Integer.SIZE);
    }

    /** Copies the longs of the id into an array. */
    public void copyTo(long[] words, int at) {
        words[at] = first;
        words[at + 1] = second;
        words[at + 2] = third;
        words[at + 3] = fourth;
        words[at + 4] = last;
    }

    /** Returns the characters of an id whose longs are in an array. */
    public static String text(long[] words, int at) {
        byte[] bytes = new byte[WORDS * Long.BYTES - Integer.BYTES];
        int length = 0;
        for (int i = 0; i < bytes.length; i++) {
            byte character = (byte) (words[at + i / Long.BYTES] >>> (Byte.SIZE * (i % Long.BYTES)));
            if (character != 0) {
                bytes[length++] = character;
            }
        }
        return new String(bytes, 0, length, StandardCharsets.US_ASCII);
    }

    private static boolean isText(long characters, long following) {
        if (characters == 0) {
            return following == 0;
        }
        int unused = Long.numberOfLeadingZeros(characters) & -Byte.SIZE;
        long padded = characters | (SPACES & ~(-1L >>> unused));
        boolean printable = (((padded - SPACES) | (padded + ONES) | padded) & HIGHEST_BITS) == 0;
        return printable && (unused == 0 || following == 0);
    }

    public static long mix(long a, long b) {
        return Math.multiplyHigh(a, b) ^ (a * b);
    }
}
