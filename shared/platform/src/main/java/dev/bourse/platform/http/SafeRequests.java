package dev.bourse.platform.http;

import dev.bourse.platform.bus.Retry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Repeats requests that change nothing. A server can close an idle connection just as a client takes it from its pool.
 * The client then cannot tell whether its request has arrived, so it must not repeat any other kind.
 */
public final class SafeRequests {
    /** The pause lets the pool notice the other connections that the server has closed. */
    private static final Retry RETRY = new Retry(Duration.ofMillis(10), Duration.ofMillis(20), 3);

    private SafeRequests() {}

    /**
     * Whether requests with this method change nothing. A repeated PUT or DELETE could undo a change made in between.
     */
    public static boolean isSafe(HttpMethod method) {
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD) || method.equals(HttpMethod.OPTIONS);
    }

    /** Sends a request, and again if its connection breaks. It is not repeated if the server is slow or down. */
    public static <T> Future<T> send(Vertx vertx, Supplier<Future<T>> request) {
        return RETRY.call(vertx, SafeRequests::isBrokenConnection, request);
    }

    private static boolean isBrokenConnection(Throwable failure) {
        return failure instanceof HttpClosedException
                || (failure instanceof IOException && !(failure instanceof ConnectException));
    }
}
