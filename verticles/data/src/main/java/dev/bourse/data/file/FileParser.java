package dev.bourse.data.file;

import dev.bourse.data.format.FormatOptions;
import dev.bourse.data.format.RecordFormat;
import dev.bourse.data.format.TickFormat;
import dev.bourse.data.record.FeedReport;
import dev.bourse.data.record.RecordCounters;
import dev.bourse.data.record.RecordVerdict;
import dev.bourse.data.record.SymbolCache;
import dev.bourse.data.record.TickBlock;
import dev.bourse.data.record.TickSink;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Reads and parses a file on the reading thread of {@link FileTicks}. */
final class FileParser implements TickSink {
    private static final int CHUNK = 1 << 17;
    /** Number of bytes in which the format is detected. They include the first line. */
    private static final int HEAD = 4096;

    private final InputStream input;
    private final TickFormat format;
    private final RecordFormat records;
    private final SymbolCache symbols;
    private final RecordCounters counters;
    private final boolean seekable;
    private byte[] buffer;
    private int filledTo;
    /** Byte of the file at which the buffer begins. For {@code startByte}, see {@link TickBlock#startByte}. */
    private long bufferByte;

    private long startByte;
    private long recordsBefore;
    private TickBlock block = new TickBlock();
    private @Nullable BlockingQueue<TickBlock> empty;
    private @Nullable BlockingQueue<TickBlock> filled;
    private Runnable ready = () -> {};
    private volatile @Nullable IOException failure;

    private FileParser(
            InputStream input,
            byte[] head,
            int headSize,
            TickFormat format,
            RecordFormat records,
            SymbolCache symbols,
            RecordCounters counters,
            boolean seekable) {
        this.seekable = seekable;
        this.input = input;
        this.buffer = head;
        this.filledTo = headSize;
        this.format = format;
        this.records = records;
        this.symbols = symbols;
        this.counters = counters;
    }

    /** Creates the parser of a format. */
    @FunctionalInterface
    interface Reader {
        /** @throws IllegalArgumentException if the options lack what the format needs */
        RecordFormat of(TickFormat format, FormatOptions details, SymbolCache symbols);
    }

    static FileParser open(Path path, FileOptions options) throws IOException {
        return open(path, options, TickFormat::reader);
    }

    static FileParser open(Path path, FileOptions options, Reader reader) throws IOException {
        InputStream input = content(path);
        try {
            byte[] head = new byte[CHUNK];
            int size = Math.max(0, input.readNBytes(head, 0, HEAD));
            Optional<TickFormat> found = options.format().or(() -> TickFormat.detect(head, size));
            TickFormat format = found.orElseThrow(() -> new IOException(path + " has an unknown format, known are "
                    + TickFormat.descriptions() + ". You can also set the format"));
            FormatOptions details = options.details()
                    .orDate(TickFormat.dateIn(path.getFileName().toString()));
            SymbolCache symbols = new SymbolCache(details.instruments());
            RecordFormat records = reader.of(format, details, symbols);
            boolean seekable = !(input instanceof GZIPInputStream) && records.canRestart();
            if (options.startByte() == 0) {
                RecordCounters counters = new RecordCounters(options.rejections());
                return new FileParser(input, head, size, format, records, symbols, counters, seekable);
            }
            boolean begun = seekable && records.begin(head, size);
            int kept = seek(input, path, options.startByte(), head, size, begun);
            RecordCounters counters = new RecordCounters(options.rejections(), options.recordsBefore());
            FileParser parser = new FileParser(input, head, kept, format, records, symbols, counters, true);
            parser.bufferByte = options.startByte();
            return parser;
        } catch (IOException | RuntimeException unreadable) {
            input.close();
            throw unreadable;
        }
    }

    /**
     * Moves to the start of an earlier reading. The first bytes of the file are already in {@code head[0, read)}.
     *
     * @return number of bytes at the front of {@code head} that follow the new position
     */
    private static int seek(InputStream input, Path path, long to, byte[] head, int read, boolean possible)
            throws IOException {
        if (!possible || to > Files.size(path)) {
            throw new IOException(path + " has changed, reading cannot continue at byte " + to);
        }
        if (to >= read) {
            input.skipNBytes(to - read);
            return 0;
        }
        int kept = read - (int) to;
        System.arraycopy(head, (int) to, head, 0, kept);
        return kept;
    }

    TickFormat format() {
        return format;
    }

    FeedReport report() {
        return counters.report();
    }

    /** Call before {@link #run}. */
    void readyHandler(Runnable handler) {
        ready = handler;
    }

    void throwFailure() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    /** Reads the whole file on the calling thread, for parsers that produce no ticks. */
    void readThrough() throws IOException {
        try (input) {
            readAll();
        }
    }

    /** Closes the file without reading it. */
    void close() throws IOException {
        input.close();
    }

    /** Reads the whole file. The last block is empty. */
    void run(BlockingQueue<TickBlock> emptyBlocks, BlockingQueue<TickBlock> filledBlocks) {
        empty = emptyBlocks;
        filled = filledBlocks;
        try (input) {
            readAll();
            if (block.size() > 0) {
                handOver();
            }
        } catch (ClosedByInterruptException | Closed closed) {
            return;
        } catch (IOException broken) {
            failure = broken;
            if (block.size() > 0 && !Thread.currentThread().isInterrupted()) {
                filledBlocks.add(block);
            }
        }
        filledBlocks.add(new TickBlock());
        ready.run();
    }

    @Override
    public void tick(int instrument, long time, long price, long size, int flags) {
        if (block.isFull()) {
            handOver();
        }
        if (block.size() == 0) {
            block.startsAt(startByte, recordsBefore);
        }
        block.add(instrument, time, price, size, flags, counters.records() + 1);
        counters.ticks(1);
    }

    private void readAll() throws IOException {
        boolean end = false;
        while (true) {
            symbols.refresh();
            if (seekable && records.canRestart()) {
                startByte = bufferByte;
                recordsBefore = counters.records();
            }
            int taken = records.take(buffer, 0, filledTo, end, this, counters);
            bufferByte += taken;
            if (end) {
                return;
            }
            makeRoom(taken);
            int read = readSome();
            end = read < 0;
            filledTo += Math.max(read, 0);
        }
    }

    /** The records of a truncated gzip file are read up to its end. The missing rest counts as one truncated record. */
    private int readSome() throws IOException {
        try {
            return input.read(buffer, filledTo, buffer.length - filledTo);
        } catch (EOFException cut) {
            counters.count(RecordVerdict.TRUNCATED, buffer, 0, 0);
            return -1;
        }
    }

    /** Moves the remaining bytes to the front. Enlarges the buffer up to the window of the format. */
    private void makeRoom(int taken) {
        int left = filledTo - taken;
        byte[] target = left > buffer.length / 2
                ? new byte[Math.min(buffer.length * 2, Math.max(buffer.length, records.window() + CHUNK))]
                : buffer;
        System.arraycopy(buffer, taken, target, 0, left);
        buffer = target;
        filledTo = left;
    }

    private void handOver() {
        BlockingQueue<TickBlock> to = filled;
        BlockingQueue<TickBlock> from = empty;
        if (to == null || from == null) {
            throw new IllegalStateException("ticks before the call of run");
        }
        try {
            to.put(block);
            ready.run();
            block = from.take();
        } catch (InterruptedException closed) {
            throw new Closed();
        }
    }

    private static InputStream content(Path path) throws IOException {
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new IOException(path + " is not a readable file");
        }
        BufferedInputStream raw = new BufferedInputStream(Files.newInputStream(path), 1 << 16);
        raw.mark(2);
        byte[] magic = raw.readNBytes(2);
        raw.reset();
        boolean gzipped = Arrays.equals(magic, new byte[] {0x1f, (byte) 0x8b});
        return gzipped ? new GZIPInputStream(raw, 1 << 16) : raw;
    }

    /** Leaves the parser after the consumer has closed. */
    private static final class Closed extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Closed() {
            super("closed by the consumer", null, false, false);
        }
    }
}
