package dev.bourse.platform.latency;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The buckets of a histogram that are not empty. Unlike quantiles, those of several processes can be added.
 *
 * @param buckets the highest latency of each bucket in nanoseconds, and its count
 */
public record Distribution(SortedMap<Long, Long> buckets) {
    /** The latencies of all parts together. */
    public static Distribution sum(List<Distribution> parts) {
        SortedMap<Long, Long> sum = new TreeMap<>();
        parts.forEach(part -> part.buckets.forEach((nanos, count) -> sum.merge(nanos, count, Long::sum)));
        return new Distribution(sum);
    }

    public long count() {
        return buckets.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The latency that this fraction of all samples does not exceed, or 0 if there are none. */
    public long quantile(double share) {
        long rank = (long) Math.ceil(share * (double) count());
        for (Map.Entry<Long, Long> bucket : buckets.entrySet()) {
            rank -= bucket.getValue();
            if (rank <= 0) {
                return bucket.getKey();
            }
        }
        return 0;
    }
}
