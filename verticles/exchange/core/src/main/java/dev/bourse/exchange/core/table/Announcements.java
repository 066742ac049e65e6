package dev.bourse.exchange.core.table;

import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.market.snapshot.Snapshot;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The announced deposits that no bank has claimed yet, by the time at which they expire. An announcement costs its
 * owner nothing, so without an expiry a forgotten one would take up capacity forever. Not thread-safe.
 */
public final class Announcements {
    /** Time from the request of a deposit until it expires. */
    public static final long LIFE_MICROS = 7 * 86_400_000_000L;
    /** Maximum number of announcements that expire in one command. */
    public static final int SLICE = 16;

    private static final long PAUSE_MICROS = 1_000;

    /** The key is the time of the expiry, and the id is that of the transfer. */
    private static final class Announcement extends DueQueue.Entry {
        final Saved saved;

        Announcement(Saved saved) {
            this.saved = saved;
            id = saved.id();
        }
    }

    /** The last five numbers are those of the reference. */
    private record Saved(long id, long time, long first, long second, long third, long fourth, long last) {}

    private final DueQueue<Announcement> queue = new DueQueue<>();
    private final Long2ObjectHashMap<Announcement> byId = new Long2ObjectHashMap<>();
    private long nextSlice;

    /** Returns the time at which the next slice expires, or {@link Long#MAX_VALUE}. */
    public long first() {
        return Math.max(nextSlice, queue.firstKey());
    }

    /** Adds the announcement of a transfer that was requested at a time in microseconds. */
    public void add(ClientId reference, long id, long requestTime) {
        add(new Saved(
                id,
                requestTime + LIFE_MICROS,
                reference.first,
                reference.second,
                reference.third,
                reference.fourth,
                reference.last));
    }

    /** Removes the announcement of a transfer, if it has one. */
    public void remove(long id) {
        Announcement removed = byId.remove(id);
        if (removed != null) {
            queue.remove(removed);
        }
    }

    /**
     * Returns whether a slice is due. If so, delays the next slice briefly, so that other commands can run in between.
     */
    public boolean beginSlice(long now) {
        boolean due = first() <= now;
        if (due) {
            nextSlice = now + PAUSE_MICROS;
        }
        return due;
    }

    /** Returns the id of the oldest transfer that has expired and reads its reference, or returns 0. */
    public long expired(long now, ClientId reference) {
        if (queue.firstKey() > now) {
            return 0;
        }
        Saved oldest = queue.first().saved;
        reference.first = oldest.first();
        reference.second = oldest.second();
        reference.third = oldest.third();
        reference.fourth = oldest.fourth();
        reference.last = oldest.last();
        return oldest.id();
    }

    /** Saves or loads the announcements, and the time of the next slice. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            queue.byId().forEach(announcement -> remove(announcement.id));
        }
        nextSlice = snapshot.number("next slice of announcements", nextSlice);
        List<Saved> all =
                queue.byId().stream().map(announcement -> announcement.saved).toList();
        snapshot.values("announcements", all, Saved.class, this::add);
    }

    private void add(Saved saved) {
        Announcement announcement = new Announcement(saved);
        byId.put(saved.id(), announcement);
        queue.put(announcement, saved.time());
    }
}
