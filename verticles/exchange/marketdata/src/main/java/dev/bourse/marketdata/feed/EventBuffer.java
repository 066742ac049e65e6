package dev.bourse.marketdata.feed;

import dev.bourse.marketdata.protocol.MessageHeaderDecoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The newest events as encoded messages, in a ring of fixed size that is allocated once. It holds events that are not
 * sent yet and events for retransmission. One thread.
 */
final class EventBuffer {
    /** Bytes for each event. No event is longer. */
    static final int SLOT = 128;

    private final UnsafeBuffer slots;
    private final long[] numbers;
    private final int[] lengths;
    private final int mask;
    private long count;
    private long base;

    /** @param capacity number of events, a power of two */
    EventBuffer(int capacity) {
        if (Integer.bitCount(capacity) != 1) {
            throw new IllegalArgumentException("capacity " + capacity + " is not a power of two");
        }
        slots = new UnsafeBuffer(new byte[capacity * SLOT]);
        numbers = new long[capacity];
        lengths = new int[capacity];
        mask = capacity - 1;
    }

    MutableDirectBuffer buffer() {
        return slots;
    }

    /** The offset at which the next event must be encoded. */
    int nextOffset() {
        return offset(count);
    }

    /** Adds the event that was encoded at {@link #nextOffset}. */
    void append(long number, int length) {
        int slot = (int) count & mask;
        numbers[slot] = number;
        lengths[slot] = length;
        count++;
    }

    /** The number of events so far, which is the index of the next one. */
    long count() {
        return count;
    }

    /** The index of the oldest event in the ring. */
    long oldest() {
        return Math.max(0, count - numbers.length);
    }

    long number(long index) {
        return numbers[(int) index & mask];
    }

    int offset(long index) {
        return ((int) index & mask) * SLOT;
    }

    int length(long index) {
        return lengths[(int) index & mask];
    }

    /** The number of the previous event, as the event at an index states it. */
    long previous(long index) {
        int at = offset(index) + MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES;
        return slots.getLong(at, MessageHeaderDecoder.BYTE_ORDER);
    }

    void clear() {
        begin(0);
    }

    /** Clears the ring. The next event follows the event with the given number. */
    void begin(long number) {
        count = 0;
        base = number;
    }

    /** The number of the newest event. If the ring is empty, the number given to {@link #begin}. */
    long lastNumber() {
        return count == 0 ? base : number(count - 1);
    }

    /** The index of the first event in the ring whose number is above the given one. */
    long firstAfter(long number) {
        long low = oldest();
        long high = count;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (number(middle) > number) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
