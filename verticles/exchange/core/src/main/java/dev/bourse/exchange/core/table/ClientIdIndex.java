package dev.bourse.exchange.core.table;

import dev.bourse.exchange.core.sequence.ClientId;
import java.util.Arrays;

/**
 * A hash table that finds the entry of an id. It is divided into buckets of {@value #SLOTS} slots, which are half a
 * cache line. An entry is in the bucket of its hash, or in one of the next buckets if that one was full.
 *
 * <p>The first word of a bucket, its <em>head</em>, has a <em>tag</em> for each slot: eight bits of the entry's hash,
 * or 0 if the slot is empty. It also counts the entries that did not fit into the bucket. So for most new ids, one word
 * shows that they are new and where they go. {@link ClientIds} stores the slot of each entry. Not thread-safe.
 */
final class ClientIdIndex {
    /** Maximum entry number. */
    static final int MAX_ENTRY = (1 << 25) - 1;

    private static final int SLOTS = 6;
    /** The head, and two entries in each further word. */
    private static final int WORDS = 1 + SLOTS / 2;
    /** A table is full when its buckets have this many entries on average. */
    private static final int LOAD = 4;

    private static final int MIN_BUCKETS = 32;
    /** Start of the first bucket. No bucket spans two cache lines if the array itself starts at a cache line. */
    private static final int FIRST = 2;
    /** A slot is the number of its bucket, followed by this many bits for its place there. */
    private static final int PLACE_BITS = 3;
    /** Flag of a slot whose entry is not in the bucket of its hash. */
    private static final int AWAY = Integer.MIN_VALUE;

    private static final int TAG = 0xFF;
    private static final long EACH_TAG = 0x0101_0101_0101L;
    private static final int PASSED_SHIFT = SLOTS * Byte.SIZE;
    private static final int MAX_PASSED = 0xFFFF;
    private static final long LOW = 0xFFFF_FFFFL;

    /** Above this many entries, the table uses all reserved memory at once, because orders wait during each rebuild. */
    private static final int CHEAP_TO_REBUILD = 8_192;

    private final ClientIds ids;
    private long[] words = new long[head(MIN_BUCKETS)];
    /** The buckets in use. The array has more if memory was reserved. */
    private int buckets = MIN_BUCKETS;

    ClientIdIndex(ClientIds ids) {
        this.ids = ids;
    }

    /** Returns the entry of an id, or {@link ClientIds#NONE}. */
    int find(ClientId id, long hash) {
        int bucket = bucket(hash);
        while (true) {
            for (long places = placesWith(bucket, tag(hash)); places != 0; places &= places - 1) {
                int entry = entry(bucket, first(places));
                if (ids.matches(entry, id)) {
                    return entry;
                }
            }
            if (passedBy(bucket) == 0) {
                return ClientIds.NONE;
            }
            bucket = next(bucket);
        }
    }

    long readAhead(long hash) {
        int head = head(bucket(hash));
        return words[head] + words[head + WORDS - 1];
    }

    long readSlotAhead(int slot) {
        return words[head(bucketOf(slot))];
    }

    /** Returns the most likely entry of an id without reading the id. If there is none, returns any entry. */
    int guess(long hash) {
        long places = placesWith(bucket(hash), tag(hash));
        return places == 0 ? 0 : entry(bucket(hash), first(places));
    }

    /** Adds an entry and returns its slot. */
    int add(int entry, long hash) {
        int bucket = bucket(hash);
        int away = 0;
        while (placesWith(bucket, 0) == 0) {
            countPassing(bucket, 1);
            bucket = next(bucket);
            away = AWAY;
        }
        int place = first(placesWith(bucket, 0));
        words[head(bucket)] |= tag(hash) << (place * Byte.SIZE);
        int at = wordOf(bucket, place);
        words[at] = (words[at] & ~(LOW << shiftOf(place))) | ((long) entry << shiftOf(place));
        return away | (bucket << PLACE_BITS) | place;
    }

    /** Removes an entry from its slot. */
    void remove(int entry, int slot) {
        int own = bucketOf(slot);
        int place = slot & ((1 << PLACE_BITS) - 1);
        words[head(own)] &= ~((long) TAG << (place * Byte.SIZE));
        if ((slot & AWAY) != 0) {
            for (int bucket = bucket(ids.hash(entry)); bucket != own; bucket = next(bucket)) {
                countPassing(bucket, -1);
            }
        }
    }

    /** Returns the number of entries for which there is room. */
    int capacity() {
        return buckets * LOAD;
    }

    /** Returns whether a table without reserved memory is full with this number of entries. */
    static boolean doublesAt(int entries) {
        return entries == bucketsFor(entries) * LOAD;
    }

    /** Removes all entries and makes room for this number of entries. */
    void clear(int entries) {
        Arrays.fill(words, 0, head(buckets), 0);
        reserve(entries);
        buckets = entries > CHEAP_TO_REBUILD ? (words.length - FIRST) / WORDS : bucketsFor(entries);
    }

    /** Allocates the memory for this number of entries. */
    void reserve(int entries) {
        int length = head(bucketsFor(entries));
        if (length > words.length) {
            words = Arrays.copyOf(words, length);
        }
    }

    private static int bucketsFor(int entries) {
        return Math.max(MIN_BUCKETS, Integer.highestOneBit(Math.max(1, entries - 1)) * 2 / LOAD);
    }

    /** Compares all tags of a bucket at once. The result has a bit in each byte whose tag is equal. */
    private long placesWith(int bucket, long tag) {
        long difference = words[head(bucket)] ^ (tag * EACH_TAG);
        long lowBits = 0x7F * EACH_TAG;
        // The sum carries into the highest bit of each byte in which one of the lower bits differs.
        long differing = ((difference & lowBits) + lowBits) | difference;
        return ~differing & (0x80 * EACH_TAG);
    }

    private static int first(long places) {
        return Long.numberOfTrailingZeros(places) / Byte.SIZE;
    }

    private int entry(int bucket, int place) {
        return (int) (words[wordOf(bucket, place)] >>> shiftOf(place));
    }

    private int passedBy(int bucket) {
        return (int) (words[head(bucket)] >>> PASSED_SHIFT);
    }

    /** A count that has reached its maximum stays there, so that it never wraps and hides an entry. */
    private void countPassing(int bucket, long change) {
        if (passedBy(bucket) != MAX_PASSED) {
            words[head(bucket)] += change << PASSED_SHIFT;
        }
    }

    private static int head(int bucket) {
        return FIRST + bucket * WORDS;
    }

    private static int wordOf(int bucket, int place) {
        return head(bucket) + 1 + (place >>> 1);
    }

    private static int shiftOf(int place) {
        return (place & 1) * Integer.SIZE;
    }

    private static int bucketOf(int slot) {
        return (slot & ~AWAY) >>> PLACE_BITS;
    }

    private int next(int bucket) {
        return (bucket + 1) & (buckets - 1);
    }

    private int bucket(long hash) {
        return (int) (hash >>> Integer.SIZE) & (buckets - 1);
    }

    private static long tag(long hash) {
        return Math.max(1, (int) hash & TAG);
    }
}
