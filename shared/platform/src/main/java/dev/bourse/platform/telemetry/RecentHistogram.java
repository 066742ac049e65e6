package dev.bourse.platform.telemetry;

import dev.bourse.platform.latency.Distribution;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * The latencies of one hop: their total count and sum, and their distribution over up to a minute. The distribution
 * consists of slices of a second or more. Writers never wait. Quantiles are accurate to 1 %.
 */
final class RecentHistogram implements Hop {
    static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long MAX_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int DIGITS = 2;

    private final LongSupplier nanoTime;
    private final Recorder recorder = new Recorder(MAX_NANOS, DIGITS);
    private final LongAdder sumNanos = new LongAdder();
    private final ArrayDeque<Slice> slices = new ArrayDeque<>();
    private final SortedMap<Long, Long> current = new TreeMap<>();
    private @Nullable Histogram interval;
    private long count;

    /**
     * @param recent the distribution of the requested time
     * @param count the total number of latencies
     * @param sumNanos the total sum
     */
    record Reading(Distribution recent, long count, long sumNanos) {}

    /** The buckets of a slice. An array needs a fifth of the memory of a map. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Slice(long[] nanos, long[] counts, long untilNanos) {}

    RecentHistogram(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    @Override
    public void record(long nanos) {
        long bounded = Math.clamp(nanos, 0, MAX_NANOS);
        recorder.recordValue(bounded);
        sumNanos.add(bounded);
    }

    /** Ends the current slice, and drops those that are a minute old. */
    synchronized void slice() {
        long now = nanoTime.getAsLong();
        drain();
        slices.addLast(new Slice(array(current.keySet()), array(current.values()), now));
        current.clear();
        slices.removeIf(slice -> now - slice.untilNanos() >= MINUTE_NANOS);
    }

    /** Reads the current slice, and those that have ended within the given time. */
    synchronized Reading read(long recentNanos) {
        long now = nanoTime.getAsLong();
        drain();
        SortedMap<Long, Long> recent = new TreeMap<>(current);
        for (Slice slice : slices) {
            if (now - slice.untilNanos() < recentNanos) {
                for (int i = 0; i < slice.nanos().length; i++) {
                    recent.merge(slice.nanos()[i], slice.counts()[i], Long::sum);
                }
            }
        }
        return new Reading(new Distribution(recent), count, sumNanos.sum());
    }

    private void drain() {
        interval = recorder.getIntervalHistogram(interval);
        count += interval.getTotalCount();
        interval.recordedValues()
                .forEach(bucket ->
                        current.merge(bucket.getValueIteratedTo(), bucket.getCountAtValueIteratedTo(), Long::sum));
    }

    private static long[] array(Collection<Long> values) {
        return values.stream().mapToLong(Long::longValue).toArray();
    }
}
