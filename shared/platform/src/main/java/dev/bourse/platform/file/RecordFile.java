package dev.bourse.platform.file;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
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

    private FileChannel channel;
    private long bytes;

    private RecordFile(Path path, FileChannel channel, long bytes) {
        this.path = path;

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
            return new RecordFile(path, channel, all.position());
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    /** Passes on the records in a buffer, and leaves its position at the first unreadable one. */
    public static void readRecords(ByteBuffer all, Consumer<ByteBuffer> reader) {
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
    public static void rewrite(Path path, UnaryOperator<List<ByteBuffer>> change) throws IOException {
        try (Arena arena = Arena.ofConfined();
                FileChannel old = PrivateFiles.open(
                        path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            List<ByteBuffer> records = new ArrayList<>();
            readRecords(
                    old.map(FileChannel.MapMode.READ_ONLY, 0, old.size(), arena).asByteBuffer(), records::add);
            createFrom(path, change.apply(records)).close();
        }
    }

    /** Searches the rest of a buffer for a readable record that starts with a matching number. */
    public static boolean containsRecord(ByteBuffer rest, LongPredicate firstLong) {
        return IntStream.rangeClosed(rest.position(), rest.limit() - HEADER - Long.BYTES)
                .anyMatch(at -> firstLong.test(rest.getLong(at + HEADER))
                        && hasRecord(rest.duplicate().position(at)));
    }

    /** Appends a record to an existing file, and fsyncs it. After a failure, the file must not be appended to again. */
    public static void appendDurably(Path path, byte[] record) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            write(file, ByteBuffer.wrap(record));
            file.force(false);
        }
    }

    /** Size of the file. */
    public long bytes() {
        return bytes;
    }

    /** Appends records. After a failure, the file is as before. */
    public void append(byte[]... records) throws IOException {
        try {
            for (byte[] each : records) {
                write(channel, ByteBuffer.wrap(each));
            }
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
        RecordFile next = create(path, records);
        channel.close();
        channel = next.channel;
        bytes = next.bytes;
    }

    /** Durably creates a file with all its records in one step, in place of an existing one. */
    public static RecordFile create(Path path, List<byte[]> records) throws IOException {
        return createFrom(path, records.stream().map(ByteBuffer::wrap).toList());
    }

    private static RecordFile createFrom(Path path, List<ByteBuffer> records) throws IOException {
        Path part = path.resolveSibling(path.getFileName() + PART);
        FileChannel next = PrivateFiles.open(
                part, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        try {
            for (ByteBuffer each : records) {
                write(next, each);
            }
            AtomicFiles.renameDurably(part, path);
        } catch (IOException failure) {
            next.close();
            Files.deleteIfExists(part);
            throw failure;
        }
        return new RecordFile(path, next, next.position());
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
