package dev.bourse.platform.file;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * A file of records that is only appended to or replaced as a whole. Each record has its length and a checksum, so an
 * incomplete end is found and removed. Methods block. Used by one thread at a time.
 */
public final class RecordFile implements Closeable {
    /** Ending of the file that {@link #replace} writes first. */
    public static final String PART = ".part";

    private static final int HEADER = 2 * Integer.BYTES;

    private final Path path;
    private final boolean durable;
    private FileChannel channel;
    private long bytes;

    private RecordFile(Path path, boolean durable, FileChannel channel, long bytes) {
        this.path = path;
        this.durable = durable;
        this.channel = channel;
        this.bytes = bytes;
    }

    /**
     * Opens or creates a file, and passes its complete records to the reader in their order. A power cut can take the
     * last appended records, but nothing that {@link #replace} has written.
     */
    public static RecordFile open(Path path, Consumer<ByteBuffer> reader) throws IOException {
        FileChannel channel =
                PrivateFiles.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(channel.size()));
            int read = 0;
            while (all.hasRemaining() && read >= 0) {
                read = channel.read(all);
            }
            all.flip();
            readRecords(all, reader);
            channel.truncate(all.position());
            channel.position(all.position());
            return new RecordFile(path, /* durable= */ true, channel, all.position());
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    private static void readRecords(ByteBuffer all, Consumer<ByteBuffer> reader) {
        while (hasRecord(all)) {
            int length = all.getInt();
            reader.accept(all.slice(all.position() + Integer.BYTES, length));
            all.position(all.position() + Integer.BYTES + length);
        }
    }

    /**
     * Replaces a file's records with a function of them, as {@link #create} does. The old records are mapped, so large
     * ones take no heap. They are invalid after the call.
     */
    public static void rewrite(Path path, UnaryOperator<List<ByteBuffer>> change, boolean durable) throws IOException {
        try (Arena arena = Arena.ofConfined();
                FileChannel old = PrivateFiles.open(
                        path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            List<ByteBuffer> records = new ArrayList<>();
            readRecords(
                    old.map(FileChannel.MapMode.READ_ONLY, 0, old.size(), arena).asByteBuffer(), records::add);
            createFrom(path, change.apply(records), durable).close();
        }
    }

    /** Size of the file. */
    public long bytes() {
        return bytes;
    }

    /** Appends a record. After a failure, the file is as before. */
    public void append(byte[] written) throws IOException {
        try {
            write(channel, ByteBuffer.wrap(written));
        } catch (IOException failure) {
            channel.truncate(bytes);
            channel.position(bytes);
            throw failure;
        }
        bytes = channel.position();
    }

    /** Waits until all records are on the disk. */
    public void force() throws IOException {
        channel.force(false);
    }

    /** Replaces all records in one step. After a failure, the file is as before. */
    public void replace(List<byte[]> records) throws IOException {
        RecordFile next = create(path, records, durable);
        channel.close();
        channel = next.channel;
        bytes = next.bytes;
    }

    /**
     * Creates a file with all its records in one step, in place of an existing one.
     *
     * @param durable whether this and {@link #replace} wait for the disk. If not, a power cut can leave the file empty
     */
    public static RecordFile create(Path path, List<byte[]> records, boolean durable) throws IOException {
        return createFrom(path, records.stream().map(ByteBuffer::wrap).toList(), durable);
    }

    private static RecordFile createFrom(Path path, List<ByteBuffer> records, boolean durable) throws IOException {
        Path part = path.resolveSibling(path.getFileName() + PART);
        FileChannel next = PrivateFiles.open(
                part, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        try {
            for (ByteBuffer each : records) {
                write(next, each);
            }
            if (durable) {
                AtomicFiles.renameDurably(part, path);
            } else {
                AtomicFiles.rename(part, path);
            }
        } catch (IOException failure) {
            next.close();
            throw failure;
        }
        return new RecordFile(path, durable, next, next.position());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private static boolean hasRecord(ByteBuffer in) {
        if (in.remaining() < HEADER) {
            return false;
        }
        int length = in.getInt(in.position());
        return length >= 0
                && length <= in.remaining() - HEADER
                && in.getInt(in.position() + Integer.BYTES) == checksum(in.slice(in.position() + HEADER, length));
    }

    private static void write(FileChannel out, ByteBuffer written) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER)
                .putInt(written.remaining())
                .putInt(checksum(written.duplicate()))
                .flip();
        while (header.hasRemaining() || written.hasRemaining()) {
            out.write(new ByteBuffer[] {header, written});
        }
    }

    /** The checksum starts with a constant, so that a run of zeros is not taken for a valid record. */
    private static int checksum(ByteBuffer written) {
        CRC32C crc = new CRC32C();
        crc.update(0xB0);
        crc.update(written);
        return (int) crc.getValue();
    }
}
