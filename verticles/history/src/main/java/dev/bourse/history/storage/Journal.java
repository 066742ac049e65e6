package dev.bourse.history.storage;

import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.Segments;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * The newest rows of one table as text files. Rows and the position of their source are appended together, so a source
 * continues exactly after its last row, even if the process was killed. From time to time, a new file begins. It starts
 * with the position, so that older files can be converted and deleted. Methods block. Used by one thread.
 */
public final class Journal implements Closeable {
    /** A file has at most about this size. */
    private static final long MAX_BYTES = 256L << 20;

    private static final int TAIL_BYTES = 1 << 16;

    private final Path folder;
    private long segment;
    private FileChannel channel;
    private long bytes;
    private boolean hasRows;
    private String position;

    private Journal(Path folder, long segment, Recovered recovered) {
        this.folder = folder;
        this.segment = segment;
        this.channel = recovered.channel();
        this.bytes = recovered.bytes();
        this.hasRows = recovered.hasRows();
        this.position = recovered.position();
    }

    private record Recovered(FileChannel channel, long bytes, boolean hasRows, String position) {}

    /** Opens the newest file of a table and removes an incomplete end, or starts the first file. */
    public static Journal open(HistoryFolder history, HistoryTable table) throws IOException {
        history.declare(table);
        Path folder = history.journal(table.wireName());
        List<String> names = history.journalNames(table.wireName());
        if (names.isEmpty()) {
            long first = history.lastConverted(table.wireName()) + 1;
            return new Journal(folder, first, create(folder, first, ""));
        }
        Path newest = folder.resolve(names.getLast());
        return new Journal(folder, Segments.of(names.getLast()).orElseThrow().first(), recover(newest));
    }

    /** The last position in a table's files, or an empty string. Any process can call it. */
    static String position(HistoryFolder history, HistoryTable table) throws IOException {
        List<String> names = history.journalNames(table.wireName());
        if (names.isEmpty()) {
            return "";
        }
        try (FileChannel channel =
                FileChannel.open(history.journal(table.wireName()).resolve(names.getLast()))) {
            return lastCommit(channel, channel.size()).map(Recovered::position).orElse("");
        } catch (NoSuchFileException converted) {
            return position(history, table);
        }
    }

    /** The position of the source after the last row, empty at the first start. */
    public String position() {
        return position;
    }

    /** The number of the newest file. */
    public long segment() {
        return segment;
    }

    /** Bytes in the newest file. */
    public long bytes() {
        return bytes;
    }

    /**
     * Appends rows in one write. After a failure, the file is as before.
     *
     * @param rows complete lines
     * @param after the position of the source after these rows. It has no line ends
     */
    public void append(CharSequence rows, String after) throws IOException {
        try {
            write(channel, rows + commit(after));
        } catch (IOException failure) {
            channel.truncate(bytes);
            channel.position(bytes);
            throw failure;
        }
        bytes = channel.position();
        hasRows |= !rows.isEmpty();
        position = after;
    }

    /** Makes the rows and the position survive a power loss. */
    public void sync() throws IOException {
        channel.force(false);
    }

    /** Starts a new file if the newest one has rows. Returns whether it did. */
    public boolean roll() throws IOException {
        if (!hasRows) {
            return false;
        }
        channel.force(false);
        Recovered next = create(folder, segment + 1, position);
        channel.close();
        segment++;
        channel = next.channel();
        bytes = next.bytes();
        hasRows = false;
        return true;
    }

    /** Whether the newest file is so large that a new one should begin. */
    public boolean isFull() {
        return bytes > MAX_BYTES;
    }

    @Override
    public void close() throws IOException {
        channel.force(false);
        channel.close();
    }

    private static String commit(String position) {
        return HistorySql.COMMENT + position + "\n";
    }

    private static Recovered create(Path folder, long segment, String position) throws IOException {
        String name = Segments.number(segment);
        Path part = folder.resolve(name + ".part");
        FileChannel channel = PrivateFiles.open(
                part, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        write(channel, commit(position));
        AtomicFiles.renameDurably(part, folder.resolve(name + HistoryFiles.TEXT));
        return new Recovered(channel, channel.position(), false, position);
    }

    /** The length of a file up to its first zero. A power cut leaves zeros where a write has not reached the disk. */
    private static long written(FileChannel channel) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(TAIL_BYTES);
        long length = 0;
        while (channel.read(block.clear(), length) > 0) {
            for (block.flip(); block.hasRemaining(); length++) {
                if (block.get() == 0) {
                    return length;
                }
            }
        }
        return length;
    }

    /** Finds the last position in the intact part of a file, and removes everything after it. */
    private static Recovered recover(Path file) throws IOException {
        FileChannel channel = PrivateFiles.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
        Optional<Recovered> found = lastCommit(channel, written(channel));
        if (found.isEmpty()) {
            channel.close();
            throw new IOException(file + " has no saved position. Move it aside to start a new history");
        }
        channel.truncate(found.get().bytes).position(found.get().bytes);
        return found.get();
    }

    private static Optional<Recovered> lastCommit(FileChannel channel, long size) throws IOException {
        for (long length = Math.min(TAIL_BYTES, size); ; length = Math.min(2 * length, size)) {
            ByteBuffer tail = ByteBuffer.allocate(Math.toIntExact(length));
            while (tail.hasRemaining() && channel.read(tail, size - length + tail.position()) >= 0) {}
            String text = new String(tail.array(), StandardCharsets.ISO_8859_1);
            int end = text.lastIndexOf('\n');
            int start = text.lastIndexOf(HistorySql.COMMENT, end);
            while (start >= 0 && text.indexOf('\n', start) < 0) {
                start = text.lastIndexOf(HistorySql.COMMENT, start - 1);
            }
            if (start >= 0) {
                int lineEnd = text.indexOf('\n', start);
                long until = size - length + lineEnd + 1;
                boolean hasRows = until > lineEnd - start + 1;
                return Optional.of(new Recovered(channel, until, hasRows, text.substring(start + 1, lineEnd)));
            }
            if (length == size) {
                return Optional.empty();
            }
        }
    }

    private static void write(FileChannel channel, String text) throws IOException {
        ByteBuffer out = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (out.hasRemaining()) {
            channel.write(out);
        }
    }
}
