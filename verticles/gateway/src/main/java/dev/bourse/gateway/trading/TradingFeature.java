package dev.bourse.gateway.trading;

import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import java.util.function.Consumer;

/** Orders, executions, positions, and the events of orders. */
public final class TradingFeature implements Feature {
    private final FeatureContext gateway;
    private final Consumer<Principal> rateLimit;
    private final EventStreams events;

    /** @param rateLimit counts a command of a batch, and throws if there are too many */
    public TradingFeature(FeatureContext gateway, Consumer<Principal> rateLimit) {
        this.gateway = gateway;
        this.rateLimit = rateLimit;
        events = new EventStreams(gateway.exchange(), gateway.accounts());
    }

    @Override
    public void addTo(Calls calls) {
        new OrderCalls(gateway.exchange(), gateway.accounts(), rateLimit).addTo(calls);
        new ReadCalls(gateway.exchange(), gateway.accounts(), events).addTo(calls);
    }

    /** Sends the events of orders to connections while they happen. */
    public EventStreams events() {
        return events;
    }
}
