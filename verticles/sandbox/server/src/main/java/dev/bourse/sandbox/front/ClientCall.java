package dev.bourse.sandbox.front;

import dev.bourse.dialect.BrokerRouting.Transit;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;

/** A request that waits in the front. It is forwarded, postponed or withheld, and ends in one of the ways below. */
public interface ClientCall {
    /** Sends the request to the venue. Fails if the connection ends before the answer. */
    Future<VenueAnswer> forward();

    /** Sets how a broker routes the request. False if the venue is not a broker, or another fault has set it. */
    default boolean route(Transit transit) {
        return false;
    }

    /** The venue will never get the request. */
    default void withhold() {}

    /**
     * The request will be forwarded after it has ended for the client, and later ones may overtake it.
     *
     * @param hurry is run if the connection cannot keep it any longer, and must forward it at once
     */
    default void postpone(Runnable hurry) {}

    /** Whether the client is still there. */
    boolean isAwaited();

    /** Ends with the venue's answer, with this as its {@link VenueAnswer#text}. */
    void answer(String text);

    /** Ends with an error, and returns what the client was told. */
    String fail(VenueError error, Duration retryAfter);

    /** Ends without any answer. */
    default void leaveUnanswered() {}

    /** Ends by breaking the connection. */
    void disconnect();

    /** The text of an answer without the parts that differ each time. */
    String content(String text);

    /** Rewrites a list of orders so that it lacks one. Empty if it does not have that order. */
    Optional<String> without(String text, String orderId);

    /** Rewrites an answer about the time, as if the clock were behind by {@code lag}. */
    default String setBack(String text, Duration lag) {
        return text;
    }
}
