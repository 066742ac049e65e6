package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The newest proposals, and the bookings of the last day. */
final class MemoryProposalStore implements ProposalStore {
    private static final int KEPT = 10_000;

    private final Clock clock;
    private final NavigableMap<Long, Proposal> proposals = new TreeMap<>();
    private final Map<Long, String> bodies = new HashMap<>();
    private final Map<Long, TimedBooking> bookings = new HashMap<>();
    private long lastBooking;

    /** A repeated booking gets the time of the first request, so that the two are equal and count once. */
    private record TimedBooking(Booking booking, long millis) {}

    MemoryProposalStore(Clock clock) {
        this.clock = clock;
    }

    void copyFrom(MemoryProposalStore other) {
        proposals.putAll(other.proposals);
        bodies.putAll(other.bodies);
        bookings.putAll(other.bookings);
        lastBooking = other.lastBooking;
    }

    @Override
    public Future<Long> add(Proposal proposal, String body) {
        long open = proposals.values().stream()
                .map(this::aged)
                .filter(known ->
                        known.status() == Status.OPEN && known.proposer().equals(proposal.proposer()))
                .count();
        if (open >= MAX_OPEN) {
            return succeededFuture(0L);
        }
        long id = proposals.isEmpty() ? 1 : proposals.lastKey() + 1;
        proposals.put(id, changed(proposal, id, Status.OPEN, ""));
        bodies.put(id, body);
        proposals.remove(id - KEPT);
        bodies.remove(id - KEPT);
        return succeededFuture(id);
    }

    @Override
    public Future<Optional<Proposal>> find(long id) {
        return succeededFuture(Optional.ofNullable(proposals.get(id)).map(this::aged));
    }

    @Override
    public Future<List<Proposal>> before(long id, boolean onlyOpen, int limit) {
        return succeededFuture(proposals.headMap(id, false).descendingMap().values().stream()
                .map(this::aged)
                .filter(known -> !onlyOpen || known.status() == Status.OPEN)
                .limit(limit)
                .toList());
    }

    @Override
    public Future<Optional<String>> approve(long id, String decider) {
        return succeededFuture(
                decide(id, Status.APPROVED, decider) ? Optional.ofNullable(bodies.get(id)) : Optional.empty());
    }

    @Override
    public Future<Void> executed(long id, boolean done) {
        proposals.computeIfPresent(
                id,
                (same, known) ->
                        done ? changed(known, id, Status.DONE, known.decider()) : changed(known, id, Status.OPEN, ""));
        return succeededFuture();
    }

    @Override
    public Future<Boolean> close(long id, Status status, String decider) {
        return succeededFuture(decide(id, status, decider));
    }

    @Override
    public Future<Count> count(Booking booking, long limitUnits) {
        long now = clock.millis();
        bookings.values().removeIf(old -> old.millis() <= now - DAY.toMillis());
        TimedBooking counted = bookings.values().stream()
                .filter(known -> known.booking().equals(booking) && known.millis() > now - REPEATS.toMillis())
                .findAny()
                .orElse(new TimedBooking(booking, now));
        long earlier = bookings.values().stream()
                .distinct()
                .filter(known -> !known.equals(counted))
                .map(TimedBooking::booking)
                .filter(other -> other.operator().equals(booking.operator()) && other.asset() == booking.asset())
                .mapToLong(Booking::units)
                .sum();
        if (booking.units() > limitUnits - earlier) {
            return succeededFuture(new Count(0, earlier));
        }
        bookings.put(++lastBooking, counted);
        return succeededFuture(new Count(lastBooking, earlier));
    }

    @Override
    public Future<Void> uncount(long id) {
        bookings.remove(id);
        return succeededFuture();
    }

    private boolean decide(long id, Status status, String decider) {
        Proposal known = proposals.get(id);
        return known != null
                && aged(known).status() == Status.OPEN
                && proposals.replace(id, known, changed(known, id, status, decider));
    }

    private Proposal aged(Proposal proposal) {
        boolean expired =
                proposal.status() == Status.OPEN && proposal.createdMillis() <= clock.millis() - DAY.toMillis();
        return expired ? changed(proposal, proposal.id(), Status.EXPIRED, "") : proposal;
    }

    private static Proposal changed(Proposal from, long id, Status status, String decider) {
        return new Proposal(
                id,
                from.proposer(),
                from.createdMillis(),
                from.method(),
                from.path(),
                from.shown(),
                from.facts(),
                status,
                decider);
    }
}
