package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.venue.ChildResult;
import dev.bourse.gateway.backoffice.routing.venue.FillTotals;
import dev.bourse.gateway.backoffice.routing.venue.GlobalBook;
import io.vertx.core.Future;
import java.util.function.Function;

/** Simulates executions against a venue's book. It sends no order, and changes no book and no balance. */
final class PaperVenue implements VenueConnector {
    private final Function<String, Future<GlobalBook>> books;

    /** @param books returns the global book for a symbol */
    PaperVenue(Function<String, Future<GlobalBook>> books) {
        this.books = books;
    }

    @Override
    public Future<ChildResult> place(Ticket ticket) {
        ParentInstruction parent = ticket.parent();
        return books.apply(parent.symbol())
                .map(book -> book.venues().stream()
                        .filter(quotes -> quotes.venue().equals(ticket.child().venue()))
                        .map(quotes -> quotes.fill(parent.buy(), ticket.child(), parent.lot()))
                        .findFirst()
                        .orElse(FillTotals.NONE))
                .map(filled -> new ChildResult(ChildResult.Status.DONE, filled, "", ""));
    }

    /** A simulated execution exists only once its result is stored. */
    @Override
    public Future<ChildResult> follow(Ticket ticket, long now) {
        return Future.succeededFuture(ChildResult.of(
                now < ticket.slice().deadline() ? ChildResult.Status.WORKING : ChildResult.Status.MISSED));
    }
}
