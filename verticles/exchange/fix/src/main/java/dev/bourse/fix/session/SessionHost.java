package dev.bourse.fix.session;

import dev.bourse.fix.store.SessionLog;
import dev.bourse.gateway.EntryGateway;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import java.util.List;

/** What all sessions of a process share. Use it on the gateway's context. */
record SessionHost(
        EntryGateway gateway,
        FixOptions options,
        List<FixService> services,
        SessionLog store,
        DurableSession.Host journals,
        Counts counts,
        Clock clock) {
    /** The counters of sessions. */
    record Counts(Counter received, Counter sent, Counter resends, Counter slow) {
        Counts(Telemetry telemetry) {
            this(
                    telemetry.counter("fix.messages.received", "FIX messages received from logged-on clients"),
                    telemetry.counter("fix.messages.sent", "FIX messages sent to clients, excluding resends"),
                    telemetry.counter("fix.resend.requests", "Resend requests from FIX clients"),
                    telemetry.counter("fix.sessions.slow", "FIX clients disconnected as slow consumers"));
        }
    }
}
