package dev.bourse.gateway.backoffice.store;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Stores the calls that wait for a second operator, and what operators have booked alone. All gateways share it, and
 * each method is atomic among them. Used on the gateway's context, on which its futures complete.
 */
public interface ProposalStore {
    /** How long a proposal can be approved, and how long a booking counts. */
    Duration DAY = Duration.ofDays(1);

    /**
     * How long a repeated booking is not counted again. The exchange can forget a reference after a minute, and would
     * then book the same request again.
     */
    Duration REPEATS = Duration.ofSeconds(30);

    /** Maximum number of open proposals of an operator. */
    int MAX_OPEN = 100;

    /** The status of a proposal. */
    enum Status {
        /** Waits for a second operator. */
        OPEN,
        /** Is being executed, or its outcome is unknown. */
        APPROVED,
        /** Was executed. */
        DONE,
        /** An operator has refused or withdrawn it. */
        REFUSED,
        /** Nobody has decided in time, or its facts have changed. */
        EXPIRED
    }

    /**
     * A call that one operator has proposed.
     *
     * @param shown the body as JSON, without passwords. Empty if the call has none
     * @param facts the state in which it was proposed, as JSON. Empty if the call depends on none
     * @param decider the operator who has approved or refused it, otherwise empty
     */
    record Proposal(
            long id,
            String proposer,
            long createdMillis,
            String method,
            String path,
            String shown,
            String facts,
            Status status,
            String decider) {}

    /**
     * A booking of one operator.
     *
     * @param request the same text for each repetition of a request
     * @param units the amount in the asset's smallest units
     */
    record Booking(String operator, int asset, String request, long units) {}

    /**
     * The result of counting a booking.
     *
     * @param id 0 if the booking would exceed the limit
     * @param earlierUnits sum of the operator's other bookings of the asset in the last {@link #DAY}
     */
    record Count(long id, long earlierUnits) {}

    /** Stores an open proposal with its body, and returns its id, or 0 if the proposer has too many. */
    Future<Long> add(Proposal proposal, String body);

    /** Empty if there is none with this id. */
    Future<Optional<Proposal>> find(long id);

    /** Proposals with a lower id, newest first. */
    Future<List<Proposal>> before(long id, boolean onlyOpen, int limit);

    /** Approves a proposal and returns its body. Empty if it is not open, so only one caller gets it. */
    Future<Optional<String>> approve(long id, String decider);

    /** Ends an approved proposal. If its call was refused, it is open again. */
    Future<Void> executed(long id, boolean done);

    /** Ends a proposal as refused or expired. False if it is not open. */
    Future<Boolean> close(long id, Status status, String decider);

    /** Adds a booking to its operator's sum, unless that would exceed the limit. */
    Future<Count> count(Booking booking, long limitUnits);

    /** Reverts a booking that was counted but had no effect. */
    Future<Void> uncount(long id);
}
