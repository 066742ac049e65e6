package dev.bourse.standalone.services;

import dev.bourse.exchange.request.Provider;
import dev.bourse.exchange.request.ServiceRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * A service that answers all requests in the same way after some time. It stores nothing, so a request that comes again
 * after a restart gets the same answer.
 */
final class SimulatedService implements Provider {
    private final ServiceOptions options;
    private final String refusal;

    /** @param refusal the reason for refusals */
    SimulatedService(ServiceOptions options, String refusal) {
        this.options = options;
        this.refusal = refusal;
    }

    @Override
    public Optional<Answer> answer(ServiceRequest request, Duration waited) {
        if (waited.compareTo(options.delay()) < 0) {
            return Optional.empty();
        }
        return switch (options.answer()) {
            case ACCEPT -> Optional.of(new Answer(true, ""));
            case REFUSE -> Optional.of(new Answer(false, refusal));
            case NONE -> Optional.empty();
        };
    }
}
