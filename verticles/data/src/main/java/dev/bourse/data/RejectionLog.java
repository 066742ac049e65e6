package dev.bourse.data;

import dev.bourse.files.record.Rejection;
import dev.bourse.files.record.RejectionListener;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs rejected records, at most ten per second. The next message has the number of those that were not logged. Safe
 * for all threads.
 */
final class RejectionLog implements RejectionListener {
    private static final Logger LOG = LoggerFactory.getLogger(RejectionLog.class);
    private static final int MAX_PER_SECOND = 10;

    private final String feed;
    private final LongSupplier clockMillis;
    private long second;
    private int logged;
    private long leftOut;

    RejectionLog(String feed, LongSupplier clockMillis) {
        this.feed = feed;
        this.clockMillis = clockMillis;
    }

    @Override
    public synchronized void rejected(Rejection rejection) {
        long now = clockMillis.getAsLong() / 1_000;
        if (now != second) {
            second = now;
            logged = 0;
        }
        if (logged == MAX_PER_SECOND) {
            leftOut++;
            return;
        }
        logged++;
        LOG.warn("{}: rejected {}, {} others not logged", feed, rejection, leftOut);
        leftOut = 0;
    }
}
