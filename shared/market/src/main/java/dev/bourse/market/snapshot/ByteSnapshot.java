package dev.bourse.market.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A snapshot in an array, for checkpoints that something else stores and protects. A number takes 8 bytes, an integer
 * or a flag 4, and texts are UTF-8. Not thread-safe.
 */
public final class ByteSnapshot extends Snapshot {
    private ByteBuffer bytes;

    private ByteSnapshot(boolean loading, byte[] bytes, ByteOrder order) {
        super(loading);
        this.bytes = ByteBuffer.wrap(bytes).order(order);
    }

    /** Starts an empty snapshot that grows as needed. */
    public static ByteSnapshot saving(ByteOrder order) {
        return new ByteSnapshot(false, new byte[256], order);
    }

    /** Starts to load the result of {@link #toByteArray}. */
    public static ByteSnapshot loading(byte[] bytes, ByteOrder order) {
        return new ByteSnapshot(true, bytes, order);
    }

    /** Returns the version of the cluster in one byte, followed by a value in big-endian order. */
    public static byte[] save(String name, Object value) {
        ByteSnapshot snapshot = saving(ByteOrder.BIG_ENDIAN);
        snapshot.bytes.put((byte) snapshot.useVersion(name, DataVersion.ofCluster()));
        snapshot.value(name, value);
        return snapshot.toByteArray();
    }

    /** Loads the result of {@link #save}, which can be a log entry from before a version switch. */
    public static <T> T load(String name, Class<T> type, byte[] bytes) {
        ByteSnapshot snapshot = loading(bytes, ByteOrder.BIG_ENDIAN);
        snapshot.useDecodableVersion(name, snapshot.room(name, 1).get());
        T value = snapshot.value(name, type, null);
        snapshot.finish();
        return value;
    }

    @Override
    public long number(String name, long value) {
        if (isLoading()) {
            return room(name, Long.BYTES).getLong();
        }
        room(name, Long.BYTES).putLong(value);
        return value;
    }

    @Override
    public int integer(String name, int value) {
        if (isLoading()) {
            return room(name, Integer.BYTES).getInt();
        }
        room(name, Integer.BYTES).putInt(value);
        return value;
    }

    @Override
    public byte[] bytes(String name, byte[] values, int from, int to) {
        int length = count(name, to - from);
        ByteBuffer next = room(name, length);
        if (isLoading()) {
            byte[] loaded = new byte[length];
            next.get(loaded);
            return loaded;
        }
        next.put(values, from, length);
        return values;
    }

    @Override
    public String text(String name, String value) {
        byte[] utf8 = value(name, value.getBytes(StandardCharsets.UTF_8));
        return isLoading() ? new String(utf8, StandardCharsets.UTF_8) : value;
    }

    /** Returns whether an optional last part follows. While saving, the argument decides. */
    public boolean hasMore(boolean saved) {
        return isLoading() ? bytes.hasRemaining() : saved;
    }

    /** Checks that nothing is left to load. */
    public void finish() {
        if (hasMore(false)) {
            throw new SnapshotException("the snapshot has " + bytes.remaining() + " trailing bytes");
        }
    }

    /** Returns the number of bytes that were transferred. */
    public int size() {
        return bytes.position();
    }

    /** Returns a copy of the saved bytes. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private ByteBuffer room(String name, int needed) {
        if (bytes.remaining() < needed) {
            if (isLoading()) {
                throw new SnapshotException("the snapshot of " + bytes.limit() + " bytes is truncated in " + name);
            }
            int grown = Math.max(bytes.capacity() * 2, bytes.position() + needed);
            bytes = ByteBuffer.allocate(grown).order(bytes.order()).put(bytes.flip());
        }
        return bytes;
    }
}
