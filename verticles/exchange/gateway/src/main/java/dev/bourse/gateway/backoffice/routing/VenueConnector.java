package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.algorithm.WorkingSlice;
import dev.bourse.gateway.backoffice.routing.venue.ChildOrder;
import dev.bourse.gateway.backoffice.routing.venue.ChildResult;
import io.vertx.core.Future;

/**
 * Sends child orders to a venue. Each order is placed at most once. Until its result is final, any gateway may ask for
 * it. A failed future means that the result is not known yet.
 */
interface VenueConnector {
    /** A child order of a parent's slice, with an id that is the same on all gateways. */
    record Ticket(String clientOrderId, ParentInstruction parent, WorkingSlice slice, ChildOrder child) {}

    /** Places an order. The venue must reject it from the slice's deadline on. */
    Future<ChildResult> place(Ticket ticket);

    /** Looks up an order that may have been placed, and cancels it if its slice is withdrawn or over. */
    Future<ChildResult> follow(Ticket ticket, long now);
}
