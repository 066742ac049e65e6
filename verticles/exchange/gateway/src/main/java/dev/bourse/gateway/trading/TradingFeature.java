package dev.bourse.gateway.trading;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.gateway.call.FeatureContext;

/** Orders, executions, positions, and the events of orders. */
public final class TradingFeature implements Feature {
    private final FeatureContext gateway;
    private final RateLimiter rateLimiter;
    private final EventStreams events;

    /** @param rateLimiter counts the commands of batches */
    public TradingFeature(FeatureContext gateway, RateLimiter rateLimiter) {
        this.gateway = gateway;
        this.rateLimiter = rateLimiter;
        events = new EventStreams(gateway.exchange(), gateway.accounts());
    }

    @Override
    public void addTo(Calls calls) {
        new OrderCalls(gateway.exchange(), gateway.accounts(), rateLimiter).addTo(calls);
        new ReadCalls(gateway.exchange(), gateway.accounts(), events).addTo(calls);
    }

    /** Sends the events of orders to connections while they happen. */
    public EventStreams events() {
        return events;
    }
}
