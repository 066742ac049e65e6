package dev.bourse.state.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes numbers and texts as little-endian bytes into a growing buffer. Used by one thread. */
public final class StateBytesWriter {
    private ByteBuffer bytes = ByteBuffer.allocate(1024).order(ByteOrder.LITTLE_ENDIAN);

    /** Writes a 32-bit number. */
    public void putInt(int value) {
        room(Integer.BYTES).putInt(value);
    }

    /** Writes a 64-bit number. */
    public void putLong(long value) {
        room(Long.BYTES).putLong(value);
    }

    /** Writes {@code count} longs of the array from {@code from} on. */
    public void putLongs(long[] values, int from, int count) {
        room(count * Long.BYTES).asLongBuffer().put(values, from, count);
        bytes.position(bytes.position() + count * Long.BYTES);
    }

    /** Writes 64-bit numbers. */
    public void putAll(long... values) {
        for (long value : values) {
            putLong(value);
        }
    }

    /** Writes {@code count} bytes of the array from {@code from} on, after their number. */
    public void putBytes(byte[] values, int from, int count) {
        putInt(count);
        room(count).put(values, from, count);
    }

    /** Writes a text in UTF-8 after its length. */
    public void putText(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        putBytes(utf8, 0, utf8.length);
    }

    /** The number of written bytes. */
    public int size() {
        return bytes.position();
    }

    /** The written bytes. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private ByteBuffer room(int needed) {
        if (bytes.remaining() < needed) {
            int grown = Math.max(bytes.capacity() * 2, bytes.position() + needed);
            bytes = ByteBuffer.wrap(Arrays.copyOf(bytes.array(), grown))
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .position(bytes.position());
        }
        return bytes;
    }
}
