package dev.bourse.gateway.backoffice.store;

import io.vertx.core.Future;

/**
 * When each webhook is due next, for all gateways. Times are in milliseconds since 1970 UTC. Used on the gateway's
 * context, on which its futures complete.
 */
public interface DeliveryStore {
    /**
     * The answer to a gateway that wants to send a webhook.
     *
     * @param attempt number of the attempt from 1, or 0 if it is not this gateway's turn
     * @param due when to ask again
     */
    record Turn(int attempt, long due) {}

    /**
     * Takes the next attempt if it is due. No other gateway gets one before {@code until}.
     *
     * @param mayBeFirst false if the webhook must only be sent if it was sent before
     */
    Future<Turn> take(String id, boolean mayBeFirst, long now, long until);

    /** Ends an attempt, and sets the time of the next one. Returns false if the webhook was restarted meanwhile. */
    Future<Boolean> end(String id, int attempt, long due);

    /** Makes a webhook due at once. */
    Future<Void> restart(String id);
}
