package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.VenueAnswer;

/** The part of a fault that has state and sees all of a trader's requests, until the script is replaced. */
public interface CallWatcher {
    /** A request has reached the front. */
    default void arrived(CallInFlight call) {}

    /** Returns true if it keeps the request from the venue, and ends the call itself. */
    default boolean intercept(CallInFlight call) {
        return false;
    }

    /** Returns true if it ends the call itself, in place of the venue's response. */
    default boolean respond(CallInFlight call, VenueAnswer answer) {
        return false;
    }

    /** The venue has accepted a request. */
    default void accepted(CallInFlight call, VenueAnswer answer) {}

    /** Returns the body that the client gets for an accepted request. */
    default String rewrite(CallInFlight call, String text) {
        return text;
    }
}
