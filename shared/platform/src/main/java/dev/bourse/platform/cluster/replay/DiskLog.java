package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.file.RecordFile;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.log.PartitionLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The log of one partition in memory and in a file. The file has the whole log, then the changes since. It is rewritten
 * when most of its entries were dropped. Methods block. Safe for all threads.
 */
public final class DiskLog implements Closeable {
    private static final byte WHOLE = 0;
    private static final byte ENTRY = 1;
    private static final byte MARK = 2;
    /** The file is rewritten when it exceeds twice the size of the log plus this number of bytes. */
    private static final long SPARE_BYTES = 1 << 18;

    private final RecordFile file;
    private PartitionLog log = new PartitionLog();
    /** The last entry in the file. */
    private long written;

    /** @param spareBytes size up to which the log keeps entries that the analysis no longer needs */
    DiskLog(Path path, long spareBytes) throws IOException {
        file = RecordFile.open(path, this::restore);
        log.forgetEpochs();
        log.keepTrimmed(spareBytes);
        // A killed process may have left entries that are not on the disk yet.
        file.force();
        written = log.head().last();
    }

    /** Durably writes a log to a file. */
    public static void save(Path path, PartitionLog log) throws IOException {
        RecordFile.create(path, records(log)).close();
    }

    /** Reads the log in a file. It accepts any writer. */
    public static PartitionLog load(Path path) throws IOException {
        try (DiskLog stored = new DiskLog(path, 0)) {
            return stored.log;
        }
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }

    private void restore(ByteBuffer record) {
        byte kind = record.get();
        if (kind == WHOLE) {
            log = PartitionLog.of(rest(record));
            log.forgetEpochs();
            return;
        }
        long sequence = record.getLong();
        if (kind == MARK) {
            log.mark(log.head().epoch(), new LogMark(sequence, rest(record)));
        } else {
            byte[] batch = new byte[record.getInt()];
            record.get(batch);
            log.append(
                    log.head().epoch(),
                    List.of(new LogEntry(sequence, batch, rest(record))),
                    Long.MAX_VALUE,
                    Overflow.DROP_OLDEST);
        }
    }

    synchronized LogHead open(long epoch) {
        log.open(epoch);
        return log.head();
    }

    synchronized AppendResult append(
            long epoch, List<LogEntry> entries, Optional<LogMark> mark, long maxBytes, Overflow overflow)
            throws IOException {
        AppendResult result = log.append(epoch, entries, maxBytes, overflow);
        if (written < log.head().first() - 1) {
            // The log now starts after the end of the file, so appending would leave a gap.
            rewrite();
        }
        for (LogEntry entry : entries) {
            // After a failure of the disk, the caller repeats entries that the log in memory has already.
            if (entry.sequence() > written && entry.sequence() <= result.last()) {
                file.append(
                        ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES + entry.batch().length + entry.note().length)
                                .put(ENTRY)
                                .putLong(entry.sequence())
                                .putInt(entry.batch().length)
                                .put(entry.batch())
                                .put(entry.note())
                                .array());
                written = entry.sequence();
            }
        }
        if (mark.isPresent() && result.outcome() == AppendResult.Outcome.APPENDED) {
            log.mark(epoch, mark.get());
            byte[] bytes = mark.get().bytes();
            file.append(ByteBuffer.allocate(1 + Long.BYTES + bytes.length)
                    .put(MARK)
                    .putLong(mark.get().sequence())
                    .put(bytes)
                    .array());
        }
        file.force();
        rewriteIfLarge();
        return result;
    }

    /** After a failed write, the log in memory has entries that readers must not see yet. */
    synchronized LogSlice read(long after, long maxBytes) {
        LogSlice slice = log.read(after, maxBytes);
        return new LogSlice(
                slice.first(),
                written,
                slice.entries().stream()
                        .filter(entry -> entry.sequence() <= written)
                        .toList());
    }

    synchronized LogHead trim(long sequence) throws IOException {
        log.trim(sequence);
        rewriteIfLarge();
        return log.head();
    }

    synchronized LogHead hold(String reader, long after) {
        log.hold(reader, after);
        return log.head();
    }

    synchronized void elapse(long epoch, long nowMillis) {
        log.elapse(epoch, nowMillis);
    }

    synchronized LogHead head() {
        return log.head();
    }

    private void rewriteIfLarge() throws IOException {
        LogHead head = log.head();
        if (file.bytes() > 2 * (head.bytes() + head.mark().bytes().length) + SPARE_BYTES) {
            rewrite();
        }
    }

    private void rewrite() throws IOException {
        file.replace(records(log));
        written = log.head().last();
    }

    private static List<byte[]> records(PartitionLog log) {
        byte[] whole = log.toBytes();
        return List.of(
                ByteBuffer.allocate(1 + whole.length).put(WHOLE).put(whole).array());
    }

    private static byte[] rest(ByteBuffer record) {
        byte[] rest = new byte[record.remaining()];
        record.get(rest);
        return rest;
    }
}
