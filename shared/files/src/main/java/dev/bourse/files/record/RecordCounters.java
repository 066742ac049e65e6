package dev.bourse.files.record;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts records by verdict and stores the newest rejections. One thread counts, any thread may call {@link #report}.
 */
public final class RecordCounters {
    /** Number of rejections that are stored with their text. All are counted and passed to the listener. */
    public static final int KEPT = 1_000;

    private static final RecordVerdict[] VERDICTS = RecordVerdict.values();
    private static final int TICKS = VERDICTS.length;

    private final AtomicLongArray counts = new AtomicLongArray(VERDICTS.length + 1);
    private final ArrayDeque<Rejection> newest = new ArrayDeque<>();
    private final RejectionListener listener;
    private long records;

    /** Counts from zero. */
    public RecordCounters(RejectionListener listener) {
        this.listener = listener;
    }

    /** Counts a record that begins with {@code bytes[from, to)}. */
    public void count(RecordVerdict verdict, byte[] bytes, int from, int to) {
        records++;
        add(verdict.ordinal(), 1);
        if (verdict.rejected()) {
            reject(Rejection.of(records, verdict, bytes, from, to));
        }
    }

    /** Counts a rejected record that has already been numbered. */
    public void count(Rejection rejection) {
        adjust(rejection.verdict(), 1);
        reject(rejection);
    }

    /** Adds to the count of a verdict, or subtracts from it. */
    public void adjust(RecordVerdict verdict, long number) {
        add(verdict.ordinal(), number);
    }

    /** Adds ticks that were read from the records. */
    public void ticks(long number) {
        add(TICKS, number);
    }

    /** The number of the newest record. For the counting thread. */
    public long records() {
        return records;
    }

    /** The number of records with this verdict. */
    public long count(RecordVerdict verdict) {
        return counts.get(verdict.ordinal());
    }

    /** All counts so far. */
    public FeedReport report() {
        Map<RecordVerdict, Long> notTicks = new EnumMap<>(RecordVerdict.class);
        Map<RecordVerdict, Long> rejected = new EnumMap<>(RecordVerdict.class);
        long total = 0;
        for (RecordVerdict verdict : VERDICTS) {
            long count = counts.get(verdict.ordinal());
            total += count;
            if (count > 0 && verdict != RecordVerdict.ACCEPTED) {
                (verdict.rejected() ? rejected : notTicks).put(verdict, count);
            }
        }
        return new FeedReport(
                total,
                counts.get(RecordVerdict.ACCEPTED.ordinal()),
                counts.get(TICKS),
                notTicks,
                rejected,
                rejections());
    }

    private List<Rejection> rejections() {
        synchronized (newest) {
            return List.copyOf(newest);
        }
    }

    private void reject(Rejection rejection) {
        synchronized (newest) {
            if (newest.size() == KEPT) {
                newest.removeFirst();
            }
            newest.addLast(rejection);
        }
        listener.rejected(rejection);
    }

    /** Only one thread counts, so a plain read and an ordered write are enough. */
    private void add(int index, long number) {
        counts.setRelease(index, counts.getPlain(index) + number);
    }
}
