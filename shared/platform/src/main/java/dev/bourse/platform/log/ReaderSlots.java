package dev.bourse.platform.log;

import dev.bourse.market.snapshot.Snapshot;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The positions of a log's readers, like the replication slots of PostgreSQL. A stalled reader cannot be told from a
 * dead one, so a slot loses its hold on the log as its reader stays silent. Only the writer's clock measures that time.
 * The slot of {@link PartitionLog#HISTORY} never expires, but the log does not wait for it any longer than for others.
 * Used by one thread at a time.
 */
final class ReaderSlots {
    /** Silence after which a full log no longer waits for a reader. */
    static final long WAIT_MILLIS = 60_000;

    /** Silence after which nothing is kept for a reader. */
    static final long FORGET_MILLIS = 300_000;

    static final int MAX_SLOTS = 256;

    /** The maximum that one append adds to a reader's silence, because the writer may have paused or been replaced. */
    private static final long MAX_STEP_MILLIS = 2_000;

    /**
     * The amount by which one report reduces a reader's silence, so that a reader that rarely catches up cannot slow
     * the writer for ever.
     */
    private static final long CREDIT_MILLIS = 5_000;

    private final Map<String, Slot> slots = new TreeMap<>();
    private long nowMillis;

    /** @param after the last entry that the reader has */
    private record Slot(long after, long silentMillis) {}

    void hold(String reader, long after) {
        Slot before = slots.get(reader);
        long silent = before == null ? 0 : Math.min(before.silentMillis(), WAIT_MILLIS);
        slots.put(reader, new Slot(after, Math.max(0, silent - CREDIT_MILLIS)));
        if (slots.size() > MAX_SLOTS) {
            slots.remove(Collections.max(
                            slots.entrySet(), Map.Entry.comparingByValue(Comparator.comparingLong(Slot::silentMillis)))
                    .getKey());
        }
    }

    /** Stands in for readers whose slots were lost, and expires like the slot of a dead reader. */
    void holdForUnknownReaders(long after) {
        slots.put("", new Slot(after, 0));
    }

    void release(String reader) {
        slots.remove(reader);
    }

    /** Adds the elapsed time to the silence of each reader that has not read up to {@code last}. */
    void elapse(long writersMillis, long last) {
        long step = Math.clamp(writersMillis - nowMillis, 0, MAX_STEP_MILLIS);
        nowMillis = writersMillis;
        slots.replaceAll(
                (reader, slot) -> slot.after() < last ? new Slot(slot.after(), slot.silentMillis() + step) : slot);
        expire(slot -> slot.silentMillis() >= FORGET_MILLIS);
    }

    /** Removes the slots of readers that lack entries before {@code first}, since these are gone. */
    void dropBefore(long first) {
        expire(slot -> slot.after() < first - 1);
    }

    private void expire(Predicate<Slot> condition) {
        slots.entrySet()
                .removeIf(slot -> !slot.getKey().equals(PartitionLog.HISTORY) && condition.test(slot.getValue()));
    }

    /** The last entry that all readers have read. */
    long read() {
        return read(Long.MAX_VALUE);
    }

    /** The last entry read by all readers that the log still waits for. */
    long readByAwaited() {
        return read(WAIT_MILLIS);
    }

    void transfer(Snapshot snapshot) {
        nowMillis = snapshot.number("the writer's time", nowMillis);
        snapshot.values("slots", slots, String.class, Slot.class);
    }

    private long read(long maxSilentMillis) {
        long min = Long.MAX_VALUE;
        for (Slot slot : slots.values()) {
            min = slot.silentMillis() < maxSilentMillis ? Math.min(min, slot.after()) : min;
        }
        return min;
    }
}
