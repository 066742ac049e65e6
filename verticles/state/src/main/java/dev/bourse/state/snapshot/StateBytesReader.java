package dev.bourse.state.snapshot;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Reads the bytes of a {@link StateBytesWriter}. Every method throws IllegalArgumentException if the bytes end too
 * early. Used by one thread.
 */
public final class StateBytesReader {
    private final ByteBuffer bytes;

    /** Reads from the first byte. */
    public StateBytesReader(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The next 32-bit number. */
    public int getInt() {
        check(Integer.BYTES);
        return bytes.getInt();
    }

    /** The next 64-bit number. */
    public long getLong() {
        check(Long.BYTES);
        return bytes.getLong();
    }

    /** An array of {@code length} longs. Only the first {@code count} are read, the others are 0. */
    public long[] getLongs(int length, int count) {
        if (count < 0 || count > length || length - count > bytes.limit()) {
            throw new IllegalArgumentException(
                    "the saved state has a wrong length: " + count + " of " + length + " numbers");
        }
        check((long) count * Long.BYTES);
        long[] values = new long[length];
        bytes.asLongBuffer().get(values, 0, count);
        bytes.position(bytes.position() + count * Long.BYTES);
        return values;
    }

    /** A text that {@link StateBytesWriter#putText} wrote. */
    public String getText() {
        return new String(getBytes(), StandardCharsets.UTF_8);
    }

    /** Bytes that {@link StateBytesWriter#putBytes} wrote. */
    public byte[] getBytes() {
        int length = getInt();
        check(length);
        byte[] values = new byte[length];
        bytes.get(values);
        return values;
    }

    /** @throws IllegalArgumentException unless everything has been read */
    public void end() {
        if (bytes.hasRemaining()) {
            throw new IllegalArgumentException("the saved state has " + bytes.remaining() + " bytes too many");
        }
    }

    private void check(long needed) {
        if (needed < 0 || needed > bytes.remaining()) {
            throw new IllegalArgumentException(
                    "the saved state is truncated at byte " + bytes.position() + " of " + bytes.limit(),
                    new BufferUnderflowException());
        }
    }
}
