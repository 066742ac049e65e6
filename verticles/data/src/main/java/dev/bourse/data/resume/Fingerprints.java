package dev.bourse.data.resume;

import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * The latest bars or trades of one instrument, each as its second and a 31-bit hash in one long. Used by one thread.
 */
final class Fingerprints {
    private static final int HASH_BITS = 31;

    private long[] entries = {};
    private int size;

    /** Entries up to this second may be missing. */
    private long forgotten = -1;

    /** Adds an entry. At the limit, the oldest eighth is forgotten. */
    void add(long time, long hash, int limit) {
        if (size == entries.length) {
            int dropped = size < limit ? 0 : size - limit * 7 / 8;
            forgotten = forgottenWithout(dropped);
            size -= dropped;
            entries = Arrays.copyOfRange(entries, dropped, dropped + Math.min(limit, 2 * size + 4));
        }
        entries[size++] = entry(time, hash);
    }

    void remove(long time, long hash) {
        int index = find(entry(time, hash));
        if (index >= 0) {
            size--;
            System.arraycopy(entries, index + 1, entries, index, size - index);
        }
    }

    boolean contains(long time, long hash) {
        return find(entry(time, hash)) >= 0;
    }

    /** Whether an entry lies in the seconds of {@code [from, until)}. */
    boolean containsBetween(long from, long until) {
        return Arrays.stream(entries, 0, size)
                .map(entry -> (entry >>> HASH_BITS) * 1_000)
                .anyMatch(time -> time >= from && time < until);
    }

    void clear() {
        forgotten = forgottenWithout(size);
        size = 0;
    }

    /** Forgets the entries from a time on that were added after this one, or all of them if it is unknown. */
    void forgetAfter(long time, long hash, long from) {
        int kept = 0;
        boolean after = !contains(time, hash);
        for (int index = 0; index < size; index++) {
            long entry = entries[index];
            if (after && entry >>> HASH_BITS >= from / 1_000) {
                forgotten = Math.max(forgotten, entry >>> HASH_BITS);
            } else {
                entries[kept++] = entry;
            }
            after |= entry == entry(time, hash);
        }
        size = kept;
    }

    boolean hasForgotten(long time) {
        return time / 1_000 <= forgotten;
    }

    /** Declares that entries up to this time may be missing. */
    void forget(long time) {
        forgotten = Math.max(forgotten, time / 1_000);
    }

    /** Saves up to {@code limit} of the latest entries, or loads them. */
    void transfer(Snapshot snapshot, int limit) {
        int dropped = Math.max(0, size - limit);
        long second = snapshot.number("forgotten second", forgottenWithout(dropped));
        long[] kept = snapshot.value("fingerprints", Arrays.copyOfRange(entries, dropped, size));
        if (snapshot.isLoading()) {
            forgotten = second;
            entries = kept;
            size = kept.length;
        }
    }

    private long forgottenWithout(int oldest) {
        return Arrays.stream(entries, 0, oldest)
                .map(entry -> entry >>> HASH_BITS)
                .reduce(forgotten, Math::max);
    }

    private int find(long entry) {
        int index = size - 1;
        while (index >= 0 && entries[index] != entry) {
            index--;
        }
        return index;
    }

    private static long entry(long time, long hash) {
        return ((time / 1_000) << HASH_BITS) | (hash >>> (Long.SIZE - HASH_BITS));
    }
}
