package dev.bourse.platform.flow;

import java.util.ArrayDeque;

/**
 * The batches in flight to one observer. With {@link #MAX_BATCHES} batches or {@link #MAX_ROWS} rows in flight, the
 * owner sends no further ones. When there is room again, one batch replaces those that were withheld. So a slow, paused
 * or dead observer has a bounded cost. Used by one thread.
 */
public final class ObserverWindow {
    /** Maximum number of batches in flight. */
    public static final int MAX_BATCHES = 32;

    /** Number of rows in flight after which no further batch is sent. The last batch may exceed it. */
    public static final int MAX_ROWS = 1_024;

    private final ArrayDeque<Sent> sent = new ArrayDeque<>(MAX_BATCHES);
    private long last;
    private int rows;
    private boolean behind;
    private long acknowledgedMillis;

    private record Sent(long sequence, int rows) {}

    /**
     * Creates the window of a new observer.
     *
     * @param last the newest batch. The observer gets the batches after it
     * @param nowMillis a monotonic clock
     */
    public ObserverWindow(long last, long nowMillis) {
        this.last = last;
        this.acknowledgedMillis = nowMillis;
    }

    /** Whether another batch may be sent. */
    public boolean hasRoom() {
        return sent.size() < MAX_BATCHES && rows < MAX_ROWS;
    }

    /** Adds a batch that is being sent. It is the next one, or replaces all batches after {@link #last()}. */
    public void sent(long sequence, int batchRows) {
        if (!hasRoom() || sequence <= last) {
            throw new IllegalStateException(
                    "batch " + sequence + " sent after " + last + " with " + rows + " rows in flight");
        }
        last = sequence;
        rows += batchRows;
        behind = false;
        sent.add(new Sent(sequence, batchRows));
    }

    /** Notes that a batch was not sent. */
    public void withhold() {
        behind = true;
    }

    /** Whether batches were withheld and not replaced yet. */
    public boolean behind() {
        return behind;
    }

    /** Takes an acknowledgement of all batches up to {@code upTo}. */
    public void acknowledged(long upTo, long nowMillis) {
        acknowledgedMillis = Math.max(acknowledgedMillis, nowMillis);
        while (!sent.isEmpty() && sent.element().sequence() <= upTo) {
            rows -= sent.remove().rows();
        }
    }

    /** The last sent batch. */
    public long last() {
        return last;
    }

    /** Number of rows in flight. */
    public int rows() {
        return rows;
    }

    /** Whether batches are in flight and no acknowledgement has arrived for this time. */
    public boolean silentFor(long millis, long nowMillis) {
        return !sent.isEmpty() && nowMillis - acknowledgedMillis >= millis;
    }
}
