package dev.bourse.data;

import dev.bourse.files.record.Rejection;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.platform.flow.LogThrottle;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs rejected records, ten per second on average. The next message has the number of those that were not logged. Safe
 * for all threads.
 */
final class RejectionLog implements RejectionListener {
    private static final Logger LOG = LoggerFactory.getLogger(RejectionLog.class);
    private static final int MAX_PER_SECOND = 10;

    private final String feed;
    private final Clock clock;
    private final LogThrottle throttle;

    RejectionLog(String feed, Clock clock) {
        this.feed = feed;
        this.clock = clock;
        throttle = new LogThrottle(MAX_PER_SECOND, Duration.ofSeconds(1), clock.monotonicNanos());
    }

    @Override
    public synchronized void rejected(Rejection rejection) {
        throttle.admit(clock.monotonicNanos())
                .ifPresent(skipped -> LOG.warn("{}: rejected {}, {} others not logged", feed, rejection, skipped));
    }
}
