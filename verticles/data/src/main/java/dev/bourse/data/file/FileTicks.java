package dev.bourse.data.file;

import dev.bourse.data.format.TickFormat;
import dev.bourse.data.record.FeedReport;
import dev.bourse.data.record.TickBlock;
import dev.bourse.data.record.TickSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The ticks of one recorded file, plain or gzipped, in the order of the file. A separate thread reads, unzips and
 * parses some blocks ahead. Used by one thread.
 *
 * <pre>{@code
 * try (FileTicks ticks = FileTicks.open(path, FileOptions.of(instruments))) {
 *     for (TickBlock block = ticks.next(); block != null; block = ticks.next()) {
 *         ... block.instrument(i), block.time(i), block.price(i), block.size(i) ...
 *         ticks.recycle(block);
 *     }
 *     ticks.report();
 * }
 * }</pre>
 */
public final class FileTicks implements AutoCloseable {
    private final ArrayBlockingQueue<TickBlock> filled;
    private final ArrayBlockingQueue<TickBlock> empty;
    private final FileParser reading;
    private final Thread thread;
    private boolean ended;

    private FileTicks(FileParser reading, int blocksAhead) {
        this.reading = reading;
        this.filled = new ArrayBlockingQueue<>(blocksAhead + 2);
        this.empty = new ArrayBlockingQueue<>(blocksAhead + 2);
        for (int block = 0; block < blocksAhead; block++) {
            empty.add(new TickBlock());
        }
        this.thread = Thread.ofPlatform().daemon().name("file-ticks").unstarted(() -> reading.run(empty, filled));
    }

    /**
     * Opens the file and starts to read it.
     *
     * @throws IOException if the file cannot be read or has an unknown format
     * @throws IllegalArgumentException if the format needs a date and there is none
     */
    public static FileTicks open(Path path, FileOptions options) throws IOException {
        return open(path, options, () -> {});
    }

    /**
     * As {@link #open(Path, FileOptions)}.
     *
     * @param ready called on the reading thread when a block is ready or the file has ended
     */
    public static FileTicks open(Path path, FileOptions options, Runnable ready) throws IOException {
        FileParser reading = FileParser.open(path, options);
        reading.readyHandler(ready);
        FileTicks ticks = new FileTicks(reading, options.blocksAhead());
        ticks.thread.start();
        return ticks;
    }

    /** The format of the file. */
    public TickFormat format() {
        return reading.format();
    }

    /**
     * The next block, with at least one tick. Waits for it. Null at the end of the file.
     *
     * @throws IOException if reading has failed
     */
    public @Nullable TickBlock next() throws IOException, InterruptedException {
        if (ended) {
            return null;
        }
        TickBlock block = filled.take();
        if (block.size() > 0) {
            return block;
        }
        ended = true;
        reading.throwFailure();
        return null;
    }

    /**
     * The next block if one is ready, otherwise null. Never waits. {@link #ended} tells whether more blocks will
     * follow.
     */
    public @Nullable TickBlock poll() throws IOException {
        TickBlock block = ended ? null : filled.poll();
        if (block == null || block.size() > 0) {
            return block;
        }
        ended = true;
        reading.throwFailure();
        return null;
    }

    /** Whether {@link #next} or {@link #poll} has reached the end of the file. */
    public boolean ended() {
        return ended;
    }

    /** Returns a block for reuse. The caller must not use it any more. */
    public void recycle(TickBlock block) {
        block.clear();
        empty.add(block);
    }

    /** Passes all remaining ticks to the sink. */
    public void forEach(TickSink sink) throws IOException, InterruptedException {
        for (TickBlock block = next(); block != null; block = next()) {
            for (int index = 0; index < block.size(); index++) {
                sink.tick(
                        block.instrument(index),
                        block.time(index),
                        block.price(index),
                        block.size(index),
                        block.flags(index));
            }
            recycle(block);
        }
    }

    /** The counts so far, which are complete at the end of the file. Safe for all threads. */
    public FeedReport report() {
        return reading.report();
    }

    /** Stops reading without waiting for the thread. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
