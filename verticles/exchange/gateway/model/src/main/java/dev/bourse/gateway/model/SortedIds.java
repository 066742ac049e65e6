package dev.bourse.gateway.model;

import java.util.Arrays;
import java.util.stream.LongStream;

/** A sorted set of ids from 0 to 2^62 in one array, for ids that mostly arrive in their order. Not thread-safe. */
final class SortedIds {
    private static final long[] NONE = {};
    private static final int MAX_IDLE_LENGTH = 256;

    /** Each entry is twice its id, plus 1 if the id was removed. */
    private long[] entries = NONE;

    private int end;
    private int size;

    /** Adds an id that the set has never had. */
    void add(long id) {
        if (end == entries.length) {
            compact();
        }
        int at = end == 0 || entries[end - 1] < 2 * id ? end : -Arrays.binarySearch(entries, 0, end, 2 * id) - 1;
        System.arraycopy(entries, at, entries, at + 1, end++ - at);
        entries[at] = 2 * id;
        size++;
    }

    /** Removes an id that the set has. */
    void remove(long id) {
        entries[Arrays.binarySearch(entries, 0, end, 2 * id)]++;
        if (--size < end / 2) {
            compact();
        }
    }

    boolean contains(long id) {
        return id == (2 * id) >>> 1 && Arrays.binarySearch(entries, 0, end, 2 * id) >= 0;
    }

    /** The ids above the given one. The stream is valid until the set changes. */
    LongStream after(long id) {
        int found = Arrays.binarySearch(entries, 0, end, 2 * Math.clamp(id, -1, Long.MAX_VALUE / 2) + 1);
        return Arrays.stream(entries, found < 0 ? -found - 1 : found, end)
                .filter(entry -> entry % 2 == 0)
                .map(entry -> entry / 2);
    }

    /** The id just below the highest {@code count} ids, or 0 if the set has no more than {@code count} ids. */
    long before(int count) {
        int left = count;
        for (int at = end - 1; at >= 0; at--) {
            if (entries[at] % 2 == 0 && left-- == 0) {
                return entries[at] / 2;
            }
        }
        return 0;
    }

    int size() {
        return size;
    }

    void clear() {
        entries = NONE;
        end = 0;
        size = 0;
    }

    /** Works in place unless the size has changed a lot. */
    private void compact() {
        int count = 0;
        for (int at = 0; at < end; at++) {
            if (entries[at] % 2 == 0) {
                entries[count++] = entries[at];
            }
        }
        end = count;
        if (entries.length <= size + size / 4 || entries.length > 8 * size + MAX_IDLE_LENGTH) {
            entries = Arrays.copyOf(entries, 2 * size + 4);
        }
    }
}
