package dev.bourse.exchange.core;

import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * The ids that accounts chose for their orders or transfers. The table knows the ids of all open orders, and a minimum
 * number of the latest ids, whether their orders are open or not.
 *
 * <p>Each id has an <em>entry</em> with a fixed number. A new id replaces the oldest one whose order is closed, so the
 * memory only depends on the number of open orders. Consecutive ids are next to each other in memory. A full table
 * doubles its capacity. Not thread-safe.
 */
final class ClientIds {
    /** Default number of latest ids that a table knows. */
    static final int DEFAULT_KEPT = 100_000;
    /** Means that there is no entry. */
    static final int NONE = -1;

    private static final int MIN_CAPACITY = 64;
    /** Value of an entry without an open order. */
    private static final int CLOSED = 0;

    private final OutputNumbering numbering;
    private final ClientIdIndex index = new ClientIdIndex(this);
    /** For each entry: the longs of its id, then the longs of the owner. */
    private long[] words = {};

    private final int width;
    private final int kept;
    /** For each entry: its slot in the index. */
    private int[] slots = {};
    /** For each entry: the number of the open order plus 1, or {@link #CLOSED}. */
    private int[] orders = {};
    /** Reused for ids that are read from their entries. */
    private final ClientId known = new ClientId();
    /** The first entry that was never used. */
    private int end;
    /** The entry from which the search for a closed one starts. */
    private int oldest;

    private int open;
    private long seed;

    /**
     * Creates an empty table.
     *
     * @param more number of longs for each id that belong to the owner
     * @param kept minimum number of latest ids that the table knows
     */
    ClientIds(OutputNumbering numbering, int more, int kept) {
        this.numbering = numbering;
        this.kept = kept;
        width = ClientId.WORDS + more;
        resize(MIN_CAPACITY);
    }

    /** Returns the entry of an id, or {@link #NONE}. */
    int find(ClientId id) {
        id.hash = id.hash(seed);
        return index.find(id, id.hash);
    }

    /**
     * Adds the id of an open order and returns its entry. The caller must have looked for the id with {@link #find}
     * just before.
     */
    int add(ClientId id, int order) {
        int entry = add(id);
        orders[entry] = order + 1;
        open++;
        return entry;
    }

    /**
     * Adds an id without an order and returns its entry. The caller must have looked for the id with {@link #find} just
     * before.
     */
    int add(ClientId id) {
        long seedBefore = seed;
        int entry = room();
        if (seed != seedBefore) {
            id.hash = id.hash(seed);
        }
        int at = entry * width;
        words[at] = id.first;
        words[at + 1] = id.second;
        words[at + 2] = id.third;
        words[at + 3] = id.fourth;
        words[at + 4] = id.last;
        slots[entry] = index.add(entry, id.hash);
        return entry;
    }

    /** Returns the number of the open order of an entry, or -1. */
    int order(int entry) {
        return orders[entry] - 1;
    }

    /** Marks the order of an entry as closed. */
    void close(int entry) {
        orders[entry] = CLOSED;
        open--;
    }

    /** Returns a long of an entry. The longs of the id come first, then those of the owner. */
    long word(int entry, int word) {
        return words[entry * width + word];
    }

    /** Sets a long of an entry that belongs to the owner. */
    void setWord(int entry, int word, long value) {
        words[entry * width + word] = value;
    }

    /** Returns the number of entries with an open order. */
    int open() {
        return open;
    }

    /** Returns the number of entries. They are numbered from 0. */
    int end() {
        return end;
    }

    /** Returns the account of an entry. */
    int account(int entry) {
        return (int) (words[entry * width + ClientId.WORDS - 1] >>> Integer.SIZE);
    }

    /** Returns the characters of an entry's id. */
    String text(int entry) {
        return ClientId.text(words, entry * width);
    }

    boolean matches(int entry, ClientId id) {
        int at = entry * width;
        return words[at] == id.first
                && words[at + 1] == id.second
                && words[at + 2] == id.third
                && words[at + 3] == id.fourth
                && words[at + 4] == id.last;
    }

    /** Returns the hash of an id for {@link #readAhead} and {@link #guess}. */
    long hash(ClientId id) {
        return id.hash(seed);
    }

    long hash(int entry) {
        int at = entry * width;
        known.first = words[at];
        known.second = words[at + 1];
        known.third = words[at + 2];
        known.fourth = words[at + 3];
        known.last = words[at + 4];
        return known.hash(seed);
    }

    /** Reads the index line of an id to load it into the CPU cache. The result has no meaning. */
    long readAhead(long hash) {
        return index.readAhead(hash);
    }

    /** Returns the most likely order number of an id without reading the id. If there is none, returns any number. */
    int guess(long hash) {
        return Math.max(0, orders[index.guess(hash)] - 1);
    }

    void transfer(Snapshot snapshot) {
        seed = snapshot.number("seed", seed);
        end = snapshot.integer("ids", end, 0, ClientIdIndex.MAX_ENTRY);
        oldest = snapshot.integer("oldest id", oldest, 0, end);
        if (snapshot.isLoading()) {
            words = new long[0];
            orders = new int[0];
            resize(Math.max(MIN_CAPACITY, BitUtil.findNextPositivePowerOfTwo(end)));
        }
        snapshot.numbers("id", words, 0, end * width);
        snapshot.integers("order of an id", orders, 0, end);
        if (snapshot.isLoading()) {
            open = (int) Arrays.stream(orders, 0, end)
                    .filter(order -> order != CLOSED)
                    .count();
            reindex();
        }
    }

    /** Returns a new entry, or the oldest one that is no longer needed. */
    private int room() {
        if (end == slots.length) {
            if (end - open >= kept) {
                return replace();
            }
            resize(Math.multiplyExact(end, 2));
            seed = numbering.timestamp * 0x9E37_79B9_7F4A_7C15L;
            reindex();
        }
        return end++;
    }

    private int replace() {
        while (orders[oldest] != CLOSED) {
            oldest = (oldest + 1) & (slots.length - 1);
        }
        int entry = oldest;
        index.remove(entry, slots[entry]);
        oldest = (oldest + 1) & (slots.length - 1);
        return entry;
    }

    private void resize(int capacity) {
        words = Arrays.copyOf(words, Math.multiplyExact(capacity, width));
        slots = Arrays.copyOf(slots, capacity);
        orders = Arrays.copyOf(orders, capacity);
    }

    private void reindex() {
        index.clear(slots.length);
        for (int entry = 0; entry < end; entry++) {
            slots[entry] = index.add(entry, hash(entry));
        }
    }
}
