package dev.bourse.data.batch;

import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.DataVersion;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Tracks which instruments of one partition need seeds from the imported history. A new instrument's first tick waits
 * for its seeds. Instruments that already have ticks are backfilled after each import. Used by one thread.
 */
public final class SeedProgress {
    private final Sequences sequences;
    private final BitSet started = new BitSet();
    private final Map<Integer, Need> waiting = new LinkedHashMap<>();
    private final BitSet backlog = new BitSet();
    private boolean enabled;
    private long feedTime;
    private long target;
    private long applied;

    /**
     * An instrument that needs its history.
     *
     * @param before when its live data begins, or for a backfill the feed's current time
     */
    public record Need(int instrument, long before) {}

    SeedProgress(Sequences sequences) {
        this.sequences = sequences;
    }

    /** Sets whether the partition's feeds continue the imported history. */
    public void enable(boolean external) {
        enabled = external;
    }

    /** Continues after the {@link #applied} revision of the previous owner. */
    public void resume(long revision) {
        target = revision;
        applied = revision;
    }

    /** The history revision whose seeds are all in the log or in the batch that is being sent, or 0. */
    public long applied() {
        return applied;
    }

    /** Whether an external feed has sent a tick, which shows where the history has to end. */
    public boolean isActive() {
        return feedTime > 0 || isWaiting();
    }

    /** Whether live ticks are waiting for seeds. */
    public boolean isWaiting() {
        return !waiting.isEmpty();
    }

    boolean isNew(int instrument) {
        return enabled && !hasTicks(instrument) && DataVersion.ofCluster() >= 4;
    }

    private boolean hasTicks(int instrument) {
        return started.get(instrument) || sequences.has(instrument);
    }

    /** Notes a live tick, and returns whether it has to wait for seeds. */
    boolean add(int instrument, long time, long size, int flags) {
        if (!enabled || flags == TickFlags.TOPIC_WATERMARK) {
            return false;
        }
        feedTime = Math.max(feedTime, time);
        if (!isNew(instrument)) {
            return false;
        }
        long start = BarPrice.isOpen(flags) ? time + 1 - BarPrice.lengthMillis(size) : time;
        started.set(instrument);
        waiting.put(instrument, new Need(instrument, start));
        return true;
    }

    /**
     * Starts a backfill after an import. An import that is ahead of the feed is backfilled again once the feed has
     * passed its end.
     *
     * @param instruments the partition's instruments, consumed only if a backfill starts
     */
    public void follow(long revision, long importEnd, IntStream instruments) {
        long next = 2 * revision + (feedTime >= importEnd ? 1 : 0);
        if (next != target && next != target - target % 2) {
            target = next;
            instruments.filter(id -> hasTicks(id) && !waiting.containsKey(id)).forEach(backlog::set);
        }
    }

    /** The next instruments to seed: waiting ones if there are any, otherwise those to backfill. */
    public List<Need> next(int limit) {
        return isWaiting()
                ? waiting.values().stream().limit(limit).toList()
                : backlog.stream()
                        .limit(limit)
                        .mapToObj(id -> new Need(id, feedTime))
                        .toList();
    }

    boolean isWaiting(int instrument) {
        return waiting.containsKey(instrument);
    }

    /** The instrument's seeds are queued, or it has none. */
    public void done(int instrument) {
        waiting.remove(instrument);
        backlog.clear(instrument);
    }

    /** Releases the waiting ticks without seeds. The partition is backfilled once the history is available. */
    public void skip() {
        if (isWaiting()) {
            waiting.clear();
            resume(0);
        }
    }

    /** All queued seeds have been sent. */
    void sent() {
        applied = backlog.isEmpty() ? target : applied;
    }
}
