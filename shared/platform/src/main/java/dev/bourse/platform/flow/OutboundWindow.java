package dev.bourse.platform.flow;

import dev.bourse.market.message.Batch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sender's window of unacknowledged batches. It is full with {@code capacity} batches or {@value #MAX_ROWS} rows,
 * and the sender must wait until there is room. So a slow or absent receiver slows the sender down, and memory use
 * stays bounded. Used by one thread.
 */
public final class OutboundWindow<B extends Batch> {
    /** With states of 250 bytes, a full window has 1 MB. The last batch may exceed it. */
    static final int MAX_ROWS = 4_096;

    private final long epoch;
    private final int capacity;
    private final ArrayDeque<B> unacknowledged;
    /** Acknowledged batches that directly precede the unacknowledged ones. */
    private final ArrayDeque<B> retained = new ArrayDeque<>();

    private int maxRetained;
    private long retainedRows;
    private long retainedFrom;
    private long rows;
    private long lastSequence;

    /**
     * Creates the window of a partition's owner.
     *
     * @param epoch the owner's epoch
     * @param after sequence of the last batch that an earlier owner sent, or 0
     * @param capacity maximum number of batches in flight, 1 or more
     */
    public OutboundWindow(long epoch, long after, int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity must be 1 or more, but is '" + capacity + "'");
        }
        this.epoch = epoch;
        this.lastSequence = after;
        this.capacity = capacity;
        this.unacknowledged = new ArrayDeque<>(Math.min(capacity, 64));
    }

    /**
     * Keeps up to {@code maxRows} rows of acknowledged batches, for a receiver that restarts from its checkpoint. The
     * oldest are dropped first.
     */
    public void retain(int maxRows) {
        maxRetained = maxRows;
    }

    public long epoch() {
        return epoch;
    }

    public boolean hasRoom() {
        return unacknowledged.size() < capacity && rows < MAX_ROWS;
    }

    /** Number of batches in flight. */
    public int inFlight() {
        return unacknowledged.size();
    }

    /** Sequence of the next batch. */
    public long nextSequence() {
        return lastSequence + 1;
    }

    /**
     * Adds a batch that is being sent.
     *
     * @throws IllegalStateException if the window is full or the batch does not have the next sequence
     */
    public void sent(B batch) {
        if (!hasRoom()) {
            throw new IllegalStateException(
                    "the window is full with " + unacknowledged.size() + " batches of " + rows + " rows");
        }
        if (batch.header().sequence() != nextSequence() || batch.header().epoch() != epoch) {
            throw new IllegalStateException("batch " + batch.header() + " sent, expected sequence " + nextSequence());
        }
        lastSequence++;
        unacknowledged.add(batch);
        rows += batch.size();
    }

    /**
     * Removes all batches up to {@code sequence} from the window, because the receiver has applied them. Returns their
     * number. Acknowledgements of another epoch are ignored.
     */
    public int acknowledged(long ofEpoch, long sequence) {
        int freed = 0;
        while (ofEpoch == epoch
                && !unacknowledged.isEmpty()
                && unacknowledged.element().header().sequence() <= sequence) {
            B batch = unacknowledged.remove();
            rows -= batch.size();
            freed++;
            if (batch.header().sequence() >= retainedFrom) {
                retained.add(batch);
                retainedRows += weight(batch);
            }
        }
        while (retainedRows > maxRetained) {
            dropRetained();
        }
        return freed;
    }

    /** Drops acknowledged batches up to {@code sequence}, because the receiver never requests them again. */
    public void forget(long sequence) {
        while (!retained.isEmpty() && retained.element().header().sequence() <= sequence) {
            dropRetained();
        }
    }

    /** An empty batch counts as one row, because it takes memory too. */
    private static long weight(Batch batch) {
        return Math.max(1, batch.size());
    }

    private void dropRetained() {
        retainedRows -= weight(retained.remove());
    }

    /** Sequence of the oldest batch that this window still has. If it has none, that of the next batch. */
    public long firstHeld() {
        return retained.isEmpty()
                ? firstUnacknowledged()
                : retained.element().header().sequence();
    }

    /** Sequence of the oldest unacknowledged batch. If there is none, that of the next batch. */
    public long firstUnacknowledged() {
        return unacknowledged.isEmpty()
                ? nextSequence()
                : unacknowledged.element().header().sequence();
    }

    /**
     * Skips unsent batches that are lost. The next batch gets {@code sequence}.
     *
     * @throws IllegalArgumentException if a batch with that sequence was sent already
     */
    public void skipTo(long sequence) {
        if (sequence < nextSequence()) {
            throw new IllegalArgumentException(
                    "sequence must be " + nextSequence() + " or more, but is '" + sequence + "'");
        }
        if (sequence > nextSequence()) {
            // Otherwise the held batches would end before the gap, and the receiver would request the others forever.
            forget(lastSequence);
            retainedFrom = sequence;
        }
        lastSequence = sequence - 1;
    }

    /** The last sent batch, unless it was acknowledged. */
    public Optional<B> newest() {
        return Optional.ofNullable(unacknowledged.peekLast());
    }

    /** The held batches from {@code from} on, to send them again. */
    public List<B> from(long from) {
        return Stream.concat(retained.stream(), unacknowledged.stream())
                .filter(batch -> batch.header().sequence() >= from)
                .toList();
    }
}
