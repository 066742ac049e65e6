package dev.bourse.marketdata.reader;

import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;

/** Measures the hops of the exchange's outputs in market data. Used by the market's thread. */
public final class MarketLatency {
    private final Clock clock;
    private final Hop arrival;
    private final Hop publication;
    private long last;
    private int unpublished;
    private long unpublishedSince;

    public MarketLatency(Clock clock, Telemetry telemetry) {
        this.clock = clock;
        arrival = telemetry.hop("exchange-marketdata");
        publication = telemetry.hop("marketdata");
    }

    /**
     * Records that the market has all outputs up to a number.
     *
     * @param history whether they are from before the start, and so have no latency
     */
    void applied(long number, long loggedMicros, boolean history) {
        int outputs = (int) (number - last);
        last = number;
        if (outputs > 0 && !history) {
            long now = clock.nanos();
            arrival.record(now - loggedMicros * 1_000, outputs, Hop.NO_PARTITION, number);
            unpublishedSince = unpublished == 0 ? now : unpublishedSince;
            unpublished += outputs;
        }
    }

    void published() {
        if (unpublished > 0) {
            publication.record(clock.nanos() - unpublishedSince, unpublished, Hop.NO_PARTITION, last);
            unpublished = 0;
        }
    }
}
