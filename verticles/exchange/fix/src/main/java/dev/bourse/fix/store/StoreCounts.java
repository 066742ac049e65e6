package dev.bourse.fix.store;

import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;

/** The counters of the journals. */
record StoreCounts(Counter commits, Counter failed, Counter fenced) {
    StoreCounts(Telemetry telemetry) {
        this(
                telemetry.counter("fix.commits", "Writes to FIX session journals"),
                telemetry.counter("fix.commits.failed", "Rejected writes, each of which disconnects its session"),
                telemetry.counter("fix.sessions.fenced", "Sessions taken over by another process"));
    }
}
