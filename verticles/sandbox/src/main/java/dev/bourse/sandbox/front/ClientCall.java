package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import io.vertx.core.Future;
import java.time.Duration;

/** A request that waits in the front. It is either forwarded or withheld, and then ends in one of the ways below. */
interface ClientCall {
    /** Sends the request to the venue. Fails if the connection ends before the answer. */
    Future<VenueAnswer> forward();

    /** The venue will never get the request. */
    default void withhold() {}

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

    /** Rewrites an answer about the time, as if the clock were behind by {@code lag}. */
    default String setBack(String text, Duration lag) {
        return text;
    }
}
