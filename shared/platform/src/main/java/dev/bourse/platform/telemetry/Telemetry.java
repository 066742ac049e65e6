package dev.bourse.platform.telemetry;

import dev.bourse.platform.bus.FlowCounters;
import java.util.function.DoubleSupplier;

/**
 * The metrics and the health of a process. The name {@code feed.rejected} is exported as {@code bourse_feed_rejected}.
 * Tags alternate between name and value. The same name and tags always give the same meter, so get a meter once and
 * keep it. Safe for all threads.
 */
public interface Telemetry {
    /** A count that only grows, exported as {@code bourse_NAME_total}. */
    Counter counter(String name, String meaning, String... tags);

    /** A value that goes up and down. Each scrape reads it, so the supplier must not block. */
    void gauge(String name, String meaning, DoubleSupplier value, String... tags);

    /** The latency of one hop, exported as {@code bourse_hop_seconds{hop="NAME"}} with quantiles. */
    Hop hop(String name);

    /** The counters of batch receivers. */
    FlowCounters flow();

    /** The health of this process. */
    Health health();
}
