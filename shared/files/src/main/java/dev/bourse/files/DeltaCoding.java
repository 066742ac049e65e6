package dev.bourse.files;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Stores up to 16 numbers as their differences to the previous ones: first the length of each in half a byte, then
 * their bytes. Unlike a varint, this needs no branch for each byte.
 */
final class DeltaCoding {
    /** The buffer space in bytes that one write or read needs. */
    static final int ROOM = 144;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private DeltaCoding() {}

    /** Writes the numbers from {@code first} on, which replace the previous ones. Returns their end in the buffer. */
    static int write(long[] numbers, int first, long[] previous, byte[] buffer, int from) {
        int at = from + (previous.length + 1) / 2;
        long lengths = 0;
        for (int index = 0; index < previous.length; index++) {
            long difference = numbers[first + index] - previous[index];
            long zigzag = (difference << 1) ^ (difference >> 63);
            int length = Long.BYTES - (Long.numberOfLeadingZeros(zigzag) >>> 3);
            previous[index] += difference;
            WORDS.set(buffer, at, zigzag);
            at += length;
            lengths |= (long) length << (4 * index);
        }
        for (int index = 0; 2 * index < previous.length; index++) {
            buffer[from + index] = (byte) (lengths >>> (Byte.SIZE * index));
        }
        return at;
    }

    /** Replaces the previous numbers by the next ones. Returns their end in the buffer. */
    static int read(byte[] buffer, int from, long[] previous) {
        long lengths = (long) WORDS.get(buffer, from);
        int at = from + (previous.length + 1) / 2;
        for (int index = 0; index < previous.length; index++) {
            int length = (int) (lengths >>> (4 * index)) & 0xf;
            // Two shifts, since one by 64 bits would do nothing.
            long zigzag = (long) WORDS.get(buffer, at) & ~(-1L << (4 * length) << (4 * length));
            previous[index] += (zigzag >>> 1) ^ -(zigzag & 1);
            at += length;
        }
        return at;
    }
}
