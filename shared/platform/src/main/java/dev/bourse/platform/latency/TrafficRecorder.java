package dev.bourse.platform.latency;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/**
 * Keeps the messages around a late one, like the trigger of an oscilloscope. All hops write to one ring. After a
 * trigger, the ring stops before it overwrites the earlier messages, until {@link #collect} has copied them. Writers
 * never wait and allocate nothing. Safe for all threads.
 */
public final class TrafficRecorder {
    /** Messages that are kept on each side of the late one. */
    static final int AROUND = 1_000;

    static final int MAX_BREACHES = 32;

    /** Time in which later messages are recorded. */
    static final long AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Time without a trigger after a breach, so that one incident does not displace all others. */
    static final long HOLD_OFF_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long NONE = -1;
    private static final int SLOTS = 2_048;
    private static final List<FlowHop> HOPS = List.of(FlowHop.values());

    // The fields of a slot.
    private static final int NUMBER = 0;
    private static final int TIME = 1;
    private static final int HOP = 2;
    private static final int NANOS = 3;
    private static final int ITEMS = 4;
    private static final int PARTITION = 5;
    private static final int SEQUENCE = 6;
    private static final int FIELDS = 8;

    private final AtomicLongArray ring = new AtomicLongArray(SLOTS * FIELDS);
    private final AtomicLong last = new AtomicLong();
    private final AtomicLong trigger = new AtomicLong(NONE);
    private final ArrayDeque<Breach> breaches = new ArrayDeque<>();
    private volatile long thresholdNanos;
    private volatile long armedAtNanos;

    /** Records a message at a time in nanoseconds since 1970. Returns its number for {@link #trigger}. */
    public long record(FlowHop hop, long timeNanos, long nanos, int items, int partition, long sequence) {
        long late = trigger.get();
        if (late != NONE && last.get() >= late + AROUND) {
            return NONE;
        }
        long number = last.incrementAndGet();
        int slot = slot(number);
        // The writes are ordered, so a reader that sees the same number before and after has a whole message.
        ring.setRelease(slot + NUMBER, NONE);
        ring.setRelease(slot + TIME, timeNanos);
        ring.setRelease(slot + HOP, hop.ordinal());
        ring.setRelease(slot + NANOS, nanos);
        ring.setRelease(slot + ITEMS, items);
        ring.setRelease(slot + PARTITION, partition);
        ring.setRelease(slot + SEQUENCE, sequence);
        ring.setRelease(slot + NUMBER, number);
        return number;
    }

    /** Keeps the traffic around a message, unless another breach is too recent. */
    public void trigger(long number, long timeNanos, long exceededNanos) {
        if (timeNanos >= armedAtNanos && trigger.compareAndSet(NONE, number)) {
            thresholdNanos = exceededNanos;
        }
    }

    /** Stores the pending breach once the time for recording later messages is over. Call it regularly. */
    public synchronized void collect(long nowNanos) {
        long number = trigger.get();
        if (number == NONE) {
            return;
        }
        Optional<Breach.Passage> late = read(number);
        if (late.isPresent() && nowNanos - late.get().time() * 1_000 < AFTER_NANOS) {
            return;
        }
        late.ifPresent(message -> breaches.addFirst(new Breach(message, thresholdNanos, around(number))));
        if (breaches.size() > MAX_BREACHES) {
            breaches.removeLast();
        }
        armedAtNanos = nowNanos + HOLD_OFF_NANOS;
        trigger.set(NONE);
    }

    /** The kept breaches, newest first. */
    public synchronized List<Breach> breaches() {
        return List.copyOf(breaches);
    }

    private List<Breach.Passage> around(long number) {
        return LongStream.rangeClosed(Math.max(1, number - AROUND), number + AROUND)
                .mapToObj(this::read)
                .flatMap(Optional::stream)
                .sorted(Comparator.comparingLong(Breach.Passage::time))
                .toList();
    }

    private Optional<Breach.Passage> read(long number) {
        int slot = slot(number);
        if (ring.get(slot + NUMBER) != number) {
            return Optional.empty();
        }
        Breach.Passage message = new Breach.Passage(
                ring.get(slot + TIME) / 1_000,
                HOPS.get((int) ring.get(slot + HOP)).wireName(),
                ring.get(slot + NANOS),
                (int) ring.get(slot + ITEMS),
                (int) ring.get(slot + PARTITION),
                ring.get(slot + SEQUENCE));
        return ring.get(slot + NUMBER) == number ? Optional.of(message) : Optional.empty();
    }

    private static int slot(long number) {
        return Math.floorMod(number, SLOTS) * FIELDS;
    }
}
