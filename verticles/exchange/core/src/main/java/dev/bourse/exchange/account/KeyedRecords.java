package dev.bourse.exchange.account;

import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * Records of a few longs each, found by a key of one long. Field 0 is the key. A record keeps its number, so callers
 * can store the number and skip the search. A full table doubles its capacity. Finding and changing records allocates
 * nothing. Not thread-safe.
 */
final class KeyedRecords {
    private static final int MIN_CAPACITY = 64;
    /** Start of the first record. Records fill whole cache lines if the array itself starts at a cache line. */
    private static final int FIRST = 6;

    private final int width;
    /** The width plus padding, so that no record is in two cache lines. */
    private final int stride;

    private long[] fields;
    /**
     * A hash table with open addressing, at most half full. It contains record numbers plus 1, and 0 for an empty
     * bucket.
     */
    private int[] buckets;

    private int shift;
    private int count;

    /** Creates a table for records of 2 to 8 longs, including the key. */
    KeyedRecords(int width) {
        this.width = width;
        stride = Integer.highestOneBit(width - 1) * 2;
        fields = new long[MIN_CAPACITY * stride + FIRST];
        buckets = new int[2 * MIN_CAPACITY];
        shift = Long.SIZE - Integer.numberOfTrailingZeros(buckets.length);
    }

    /** Returns the number of records. They are numbered from 0. */
    int count() {
        return count;
    }

    /** Returns the number of the record with this key, or -1. */
    int find(long key) {
        int mask = buckets.length - 1;
        int bucket = bucket(key);
        int record;
        while ((record = buckets[bucket]) != 0) {
            if (fields[at(record - 1)] == key) {
                return record - 1;
            }
            bucket = (bucket + 1) & mask;
        }
        return -1;
    }

    /** Returns the number of the record with this key, and creates it with zeros if it is new. */
    int findOrAdd(long key) {
        int found = find(key);
        return found >= 0 ? found : add(key);
    }

    /** Returns a field of a record. */
    long get(int record, int field) {
        return fields[at(record) + field];
    }

    /** Sets a field of a record. */
    void set(int record, int field, long value) {
        fields[at(record) + field] = value;
    }

    /** Adds to a field of a record. */
    void add(int record, int field, long change) {
        fields[at(record) + field] += change;
    }

    void transfer(Snapshot snapshot) {
        count = snapshot.integer("records", count, 0, Integer.MAX_VALUE / stride / 2);
        int capacity = Math.max(MIN_CAPACITY, Integer.highestOneBit(Math.max(1, count - 1)) << 1);
        if (snapshot.isLoading()) {
            fields = new long[capacity * stride + FIRST];
        }
        for (int record = 0; record < count; record++) {
            snapshot.numbers("record", fields, at(record), at(record) + width);
        }
        if (snapshot.isLoading()) {
            index(2 * capacity);
        }
    }

    private int add(long key) {
        if ((count + 1) * 2 > buckets.length) {
            fields = Arrays.copyOf(fields, Math.multiplyExact(fields.length - FIRST, 2) + FIRST);
            index(buckets.length * 2);
        }
        int record = count++;
        fields[at(record)] = key;
        insert(record);
        return record;
    }

    private void index(int length) {
        buckets = new int[length];
        shift = Long.SIZE - Integer.numberOfTrailingZeros(length);
        for (int record = 0; record < count; record++) {
            insert(record);
        }
    }

    private void insert(int record) {
        int mask = buckets.length - 1;
        int bucket = bucket(fields[at(record)]);
        while (buckets[bucket] != 0) {
            bucket = (bucket + 1) & mask;
        }
        buckets[bucket] = record + 1;
    }

    private int at(int record) {
        return record * stride + FIRST;
    }

    private int bucket(long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> shift);
    }
}
