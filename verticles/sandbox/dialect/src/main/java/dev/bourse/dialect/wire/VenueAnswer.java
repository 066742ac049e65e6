package dev.bourse.dialect.wire;

/**
 * What the venue has answered to a request.
 *
 * @param orderId the order that the answer is about, which after a replace is the new one, or empty. In a transcript,
 *     it is also the order that a fault has taken out of a list
 * @param text the result or the error in the protocol's own form. A transcript has only its beginning
 */
public record VenueAnswer(Outcome outcome, String orderId, String text) {
    /** What an answer says about its request. */
    public enum Outcome {
        ACCEPTED,
        REFUSED,
        /** It may have been executed. */
        UNKNOWN
    }

    public boolean isAccepted() {
        return outcome == Outcome.ACCEPTED;
    }
}
