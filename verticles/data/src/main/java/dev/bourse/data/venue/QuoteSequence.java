package dev.bourse.data.venue;

import dev.bourse.data.tick.LiveTick;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The recent quotes of one market. Venues have no history of quotes, so each data process keeps its own, and can
 * continue where another one has stopped. Used by one thread.
 */
public final class QuoteSequence {
    /** Older quotes are dropped, even if they were not passed on. */
    static final int KEPT = 5_000;

    private static final long HASH_FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private final ArrayDeque<Kept> passed = new ArrayDeque<>();
    private final ArrayDeque<Kept> waiting = new ArrayDeque<>();
    private final Runnable missed;
    private Place newest = Place.START;
    private Place last = Place.START;
    private Place dropped = Place.START;

    /**
     * Identifies a quote in the same way on all connections to the venue.
     *
     * @param number counts the quotes with this time, from 1
     * @param levels a hash of the quote's prices and sizes, 0 if it is unknown
     */
    public record Place(long time, long number, long levels) {
        /** Before all quotes. */
        public static final Place START = new Place(0, 0, 0);

        boolean isAfter(Place other) {
            return time != other.time ? time > other.time : number > other.number;
        }
    }

    private record Kept(Place place, LiveTick quote, OptionalLong afterTrade) {}

    /** @param missed runs if a quote is passed on, and those before it were dropped */
    public QuoteSequence(Runnable missed) {
        this.missed = missed;
    }

    /** The last quote that was passed on. */
    public Place last() {
        return last;
    }

    /** The quotes after this one are passed on next, even if this process has passed them on before. */
    public void continueAfter(Place place) {
        last = place;
        while (!passed.isEmpty()) {
            waiting.addFirst(passed.removeLast());
        }
    }

    /**
     * Adds a quote that is not older than the others.
     *
     * @param afterTrade id of the trade before it, empty if its connection has had none
     */
    void add(LiveTick quote, OptionalLong afterTrade) {
        if (passed.size() + waiting.size() == KEPT) {
            dropped = (passed.isEmpty() ? waiting : passed).remove().place();
        }
        newest = new Place(quote.time(), quote.time() == newest.time() ? newest.number() + 1 : 1, hashOf(quote));
        waiting.add(new Kept(newest, quote, afterTrade));
    }

    private static long hashOf(LiveTick side) {
        long rest = side.next() == null ? 1 : hashOf(side.next());
        return ((rest * HASH_FACTOR + side.price()) * HASH_FACTOR + side.size()) * HASH_FACTOR + side.flags();
    }

    /** The quote to pass on, null if there is none. */
    @Nullable
    LiveTick next() {
        while (!waiting.isEmpty() && !isNew(waiting.element().place())) {
            passed.add(waiting.remove());
        }
        return waiting.isEmpty() ? null : waiting.element().quote();
    }

    /**
     * A new connection starts with a quote even if nothing has changed, and the previous owner may not have seen that
     * quote.
     */
    private boolean isNew(Place place) {
        return place.isAfter(last) && place.levels() != last.levels();
    }

    /** Whether the venue sent the quote from {@link #next} before this trade. If that is unknown, the times decide. */
    boolean isNextBefore(VenueEvent.Trade trade) {
        Kept next = waiting.element();
        return next.afterTrade().isPresent()
                ? next.afterTrade().getAsLong() < trade.id()
                : next.quote().time() < trade.time();
    }

    /** The result of {@link #next} was passed on. */
    void advance() {
        if (dropped.isAfter(last)) {
            missed.run();
        }
        last = waiting.element().place();
    }
}
