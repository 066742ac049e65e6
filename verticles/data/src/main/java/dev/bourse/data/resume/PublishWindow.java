package dev.bourse.data.resume;

import dev.bourse.platform.flow.StallDetector;
import java.util.ArrayDeque;

/**
 * Decides which batches in the log of a partition are also published. The receiver reads the others from the log, after
 * the next published batch has shown it the gap. The window limits the unacknowledged batches to a number, and to about
 * {@value #MAX_ROWS} ticks. Used by one thread.
 */
public final class PublishWindow {
    /** About half a megabyte per partition. The last batch may exceed it. */
    static final int MAX_ROWS = 16_384;

    private record Published(long sequence, int rows) {}

    private final ArrayDeque<Published> unacknowledged = new ArrayDeque<>();
    private final StallDetector stallDetector = new StallDetector();
    private final long floor;
    private final int capacity;
    private long rows;
    private int newestRows;
    private long newest;
    private long published;
    private long acknowledged;
    private boolean attached;

    /**
     * @param after last batch in the log
     * @param capacity maximum number of published batches that are not acknowledged, 1 or more
     */
    public PublishWindow(long after, int capacity) {
        this(after, 0, capacity);
    }

    /**
     * As {@link #PublishWindow(long, int)}, if batches were lost.
     *
     * @param floor last batch that was lost, since no receiver can acknowledge batches up to it
     */
    public PublishWindow(long after, long floor, int capacity) {
        this.floor = floor;
        this.newest = after;
        this.published = after;
        this.acknowledged = after;
        this.capacity = capacity;
    }

    /** The last batch in the log. */
    public long newest() {
        return newest;
    }

    /** Number of published batches that the receiver has not acknowledged. */
    public long inFlight() {
        return published - acknowledged;
    }

    /** A batch with this number of ticks was appended to the log. Returns whether to publish it. */
    public boolean appended(int size) {
        newest++;
        newestRows = size;
        return publishNewest();
    }

    /**
     * A receiver has attached that has processed all batches up to {@code sequence}. Returns whether to publish the
     * newest one.
     */
    public boolean attached(long sequence) {
        attached = true;
        acknowledged = Math.max(floor, Math.min(sequence, newest));
        published = acknowledged;
        unacknowledged.clear();
        rows = 0;
        return publishNewest();
    }

    /** The receiver has processed all batches up to {@code sequence}. Returns whether to publish the newest one. */
    public boolean acknowledged(long sequence) {
        acknowledged = Math.max(acknowledged, Math.min(sequence, newest));
        published = Math.max(published, acknowledged);
        while (!unacknowledged.isEmpty() && unacknowledged.element().sequence() <= acknowledged) {
            rows -= unacknowledged.remove().rows();
        }
        return publishNewest();
    }

    /** Whether a receiver has attached. */
    public boolean hasReceiver() {
        return attached;
    }

    /** Whether to publish the newest batch again, because nothing was acknowledged since the last call. */
    public boolean checkStalled() {
        boolean silent = stallDetector.look(inFlight(), acknowledged);
        return attached && silent;
    }

    private boolean publishNewest() {
        assert acknowledged <= published && published <= newest : "only what is in the log is published";
        boolean now = attached && newest > published && inFlight() < capacity && rows < MAX_ROWS;
        if (now) {
            published = newest;
            unacknowledged.add(new Published(newest, newestRows));
            rows += newestRows;
        }
        return now;
    }
}
