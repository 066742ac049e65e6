package dev.bourse.gateway.backoffice.webhooks;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Supplier;

/** The exchange's open requests to a service, according to the read model. Used on the gateway's context. */
public interface OpenRequests {
    /**
     * A request that the service can answer now.
     *
     * @param id the same in every attempt and on every gateway, without a full stop
     * @param type the type of the event
     * @param account whose request it is
     * @param timeMicros when it was made
     * @param claimed whether somebody has begun to work on it. It is then only sent to a service that got it before
     * @param data reads the data of the event
     */
    record Webhook(
            String id, String type, int account, long timeMicros, boolean claimed, Supplier<Future<JsonObject>> data) {}

    /** The number of requests without an answer, including those that have to wait. */
    int count();

    /** The numbers of these requests, oldest first, as a copy. */
    long[] numbers();

    /** The webhook of a request, empty if it was answered or has to wait. */
    Optional<Webhook> webhook(long number);
}
