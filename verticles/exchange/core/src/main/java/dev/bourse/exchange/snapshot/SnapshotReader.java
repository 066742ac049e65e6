package dev.bourse.exchange.snapshot;

import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.market.snapshot.SnapshotException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Reads a snapshot of a {@link SnapshotWriter} and verifies its version, length and checksums. Not thread-safe. */
public final class SnapshotReader extends Snapshot {
    private final BlockInput in;
    private final StateHash hash = new StateHash();
    private final CRC32C checksum = new CRC32C();
    private final byte[] bytes = new byte[SnapshotWriter.BLOCK];
    private final ByteBuffer view = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    private int at;
    private int end;
    private int blocks;
    private long count;

    /** Supplies the bytes of a snapshot in order. */
    @FunctionalInterface
    public interface BlockInput {
        /**
         * Reads up to {@code length} bytes to the start of the array and returns their number. The number is only lower
         * at the end of the snapshot.
         */
        int read(byte[] into, int length);
    }

    /**
     * Opens a snapshot.
     *
     * @throws SnapshotException if the bytes are not a snapshot of this version
     */
    public SnapshotReader(BlockInput in) {
        super(true);
        this.in = in;
        readBytes(Long.BYTES + Integer.BYTES, "the header");
        if (view.getLong(0) != SnapshotWriter.MAGIC) {
            throw new SnapshotException("not a snapshot: invalid magic number");
        }
        int version = view.getInt(Long.BYTES);
        if (version != SnapshotWriter.VERSION) {
            throw new SnapshotException(
                    "the snapshot version must be " + SnapshotWriter.VERSION + ", but is " + version);
        }
    }

    @Override
    public long number(String name, long ignored) {
        long value = 0;
        int shift = 0;
        byte part;
        do {
            if (at == end) {
                nextBlock();
            }
            if (shift >= Long.SIZE) {
                throw new SnapshotException("block " + blocks + " has a number of more than 64 bits");
            }
            part = bytes[at++];
            value |= (part & 0x7FL) << shift;
            shift += 7;
        } while (part < 0);
        long number = (value >>> 1) ^ -(value & 1);
        hash.number(name, number);
        count++;
        return number;
    }

    /**
     * Checks that the snapshot was read completely and is undamaged.
     *
     * @throws SnapshotException if it is not
     */
    public void finish() {
        if (at != end || readHeader() != 0 || view.getInt(Integer.BYTES) != 0) {
            throw new SnapshotException("the snapshot has more data than expected");
        }
        readBytes(2 * Long.BYTES, "the trailer");
        if (view.getLong(0) != count || view.getLong(Long.BYTES) != hash.value()) {
            throw new SnapshotException("the snapshot is damaged: value count or hash mismatch");
        }
    }

    private void nextBlock() {
        int length = readHeader();
        int expected = view.getInt(Integer.BYTES);
        if (length < 1 || length > SnapshotWriter.BLOCK) {
            throw new SnapshotException(
                    length == 0
                            ? "the snapshot ends early"
                            : "the length of block " + blocks + " must be from 1 to " + SnapshotWriter.BLOCK
                                    + ", but is " + length);
        }
        readBytes(length, "block " + blocks);
        checksum.reset();
        checksum.update(bytes, 0, length);
        if ((int) checksum.getValue() != expected) {
            throw new SnapshotException("block " + blocks + " is damaged: checksum mismatch");
        }
        at = 0;
        end = length;
        blocks++;
    }

    private int readHeader() {
        readBytes(SnapshotWriter.BLOCK_HEADER, "block " + blocks);
        return view.getInt(0);
    }

    private void readBytes(int length, String what) {
        int read = in.read(bytes, length);
        if (read != length) {
            throw new SnapshotException("the snapshot is truncated in " + what);
        }
    }
}
