package dev.bourse.chaos;

import java.util.Arrays;

/** A list of longs, such as the hashes of rows. Used by one thread at a time. */
final class LongList {
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private long[] values = new long[64];
    private int size;

    void add(long value) {
        if (size == values.length) {
            values = Arrays.copyOf(values, size * 2);
        }
        values[size++] = value;
    }

    /** Adds the hash of a row, so that millions of rows can be compared without being stored. */
    void addHash(String row) {
        long hash = FNV_BASIS;
        for (int i = 0; i < row.length(); i++) {
            hash = (hash ^ row.charAt(i)) * FNV_PRIME;
        }
        add(hash);
    }

    int size() {
        return size;
    }

    long get(int index) {
        return values[index];
    }

    /** The first index at which two lists differ, or -1. */
    static int mismatch(LongList one, LongList other) {
        return Arrays.mismatch(one.values, 0, one.size, other.values, 0, other.size);
    }
}
