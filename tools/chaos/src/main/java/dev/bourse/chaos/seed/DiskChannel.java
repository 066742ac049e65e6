package dev.bourse.chaos.seed;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** An open file of a {@link SimulatedDisk}. It stays usable after the file was renamed or deleted. */
final class DiskChannel extends FileChannel {
    private final SimulatedDisk.Inode file;
    private final boolean append;
    private long position;

    DiskChannel(SimulatedDisk.Inode file, boolean append) {
        this.file = file;
        this.append = append;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int length = read(into, position);
        position += Math.max(0, length);
        return length;
    }

    @Override
    public int read(ByteBuffer into, long from) throws IOException {
        return open().read(into, from);
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) {
        throw unknown();
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        position = append ? size() : position;
        int before = from.position();
        try {
            return write(from, position);
        } finally {
            position += from.position() - before;
        }
    }

    @Override
    public int write(ByteBuffer from, long at) throws IOException {
        return open().write(from, at);
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        long written = 0;
        for (int i = offset; i < offset + length; i++) {
            written += write(from[i]);
        }
        return written;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long to) {
        position = to;
        return this;
    }

    @Override
    public long size() throws IOException {
        return open().size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        open().truncate(size);
        position = Math.min(position, size);
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        open().force();
    }

    /** A read-only mapping is a copy. */
    @Override
    public MemorySegment map(MapMode mode, long offset, long size, Arena arena) throws IOException {
        if (!mode.equals(MapMode.READ_ONLY)) {
            throw unknown();
        }
        ByteBuffer copy = ByteBuffer.allocate(Math.toIntExact(size));
        read(copy, offset);
        return MemorySegment.ofArray(copy.array());
    }

    @Override
    public long transferTo(long from, long count, WritableByteChannel target) {
        throw unknown();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw unknown();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long from, long size) {
        throw unknown();
    }

    @Override
    public FileLock lock(long from, long size, boolean shared) {
        throw unknown();
    }

    @Override
    public FileLock tryLock(long from, long size, boolean shared) {
        throw unknown();
    }

    @Override
    protected void implCloseChannel() {
        // It holds nothing.
    }

    private SimulatedDisk.Inode open() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        return file;
    }

    static AssertionError unknown() {
        return new AssertionError("the simulated disk does not model this call");
    }
}
