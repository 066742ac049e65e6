package dev.bourse.gateway.backoffice.store;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Parent orders and their routing decisions, shared by all gateways. Times are microseconds. */
public interface ParentStore {
    /** An order as JSON. Each change increases its version. */
    record Stored(long id, long version, String content) {}

    /**
     * A new order.
     *
     * @param firm 0 if the account has none
     * @param clientOrderId empty if there is none
     * @param request the fields as they were sent, to recognize a repetition
     */
    record Draft(int account, int firm, String clientOrderId, String request, String content, long time) {}

    /** The id of a new order, or of the one that the same request has created before. */
    record Added(long id, boolean repeated) {
        /** Answers a draft that reuses the client order id of an earlier order. Fails if the two requests differ. */
        public static Added again(long id, String earlierRequest, Draft draft) {
            if (!earlierRequest.equals(draft.request())) {
                throw Problem.of(
                                ErrorCode.DUPLICATE_CLIENT_ORDER_ID,
                                "The client order ID is already used by parent order " + id)
                        .field("clientOrderId");
            }
            return new Added(id, true);
        }
    }

    /** The error for an account that has reached its limit. */
    static Problem tooMany(int maxOpen) {
        return Problem.of(
                ErrorCode.TOO_MANY_PARENT_ORDERS, "An account can have at most " + maxOpen + " open parent orders");
    }

    /** A decision as JSON with its seal, and the results of its child orders. */
    record Sealed(int number, String content, String seal, String results) {}

    /**
     * Adds an order that is due a second later. Fails if the account has too many, or another one with the client's id.
     */
    Future<Added> add(Draft draft, int maxOpen);

    /** Reads an order. */
    Future<Optional<Stored>> read(long id);

    /** The orders of an account or a firm with an id above {@code after}, oldest first. */
    Future<List<Stored>> list(int account, boolean onlyOpen, long after, int limit);

    /**
     * Stores an order with its latest decision, or returns false if the order no longer has the given version. If the
     * decision is already stored, only its results are updated.
     */
    Future<Boolean> replace(Stored order, OptionalLong due, Optional<Sealed> decision);

    /** The decisions of an order with a number above {@code after}, oldest first. */
    Future<List<Sealed>> decisions(long id, int after, int limit);

    /** The earliest time at which an order is due, empty if all have ended. */
    Future<OptionalLong> nextDue();

    /** Returns orders that are due and postpones them, so that other gateways pick different ones. */
    Future<List<Stored>> claim(long now, long until, int limit);
}
