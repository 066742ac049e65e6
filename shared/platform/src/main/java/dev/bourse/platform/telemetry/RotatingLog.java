package dev.bourse.platform.telemetry;

import ch.qos.logback.core.AsyncAppenderBase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;

/**
 * A log file that is renamed to NAME.1, NAME.2, ... when it is full. Logback writes the lines on a separate thread. If
 * too many lines wait, {@link #offer} drops the line, and {@link #put} waits. Lines that cannot be formatted or written
 * are dropped too. All dropped lines are counted. Safe for all threads.
 */
public final class RotatingLog implements AutoCloseable {
    private final RotatingFile file;
    private final AsyncAppenderBase<Line> writer = new AsyncAppenderBase<>();
    /** The maximum number of waiting lines, plus one for the line that is being written. */
    private final int capacity;

    private final Semaphore room;
    private final LongAdder dropped = new LongAdder();
    private volatile boolean closed;

    /** One line, which the writer's thread formats. */
    @FunctionalInterface
    public interface Line {
        /** Appends the line without its end. */
        void append(StringBuilder out);
    }

    /**
     * Opens the file for appending.
     *
     * @param thread the last part of the name of the writer's thread
     * @param maxBytes the size of a full file, 1 or more
     * @param kept the number of full files to keep, 0 or more
     * @param waiting the number of lines that may wait
     * @throws IOException if the file cannot be opened
     */
    public RotatingLog(String thread, Path file, long maxBytes, int kept, int waiting) throws IOException {
        this.capacity = waiting + 1;
        this.room = new Semaphore(capacity);
        this.file = new RotatingFile(file, maxBytes, kept, this::written);
        writer.setContext(this.file.getContext());
        writer.setName(thread);
        writer.setQueueSize(capacity);
        // Closing has no time limit.
        writer.setMaxFlushTime(0);
        writer.addAppender(this.file);
        writer.start();
    }

    /** Adds a line. Returns false if it was dropped, because too many lines wait. */
    public boolean offer(Line line) {
        if (room.tryAcquire()) {
            return add(line);
        }
        dropped.increment();
        return false;
    }

    /** Adds a line, and waits while too many lines wait. Do not call it on an event loop. */
    public void put(Line line) {
        room.acquireUninterruptibly();
        add(line);
    }

    /** The number of dropped lines. */
    public long dropped() {
        return dropped.sum() + file.lost();
    }

    /** Writes the waiting lines and closes the file. Blocks until then. */
    @Override
    public void close() {
        closed = true;
        // Each line returns its permit after it is written.
        room.acquireUninterruptibly(capacity);
        file.flush();
        writer.stop();
        room.release(capacity);
    }

    /** Returns the permit of a line. If no other line waits, it is written to the disk at once. */
    private void written() {
        if (room.availablePermits() == capacity - 1) {
            file.flush();
        }
        room.release();
    }

    private boolean add(Line line) {
        if (closed) {
            room.release();
            dropped.increment();
            return false;
        }
        writer.doAppend(line);
        return true;
    }
}
