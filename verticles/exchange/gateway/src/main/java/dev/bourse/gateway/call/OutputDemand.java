package dev.bourse.gateway.call;

import dev.bourse.gateway.port.Exchange;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tells the exchange link whether a client waits for the model. An unused model then gets its outputs in batches, and
 * leaves the CPU to the one that is in use. Runs on the gateway's context.
 */
public final class OutputDemand {
    private final Exchange exchange;
    private final AtomicInteger watchers = new AtomicInteger();
    private boolean used = true;
    private boolean urgent = true;

    OutputDemand(Exchange exchange) {
        this.exchange = exchange;
    }

    /** Adds a session or a subscription that needs each output immediately, until {@link #unwatch}. */
    public void watch() {
        watchers.incrementAndGet();
        use();
    }

    /** Ends a {@link #watch}. */
    public void unwatch() {
        watchers.decrementAndGet();
    }

    /** Call it each second. */
    public void check() {
        if (urgent && !used && !isWatched()) {
            urgent = false;
            exchange.setOutputsUrgent(false);
        }
        used = false;
    }

    /** Thread-safe. */
    boolean isWatched() {
        return watchers.get() > 0;
    }

    void use() {
        used = true;
        if (!urgent) {
            urgent = true;
            exchange.setOutputsUrgent(true);
        }
    }
}
