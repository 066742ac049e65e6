package dev.bourse.exchange.request;

import java.time.Duration;
import java.util.Optional;

/** A service outside of the exchange that pays transfers or checks identities. */
@FunctionalInterface
public interface Provider {
    /**
     * Returns the answer to a request, or nothing while there is none. The method is called again until then and must
     * not block.
     *
     * <p>After a restart, a request can come again although it was answered. The id is then the same, so the service
     * must pay only once for each id.
     *
     * @param waited time since this process first saw the request
     */
    Optional<Answer> answer(ServiceRequest request, Duration waited);

    /**
     * The answer to a request.
     *
     * @param accepted whether the transfer was paid, or the identity was confirmed
     * @param reason reason for a refusal, up to 36 printable ASCII characters. The owner of the account sees that of a
     *     transfer
     */
    record Answer(boolean accepted, String reason) {}
}
