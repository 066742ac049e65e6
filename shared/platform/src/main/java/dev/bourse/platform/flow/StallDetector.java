package dev.bourse.platform.flow;

/**
 * Detects that acknowledgements have stopped. If acknowledgements or the last batches before a full window are lost,
 * sender and receiver would otherwise wait for each other forever. Used by one thread.
 */
public final class StallDetector {
    private long expected;

    /**
     * Whether nothing was acknowledged since the last call, although batches were in flight.
     *
     * @param inFlight number of unacknowledged batches
     * @param acknowledged the last acknowledged sequence
     */
    public boolean look(long inFlight, long acknowledged) {
        long before = expected;
        expected = inFlight > 0 ? acknowledged + 1 : 0;
        return expected > 0 && expected == before;
    }
}
