package dev.bourse.web.bridge;

import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import java.util.function.IntSupplier;

/** The counters of the browsers' sockets. */
final class WebMetrics {
    private static final int SOCKETS_PER_SAMPLE = 250;

    final Counter frames;
    final Counter delayed;
    final Counter frameBytes;
    final Counter answerBytes;
    final Counter denied;
    final Counter refused;
    final Counter overLimit;
    final Counter neverAcknowledged;
    final Counter neverViewed;
    final Counter neverRead;
    private final Hop written;
    private final IntSupplier sockets;
    private int unsampled;

    WebMetrics(Telemetry telemetry, IntSupplier sockets) {
        this.sockets = sockets;
        frames = telemetry.counter("web.frames", "frames sent to browsers");
        delayed = telemetry.counter("web.frames.held", "frames delayed by slow browsers");
        frameBytes = telemetry.counter("web.bytes", "characters written to sockets, all ASCII", "kind", "frame");
        answerBytes = telemetry.counter("web.bytes", "characters written to sockets, all ASCII", "kind", "answer");
        denied = telemetry.counter("web.denied", "messages rejected because browsers may not send them");
        refused = telemetry.counter("web.refused", "invalid requests from browsers");
        overLimit = telemetry.counter("web.cut", "sockets closed by the server", "reason", "over-limit");
        neverAcknowledged =
                telemetry.counter("web.cut", "sockets closed by the server", "reason", "never-acknowledged");
        neverViewed = telemetry.counter("web.cut", "sockets closed by the server", "reason", "never-viewed");
        neverRead = telemetry.counter("web.cut", "sockets closed by the server", "reason", "never-read");
        written = telemetry.hop("web.frame");
    }

    /**
     * Records the latency of a frame. With many sockets, it only samples, and each sample also counts for the skipped
     * frames.
     */
    void written(Clock clock, long ingestedNanos) {
        if (++unsampled > sockets.getAsInt() / SOCKETS_PER_SAMPLE) {
            written.record(clock.nanos() - ingestedNanos, unsampled, Hop.NO_PARTITION, 0);
            unsampled = 0;
        }
    }
}
