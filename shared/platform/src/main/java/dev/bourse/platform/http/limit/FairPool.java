package dev.bourse.platform.http.limit;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool with a share for each user and for each address, so that nobody can take all of it. Work that cannot
 * run at once may wait. Addresses then take turns, and so do the users of an address, so an attacker gains no turns by
 * registering more users. Safe for all threads.
 */
public final class FairPool {
    private static final Comparator<Place> TURNS = Comparator.<Place>comparingInt(place -> place.address.running)
            .thenComparingLong(place -> place.address.lastTurn)
            .thenComparingLong(place -> place.user.lastTurn);

    private final String things;
    private final Shares maxRunning;
    private final Shares maxAdmitted;
    private final Holder all = new Holder(null);
    private final Map<Object, Holder> addresses = new HashMap<>();
    private final Map<Object, Holder> users = new HashMap<>();
    private final List<Place> waiting = new ArrayList<>();
    private long turns;

    /** The number of places in total, for one address, and for one user. Each is 1 or more. */
    public record Shares(int total, int ofAddress, int ofUser) {
        public Shares {
            if (total < 1 || ofAddress < 1 || ofUser < 1) {
                throw new IllegalArgumentException(
                        "shares must be 1 or more, not " + total + ", " + ofAddress + " and " + ofUser);
            }
        }

        /** The same share for each {@link Party}: the total divided by {@code parts}, but at least one place. */
        public static Shares inParts(int total, int parts) {
            int share = Math.max(1, total / parts);
            return new Shares(Math.max(1, total), share, share);
        }

        /** The same shares, but an address can have all places. */
        public Shares forAnyAddress() {
            return new Shares(total, total, ofUser);
        }
    }

    /** A pool in which nothing waits. */
    public FairPool(String things, Shares shares) {
        this(things, shares, shares);
    }

    /**
     * @param things what the pool has, in the plural, for errors: "queries"
     * @param running places that may run at a time
     * @param admitted places that may run or wait
     */
    public FairPool(String things, Shares running, Shares admitted) {
        this.things = things;
        maxRunning = running;
        maxAdmitted = admitted;
    }

    /** As {@link #take(Address, Object)}, for a party. A user is not held to the share of its address here. */
    public Place take(Party party) {
        assert maxRunning.equals(maxAdmitted) : "the caller could not tell when its turn has come";
        return enter(party, place -> {});
    }

    /** As {@link #enter(Address, Object, Consumer)}, for a party. */
    public Place enter(Party party, Consumer<Place> start) {
        Place place = admit(party, party instanceof Party.Named ? party : null, start);
        startWaiting();
        return place;
    }

    /**
     * As {@link #take(Address, Object)}, for a verified user. The verified users of an address share a quota that is
     * separate from that of its other callers. Use it for a pool so small that a few parties could fill it.
     */
    public Place takeVerified(Address address, String user) {
        assert !hasQueue() : "the caller could not tell when its turn has come";
        Place place = admit(new Verified(address.counted()), user, started -> {});
        startWaiting();
        return place;
    }

    private record Verified(Address address) {}

    /** Takes a place in a pool in which nothing waits, see {@link #enter}. */
    public Place take(Address address, @Nullable Object user) {
        assert maxRunning.equals(maxAdmitted) : "the caller could not tell when its turn has come";
        return enter(address, user, place -> {});
    }

    /**
     * Takes a place, which the caller closes when the work has ended or is no longer wanted.
     *
     * @param user anything with {@code equals}, or null for an anonymous caller, who has only the address's share
     * @param start called when the work may run: before this method returns, or by the thread that closes another
     *     place. It must not throw
     * @throws Problem with status 429 if the user or the address has used its share, and 503 if the pool is full
     */
    public Place enter(Address address, @Nullable Object user, Consumer<Place> start) {
        Place place = admit(address.counted(), user, start);
        startWaiting();
        return place;
    }

    /** Returns true if work may have to wait for its turn. */
    public boolean hasQueue() {
        return !maxRunning.equals(maxAdmitted);
    }

    /** The places that run or wait. */
    public synchronized int admitted() {
        return all.admitted;
    }

    /** A place in the pool or in its queue. */
    public final class Place implements AutoCloseable {
        private final Holder address;
        private final Holder user;
        private final Consumer<Place> start;
        private boolean closed;

        private Place(Holder address, Holder user, Consumer<Place> start) {
            this.address = address;
            this.user = user;
            this.start = start;
        }

        /** Frees the place, or leaves the queue. Further calls do nothing. */
        @Override
        public void close() {
            release(this);
            startWaiting();
        }

        private List<Holder> holders() {
            return List.of(all, address, user);
        }
    }

    /** The permits of an address or a user. The entry is removed with its last permit, which bounds the tables. */
    private static final class Holder {
        private final @Nullable Object key;
        private int admitted;
        private int running;
        private long lastTurn;

        Holder(@Nullable Object key) {
            this.key = key;
        }
    }

    private synchronized Place admit(Object from, @Nullable Object name, Consumer<Place> start) {
        Holder address = addresses.getOrDefault(from, new Holder(from));
        Holder user = users.getOrDefault(name, new Holder(name));
        require(user, maxAdmitted.ofUser(), ErrorCode.TOO_MANY_REQUESTS, "A user");
        require(address, maxAdmitted.ofAddress(), ErrorCode.TOO_MANY_REQUESTS, "An address");
        require(all, maxAdmitted.total(), ErrorCode.OVERLOADED, "The server");
        addresses.put(from, address);
        if (name != null) {
            users.put(name, user);
        }
        Place place = new Place(address, user, start);
        place.holders().forEach(holder -> holder.admitted++);
        waiting.add(place);
        return place;
    }

    private void require(Holder holder, int max, ErrorCode code, String who) {
        if (holder.admitted >= max) {
            throw Problem.of(
                            code,
                            who + " can have at most " + max + " " + things + " at a time. Retry when one has finished")
                    .retryAfter(1);
        }
    }

    private synchronized void release(Place place) {
        if (place.closed) {
            return;
        }
        place.closed = true;
        int ran = waiting.remove(place) ? 0 : 1;
        for (Holder holder : place.holders()) {
            holder.admitted--;
            holder.running -= ran;
        }
        if (place.address.admitted == 0) {
            addresses.remove(place.address.key);
        }
        if (place.user.admitted == 0) {
            users.remove(place.user.key);
        }
    }

    private void startWaiting() {
        for (Place next = next(); next != null; next = next()) {
            next.start.accept(next);
        }
    }

    private synchronized @Nullable Place next() {
        Place best = null;
        for (Place place : waiting) {
            if (mayRun(place) && (best == null || TURNS.compare(place, best) < 0)) {
                best = place;
            }
        }
        if (best != null) {
            run(best);
        }
        return best;
    }

    private boolean mayRun(Place place) {
        return all.running < maxRunning.total()
                && place.address.running < maxRunning.ofAddress()
                && place.user.running < maxRunning.ofUser();
    }

    private void run(Place place) {
        waiting.remove(place);
        turns++;
        for (Holder holder : place.holders()) {
            holder.running++;
            holder.lastTurn = turns;
        }
    }
}
