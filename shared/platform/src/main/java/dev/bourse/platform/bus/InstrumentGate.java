package dev.bourse.platform.bus;

import dev.bourse.platform.partition.Partitions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back a partition's batches while this process does not know one of their instruments. Instruments and batches
 * arrive separately, so a batch may be first. A waiting batch stays unacknowledged, so the sender's window limits how
 * many wait. The wait ends when the instrument arrives or is removed, or after a grace period. Then the instrument
 * counts as unknown, and no later batch waits for it. Used on the context that created it.
 */
public final class InstrumentGate {
    private static final Logger LOG = LoggerFactory.getLogger(InstrumentGate.class);
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final Partitions partitions;
    private final Duration grace;
    private final IntPredicate known;
    private final Supplier<Future<Void>> refresh;
    private final Runnable opened;
    /** Slots of instruments that are known, removed or timed out. Ids are never reused, so no slot is cleared. */
    private final BitSet settled = new BitSet();

    private List<Integer> awaited = List.of();
    private long timer = NO_TIMER;

    /**
     * Creates a gate.
     *
     * @param grace how long a batch waits for an instrument
     * @param known whether an instrument is known. It is called until it returns true
     * @param refresh brings the known instruments up to date, so that a lagging process drops nothing
     * @param opened runs after the grace period, so that the caller tries again
     */
    public InstrumentGate(
            Vertx vertx,
            Partitions partitions,
            Duration grace,
            IntPredicate known,
            Supplier<Future<Void>> refresh,
            Runnable opened) {
        this.refresh = refresh;
        this.vertx = vertx;
        this.partitions = partitions;
        this.grace = grace;
        this.known = known;
        this.opened = opened;
    }

    /** Whether a batch of this size can be processed. If not, call it again after new instruments have arrived. */
    public boolean passes(int size, IntUnaryOperator instrument) {
        List<Integer> missing = List.of();
        for (int i = 0; i < size; i++) {
            int id = instrument.applyAsInt(i);
            int slot = partitions.slot(id);
            if (!settled.get(slot)) {
                if (known.test(id)) {
                    settled.set(slot);
                } else {
                    missing = missing.isEmpty() ? new ArrayList<>() : missing;
                    missing.add(id);
                }
            }
        }
        awaited = missing;
        if (missing.isEmpty()) {
            stop();
        } else if (timer == NO_TIMER) {
            timer = vertx.setTimer(grace.toMillis(), this::expire);
        }
        return missing.isEmpty();
    }

    /** Stops waiting for a removed instrument. */
    public void removed(int instrument) {
        settled.set(partitions.slot(instrument));
    }

    /** Cancels the wait. */
    public void stop() {
        if (timer != NO_TIMER) {
            vertx.cancelTimer(timer);
            timer = NO_TIMER;
        }
    }

    private void expire(long expired) {
        refresh.get().onComplete(refreshed -> {
            if (timer != expired) {
                return;
            }
            timer = NO_TIMER;
            List<Integer> unknown =
                    awaited.stream().distinct().filter(id -> !known.test(id)).toList();
            if (refreshed.succeeded() && !unknown.isEmpty()) {
                LOG.warn("instruments {} are no longer registered, dropping their data", unknown);
                unknown.forEach(this::removed);
            }
            opened.run();
        });
    }
}
