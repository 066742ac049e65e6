package dev.bourse.sandbox.fault;

import java.util.concurrent.TimeUnit;

/**
 * Where a fault moves the clock. Times are microseconds since 1970.
 *
 * @param session the opening of the session in which it happens
 * @param event the time of what the fault is named for
 * @param during where the clock stands for the fault's duration
 * @param after where it goes then
 */
public record TimeJump(long session, long event, long during, long after) {
    private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);
    private static final long BEFORE_EVENT = 10 * MINUTE;

    /** Many programs place no new orders in the last minutes of a session. */
    private static final long BEFORE_CLOSE = 60 * MINUTE;

    /** When a market begins in which this jump is to be short, and is not reached within a minute at this speed. */
    public long start(double speed) {
        long lead = after > during ? BEFORE_CLOSE : BEFORE_EVENT;
        return Math.min(event, Math.max(session + MINUTE, event - Math.max(lead, (long) (speed * MINUTE))));
    }
}
