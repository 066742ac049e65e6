package dev.bourse.data.feed;

import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;

/** What the feeds of all venues count. */
record VenueMetrics(Counter reconnects, Counter recovered, Counter missed) {
    static VenueMetrics of(Telemetry telemetry, String venue) {
        return new VenueMetrics(
                telemetry.counter("venue.reconnects", "Connections to a venue that failed or ended", "venue", venue),
                telemetry.counter(
                        "venue.trades.recovered", "Missing trades that were fetched from a venue", "venue", venue),
                telemetry.counter("venue.trades.missed", "Missing trades that could not be fetched", "venue", venue));
    }
}
