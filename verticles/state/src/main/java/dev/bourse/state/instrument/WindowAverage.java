package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The average price over a sliding window of event time. The window consists of {@code n} buckets that are aligned to
 * 1970. If the newest tick is in bucket {@code k}, the window covers the buckets {@code k - n + 1} to {@code k}. The
 * average over them is exact. Only buckets with ticks take memory, 12 bytes each. The newest bucket is stored outside
 * the ring of the others, because nearly all ticks belong to it. Used by one thread.
 */
final class WindowAverage {
    /** The maximum number of ticks in one entry of the ring. A bucket with more ticks takes several entries. */
    private static final int MAX_COUNT = (1 << 20) - 1;

    private final long width;
    private final int buckets;
    private final WideSum total = new WideSum();
    private long totalCount;
    /**
     * The low 12 bits of the bucket's number and 20 bits of count. 12 bits are enough to distinguish the buckets of a
     * window.
     */
    private int[] heads = new int[2];

    private long[] sums = new long[2];
    /** The {@linkplain WideSum#overflow overflows} of the sums, null until there is one. */
    private int @Nullable [] carries;

    private int mask = 1;
    private int first;
    private int next;
    private long newestBucket;
    private long newestFrom = Long.MIN_VALUE;
    private long newestCount;
    private long newestSum;
    private long newestCarries;

    /** A window of at most 2,000 buckets, each {@code width} milliseconds wide. */
    WindowAverage(long width, int buckets) {
        this.width = width;
        this.buckets = buckets;
    }

    /** Adds one tick, late or not. A tick from before the window is ignored. */
    void add(long time, long price) {
        if (time >= newestFrom + width) {
            boolean nextBucket = totalCount > 0 && time < newestFrom + 2 * width;
            advance(nextBucket ? newestBucket + 1 : Math.floorDiv(time, width)); // a division is slow
        } else if (time < newestFrom) {
            addLate(Math.floorDiv(time, width), price);
            return;
        }
        addToNewestBucket(1, price);
    }

    boolean isInNewestBucket(long time) {
        return time >= newestFrom && time < newestFrom + width;
    }

    /** Adds ticks by their number and the sum of their prices. */
    void addToNewestBucket(long count, long sum) {
        newestCarries += WideSum.overflow(newestSum, sum);
        newestCount += count;
        newestSum += sum;
        totalCount += count;
        total.add(sum);
    }

    /** Removes a tick that was added, unless it has left the window. */
    void remove(long time, long price) {
        long age = newestBucket - Math.floorDiv(time, width);
        if (age == 0 && newestCount > 0) {
            newestCarries += WideSum.overflow(newestSum, -price);
            newestSum -= price;
            newestCount--;
        } else {
            int position = first;
            while (position != next && (age(position) != age || count(position) == 0)) {
                position++;
            }
            if (position == next) {
                return;
            }
            change(position, -1, -price);
        }
        totalCount--;
        total.add(-price);
    }

    /** Multiplies all prices. The sum of each bucket is rounded. */
    void adjust(Ratio prices) {
        BigInteger newest = prices.times(WideSum.join(newestCarries, newestSum));
        newestSum = newest.longValue();
        newestCarries = WideSum.carries(newest);
        total.clear();
        total.add(newestCarries, newestSum);
        for (int position = first; position != next; position++) {
            BigInteger sum = prices.times(WideSum.join(carries(position), sums[position & mask]));
            put(position, heads[position & mask], WideSum.carries(sum), sum.longValue());
            total.add(carries(position), sum.longValue());
        }
    }

    /** The average times {@code fine}, {@link StateField#ABSENT} without ticks. */
    long average(long fine) {
        return totalCount == 0 ? StateField.ABSENT : total.average(totalCount, fine);
    }

    private void advance(long bucket) {
        if (totalCount == 0 || bucket - newestBucket >= buckets) {
            clear();
        } else {
            closeNewest();
        }
        newestBucket = bucket;
        newestFrom = bucket * width;
        while (next != first && age(first) >= buckets) {
            totalCount -= count(first);
            total.subtract(carries(first), sums[first & mask]);
            first++;
        }
    }

    private void clear() {
        first = next;
        totalCount = 0;
        total.clear();
        newestCount = 0;
        newestSum = 0;
        newestCarries = 0;
    }

    private void closeNewest() {
        for (; newestCount > MAX_COUNT; newestCount -= MAX_COUNT) {
            push(newestBucket, MAX_COUNT, 0, 0);
        }
        push(newestBucket, (int) newestCount, newestCarries, newestSum);
        newestCount = 0;
        newestSum = 0;
        newestCarries = 0;
    }

    private void addLate(long bucket, long price) {
        long age = newestBucket - bucket;
        if (age >= buckets) {
            return;
        }
        // Find the position after the last entry whose bucket is not newer than the tick's.
        int position = next;
        while (position != first && age(position - 1) < age) {
            position--;
        }

        if (position != first && age(position - 1) == age && count(position - 1) < MAX_COUNT) {
            change(position - 1, 1, price);
        } else {
            insert(position, bucket, price);
        }
        totalCount++;
        total.add(price);
    }

    private void insert(int position, long bucket, long price) {
        push(0, 0, 0, 0);
        for (int later = next - 1; later != position; later--) {
            put(later, heads[(later - 1) & mask], carries(later - 1), sums[(later - 1) & mask]);
        }
        put(position, head(bucket, 1), 0, price);
    }

    private void push(long bucket, int count, long carried, long sum) {
        if (next - first > mask) {
            grow();
        }
        put(next++, head(bucket, count), carried, sum);
    }

    private void change(int position, int ticks, long amount) {
        long sum = sums[position & mask];
        put(position, heads[position & mask] + ticks, carries(position) + WideSum.overflow(sum, amount), sum + amount);
    }

    private void put(int position, int head, long carried, long sum) {
        heads[position & mask] = head;
        sums[position & mask] = sum;
        if (carries == null && carried != 0) {
            carries = new int[sums.length];
        }
        if (carries != null) {
            carries[position & mask] = Math.toIntExact(carried);
        }
    }

    private long carries(int position) {
        return carries == null ? 0 : carries[position & mask];
    }

    private static int head(long bucket, int count) {
        return ((int) bucket << 20) | count;
    }

    /** The distance in buckets from an entry to the newest bucket. Correct for up to 4,095 buckets. */
    private int age(int position) {
        return ((int) newestBucket - (heads[position & mask] >>> 20)) & 0xfff;
    }

    private int count(int position) {
        return heads[position & mask] & MAX_COUNT;
    }

    /** Doubles the ring. Both halves are copies of it, so each position finds its place under the new mask. */
    private void grow() {
        int places = mask + 1;
        heads = Arrays.copyOf(heads, 2 * places);
        System.arraycopy(heads, 0, heads, places, places);
        sums = Arrays.copyOf(sums, 2 * places);
        System.arraycopy(sums, 0, sums, places, places);
        if (carries != null) {
            carries = Arrays.copyOf(carries, 2 * places);
            System.arraycopy(carries, 0, carries, places, places);
        }
        mask = 2 * places - 1;
    }

    void transfer(Snapshot snapshot) {
        newestFrom = snapshot.number("newest from", newestFrom);
        newestBucket = snapshot.number("newest bucket", newestBucket);
        newestCount = snapshot.number("newest count", newestCount);
        newestCarries = snapshot.number("newest carries", newestCarries);
        newestSum = snapshot.number("newest sum", newestSum);
        totalCount = snapshot.number("total count", totalCount);
        total.transfer(snapshot);
        int count = snapshot.count("buckets", next - first);
        if (snapshot.isLoading()) {
            first = next;
            for (int i = 0; i < count; i++) {
                push(0, 0, 0, 0);
            }
        }
        for (int at = first; at != next; at++) {
            put(
                    at,
                    snapshot.integer("head", heads[at & mask]),
                    snapshot.integer("carries", (int) carries(at)),
                    snapshot.number("sum", sums[at & mask]));
        }
    }
}
