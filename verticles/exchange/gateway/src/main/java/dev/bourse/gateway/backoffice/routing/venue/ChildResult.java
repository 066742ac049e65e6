package dev.bourse.gateway.backoffice.routing.venue;

/**
 * The state of a child order at its venue.
 *
 * @param orderId the venue's id, empty if there is none
 * @param reason the error code of a rejection, otherwise empty
 */
public record ChildResult(Status status, FillTotals filled, String orderId, String reason) {
    /** All states except the first one are final. */
    public enum Status {
        /** It is in flight or rests in the book. */
        WORKING,
        /** It has ended, with or without executions. */
        DONE,
        /** The venue did not accept it before its deadline, and never will. */
        MISSED,
        /** The venue rejected it for a temporary reason, such as an auction. */
        DEFERRED,
        /** The venue rejected it for a reason that the trader has to resolve. */
        REJECTED,
        /** It may have been executed, but the records of that time are gone. */
        UNKNOWN
    }

    /** A result without executions. */
    public static ChildResult of(Status status) {
        return new ChildResult(status, FillTotals.NONE, "", "");
    }
}
