package dev.bourse.marketdata.market;

import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Past books of one instrument: the best levels at the end of each second in which the book changed. Seconds are those
 * of the exchange's log. A ring of fixed size. One thread.
 */
public final class BookHistory {
    /** Time between two books in microseconds. */
    public static final long STEP_MICROS = 1_000_000;

    private final @Nullable BookSnapshot[] ring;
    private long count;

    /** @param capacity number of books */
    public BookHistory(int capacity) {
        ring = new BookSnapshot[capacity];
    }

    /** Adds a book, which must be newer than all others. */
    public void add(BookSnapshot snapshot) {
        ring[(int) (count++ % ring.length)] = snapshot;
    }

    /**
     * The newest books, at most {@code limit}, that last changed at {@code fromMicros} or later and before
     * {@code toMicros}, oldest first.
     */
    public List<BookSnapshot> between(long fromMicros, long toMicros, int limit) {
        List<BookSnapshot> found = new ArrayList<>();
        for (long index = count - 1; index >= Math.max(0, count - ring.length) && found.size() < limit; index--) {
            BookSnapshot snapshot = ring[(int) (index % ring.length)];
            if (snapshot == null || snapshot.time() < fromMicros) {
                break;
            }
            if (snapshot.time() < toMicros) {
                found.add(snapshot);
            }
        }
        return found.reversed();
    }

    void transfer(Snapshot snapshot) {
        count = snapshot.number("count", count);
        for (int left = snapshot.count("books", (int) Math.min(count, ring.length)); left > 0; left--) {
            int at = (int) ((count - left) % ring.length);
            ring[at] = snapshot.value("book", BookSnapshot.class, ring[at]);
        }
    }

    /** The time of the oldest book, or {@link Long#MAX_VALUE} if there is none. */
    public long oldest() {
        if (count == 0) {
            return Long.MAX_VALUE;
        }
        BookSnapshot snapshot = ring[(int) (Math.max(0, count - ring.length) % ring.length)];
        return snapshot == null ? Long.MAX_VALUE : snapshot.time();
    }

    /** Whether older books were overwritten. */
    public boolean hasOverwritten() {
        return count > ring.length;
    }
}
