package dev.bourse.exchange.snapshot;

import dev.bourse.market.snapshot.Snapshot;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Writes the numbers of a state as blocks of bytes, for a file or a log. Each block starts with its length and
 * checksum.
 *
 * <p>A snapshot starts with a magic word and the version of the format. It ends with a block of length 0, followed by
 * the count and the hash of all numbers, so that a truncated snapshot is detected. Numbers have variable length, and
 * small ones take one byte. Not thread-safe.
 */
public final class SnapshotWriter extends Snapshot {
    /** The first eight bytes of a snapshot. */
    static final long MAGIC = 0x4E_53_45_53_52_55_4F_42L;
    /** Version of the block format. The content of the blocks has a version of its own. */
    static final int VERSION = 1;
    /** Maximum number of bytes in a block, without its length and checksum. */
    static final int BLOCK = 1 << 16;

    static final int BLOCK_HEADER = 2 * Integer.BYTES;
    private static final int LONGEST_NUMBER = 10;

    private final BlockOutput out;
    private final StateHash hash = new StateHash();
    private final CRC32C checksum = new CRC32C();
    private final byte[] bytes = new byte[BLOCK_HEADER + BLOCK];
    private final ByteBuffer view = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    private int end = BLOCK_HEADER;
    private long count;

    /** Receives the blocks of a snapshot in order. */
    @FunctionalInterface
    public interface BlockOutput {
        /** Receives the first {@code length} bytes of an array that is reused after the call. */
        void write(byte[] block, int length);
    }

    /** Starts a snapshot and writes its first words. */
    public SnapshotWriter(BlockOutput out) {
        super(false);
        this.out = out;
        view.putLong(0, MAGIC).putInt(Long.BYTES, VERSION);
        out.write(bytes, Long.BYTES + Integer.BYTES);
    }

    @Override
    public long number(String name, long value) {
        hash.number(name, value);
        count++;
        if (end > bytes.length - LONGEST_NUMBER) {
            flush();
        }
        // Zigzag encoding keeps numbers near zero short, whether they are positive or negative.
        long rest = (value << 1) ^ (value >> (Long.SIZE - 1));
        while ((rest & ~0x7FL) != 0) {
            bytes[end++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[end++] = (byte) rest;
        return value;
    }

    /** Writes the remaining numbers and the end of the snapshot. */
    public void finish() {
        if (end > BLOCK_HEADER) {
            flush();
        }
        view.putInt(0, 0).putInt(Integer.BYTES, 0);
        view.putLong(BLOCK_HEADER, count).putLong(BLOCK_HEADER + Long.BYTES, hash.value());
        out.write(bytes, BLOCK_HEADER + 2 * Long.BYTES);
    }

    private void flush() {
        int length = end - BLOCK_HEADER;
        checksum.reset();
        checksum.update(bytes, BLOCK_HEADER, length);
        view.putInt(0, length).putInt(Integer.BYTES, (int) checksum.getValue());
        out.write(bytes, end);
        end = BLOCK_HEADER;
    }
}
