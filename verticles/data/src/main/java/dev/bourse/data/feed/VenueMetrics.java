package dev.bourse.data.feed;

import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;

/** What the feeds of all venues count. */
record VenueMetrics(Counter reconnects, Counter recovered, Counter missed) {
    static VenueMetrics of(Telemetry telemetry, String venue) {
        return new VenueMetrics(
                telemetry.counter("venue.reconnects", "Venue connections that failed or were closed", "venue", venue),
                telemetry.counter("venue.trades.recovered", "Missed trades backfilled from a venue", "venue", venue),
                telemetry.counter("venue.trades.missed", "Missed trades that could not be backfilled", "venue", venue));
    }
}
