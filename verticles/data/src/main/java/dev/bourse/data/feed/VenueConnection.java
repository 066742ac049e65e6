package dev.bourse.data.feed;

import dev.bourse.data.venue.Venue;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.latency.SmoothedLatency;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocket;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket to a venue that connects again if it ends, fails or is silent. Runs on the context of the data verticle.
 */
final class VenueConnection {
    /** The number of checks for silence within one timeout. */
    private static final int CHECKS = 3;

    /** A connection that has lasted for this many checks resets the backoff. */
    private static final int STABLE_CHECKS = 6;

    private final Vertx vertx;
    private final VenueClient client;
    private final Venue.Subscription subscription;
    private final Listener listener;
    private final Backoff pauses;
    private final SmoothedLatency roundTrip = new SmoothedLatency();
    private @Nullable WebSocket socket;

    /** Number of the current attempt. Events of earlier ones are ignored. */
    private int attempt;

    private long timer = -1;
    private int checks;
    private int silentChecks;

    /** Receives the events of the connection. */
    interface Listener {
        void connected();

        void message(String text);

        /** The connection has failed. The next attempt follows after a pause. */
        void lost(String reason, long pauseMillis);
    }

    VenueConnection(Vertx vertx, VenueClient client, Venue.Subscription subscription, Listener listener) {
        this.vertx = vertx;
        this.client = client;
        this.subscription = subscription;
        this.listener = listener;
        this.pauses = client.backoff();
    }

    void open() {
        int number = attempt;
        client.connect(subscription.path(), fresh -> listen(fresh, number))
                .onComplete(
                        open -> {
                            if (number == attempt) {
                                opened(open);
                            } else {
                                open.close();
                            }
                        },
                        failure -> during(number, () -> reconnect(VenueClient.reason(failure))));
    }

    boolean isOpen() {
        return socket != null;
    }

    /** Ends the connection, and opens another one after a pause. */
    void reconnect(String reason) {
        close();
        long pause = pauses.nextMillis();
        timer = vertx.setTimer(pause, due -> open());
        listener.lost(reason, pause);
    }

    void close() {
        attempt++;
        vertx.cancelTimer(timer);
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }

    private void listen(WebSocket fresh, int number) {
        fresh.textMessageHandler(text -> during(number, () -> {
            silentChecks = 0;
            listener.message(text);
        }));
        fresh.pongHandler(pong -> during(number, () -> answered(pong)));
        fresh.exceptionHandler(failure -> during(number, () -> reconnect(VenueClient.reason(failure))));
        fresh.closeHandler(closed -> during(number, () -> reconnect("the venue closed the connection")));
    }

    private void during(int number, Runnable action) {
        if (number == attempt) {
            action.run();
        }
    }

    private void opened(WebSocket open) {
        socket = open;
        checks = 0;
        silentChecks = 0;
        timer = vertx.setPeriodic(VenueClient.TIMEOUT_MILLIS / CHECKS, due -> check(open));
        ping(open);
        subscription.messages().forEach(open::writeTextMessage);
        listener.connected();
    }

    /** A quiet market answers a ping, a dead connection does not. */
    private void check(WebSocket open) {
        if (++checks == STABLE_CHECKS) {
            pauses.reset();
        }
        if (++silentChecks > CHECKS) {
            reconnect("no message for " + VenueClient.TIMEOUT_MILLIS + " ms");
        } else {
            ping(open);
        }
    }

    private static void ping(WebSocket open) {
        open.writePing(Buffer.buffer().appendLong(System.nanoTime()));
    }

    private void answered(Buffer pong) {
        silentChecks = 0;
        if (pong.length() == Long.BYTES) {
            roundTrip.record(
                    Math.clamp((System.nanoTime() - pong.getLong(0)) / 1_000, 0, VenueClient.TIMEOUT_MILLIS * 1_000L));
        }
    }

    /** The round trip to the venue in microseconds, empty until it has answered a ping. */
    OptionalLong latency() {
        return roundTrip.micros();
    }
}
