package dev.bourse.files;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads numbers whose lowest byte comes first from a stream of a known length. Used by one thread. */
final class LittleEndianInput {
    private static final int BUFFER_BYTES = 1 << 13;

    private final InputStream input;
    private final byte[] buffer;
    private long left;
    private int at;
    private int filled;

    LittleEndianInput(InputStream input, long length) {
        this.input = input;
        this.left = length;
        this.buffer = new byte[Math.clamp(length, 0, BUFFER_BYTES)];
    }

    /** How many bytes are still to be read. */
    long remaining() {
        return left + filled - at;
    }

    /** The next number of up to eight bytes. */
    long unsigned(int bytes) throws IOException {
        long value = 0;
        for (int shift = 0; shift < bytes * Byte.SIZE; shift += Byte.SIZE) {
            value |= (next() & 0xffL) << shift;
        }
        return value;
    }

    /** The next number of up to eight bytes, in two's complement. */
    long signed(int bytes) throws IOException {
        int unused = Long.SIZE - bytes * Byte.SIZE;
        return unsigned(bytes) << unused >> unused;
    }

    byte[] bytes(int count) throws IOException {
        byte[] bytes = new byte[count];
        for (int index = 0; index < count; index++) {
            bytes[index] = next();
        }
        return bytes;
    }

    void skip(long count) throws IOException {
        for (long done = 0; done < count; done++) {
            next();
        }
    }

    private byte next() throws IOException {
        if (at == filled) {
            at = 0;
            filled = input.readNBytes(buffer, 0, Math.clamp(left, 0, buffer.length));
            left -= filled;
            if (filled == 0) {
                throw new EOFException("a buffer ends too early");
            }
        }
        return buffer[at++];
    }
}
