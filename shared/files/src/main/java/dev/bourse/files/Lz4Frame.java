package dev.bourse.files;

import java.io.IOException;
import java.io.InputStream;

/**
 * Unpacks one frame of LZ4, which is how pandas compresses Feather. Its blocks refer to the blocks before them, which
 * lz4-java cannot read. Checksums are passed over, since Arrow writes none.
 */
final class Lz4Frame extends InputStream {
    private static final int MAGIC = 0x184D2204;
    private static final int WINDOW_MASK = 0xffff;
    private static final int LONG_LENGTH = 15;
    private static final int MIN_MATCH = 4;

    private final LittleEndianInput packed;
    private final int checksumBytes;
    private final byte[] window = new byte[WINDOW_MASK + 1];
    private long position;
    private long leftOfBlock;
    private long literals;
    private long matched;
    private int distance;
    /** Of the current sequence, until its match is read. */
    private int token = -1;

    private boolean ended;

    Lz4Frame(LittleEndianInput packed) throws IOException {
        this.packed = packed;
        long magic = packed.unsigned(4);
        long flags = packed.unsigned(2);
        // Version 1 without a dictionary.
        if (magic != MAGIC || (flags & 0xc1) != 0x40) {
            throw new IOException("a buffer is no frame of LZ4");
        }
        this.checksumBytes = (flags & 0x10) == 0 ? 0 : 4;
        packed.bytes((flags & 0x08) == 0 ? 1 : 9);
        beginBlock();
    }

    @Override
    public int read() throws IOException {
        while (literals == 0 && matched == 0 && !ended) {
            advance();
        }
        if (ended) {
            return -1;
        }
        int value;
        if (literals > 0) {
            literals--;
            value = next();
        } else {
            matched--;
            value = window[(int) (position - distance) & WINDOW_MASK] & 0xff;
        }
        window[(int) position++ & WINDOW_MASK] = (byte) value;
        return value;
    }

    /** Unlike the inherited method, this one passes on every failure. */
    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        for (int count = 0; count < length; count++) {
            int value = read();
            if (value < 0) {
                return count == 0 ? -1 : count;
            }
            bytes[from + count] = (byte) value;
        }
        return length;
    }

    /** A sequence is a token, literals and a match. The last one of a block has no match. */
    private void advance() throws IOException {
        if (leftOfBlock == 0) {
            packed.bytes(checksumBytes);
            beginBlock();
        } else if (token < 0) {
            token = next();
            literals = length(token >> 4);
        } else {
            distance = next() | next() << 8;
            matched = length(token & LONG_LENGTH) + MIN_MATCH;
            token = -1;
            if (distance == 0 || distance > position) {
                throw new IOException("LZ4 refers to bytes before its start");
            }
        }
    }

    private void beginBlock() throws IOException {
        long header = packed.unsigned(4);
        ended = header == 0;
        leftOfBlock = header & Integer.MAX_VALUE;
        // The highest bit marks a block that is not compressed.
        literals = header == leftOfBlock ? 0 : leftOfBlock;
        token = -1;
    }

    private long length(int start) throws IOException {
        long length = start;
        for (int more = start == LONG_LENGTH ? 0xff : 0; more == 0xff; length += more) {
            more = next();
        }
        return length;
    }

    private int next() throws IOException {
        if (leftOfBlock-- == 0) {
            throw new IOException("a sequence of LZ4 is longer than its block");
        }
        return (int) packed.unsigned(1);
    }
}
