package dev.bourse.fix.order;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.BitUtil;

/** Numbers of variable length in a small array, for writing or for reading. Not thread-safe. */
final class EntryBytes implements StateWriter, StateReader {
    private byte[] bytes;
    private int at;

    /** For writing. */
    EntryBytes() {
        this(new byte[256]);
    }

    /** For reading. */
    EntryBytes(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public void putLong(long value) {
        if (bytes.length - at < 10) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        // The sign becomes the lowest bit, so that the null value of SBE takes one byte.
        long rest = Long.rotateLeft(value, 1);
        for (; rest >>> 7 != 0; rest >>>= 7) {
            bytes[at++] = (byte) (rest | 0x80);
        }
        bytes[at++] = (byte) rest;
    }

    @Override
    public long getLong() {
        long value = 0;
        int shift = 0;
        do {
            value |= (bytes[at] & 0x7FL) << shift;
            shift += 7;
        } while (bytes[at++] < 0);
        return Long.rotateRight(value, 1);
    }

    /** Writes an SBE message in words of eight bytes, most of which are small numbers. */
    void putBytes(byte[] message) {
        putLong(message.length);
        ByteBuffer words = words(message.length).put(message).rewind();
        while (words.hasRemaining()) {
            putLong(words.getLong());
        }
    }

    byte[] getBytes() {
        int length = getInt("length of a command", 0, CommandWriter.LONGEST);
        ByteBuffer words = words(length);
        while (words.hasRemaining()) {
            words.putLong(getLong());
        }
        byte[] message = new byte[length];
        words.get(0, message);
        return message;
    }

    boolean hasMore() {
        return at < bytes.length;
    }

    byte[] written() {
        return Arrays.copyOf(bytes, at);
    }

    private static ByteBuffer words(int length) {
        return ByteBuffer.allocate(BitUtil.align(length, Long.BYTES)).order(ByteOrder.LITTLE_ENDIAN);
    }
}
