package dev.bourse.web.view;

/**
 * Decides whether a client may get a frame: at most {@link #CREDIT} are without acknowledgement. Delayed frames are
 * counted, and the next frame contains their number. Times are milliseconds of a clock that may be set back.
 */
final class FrameThrottle {
    /** Pages acknowledge every tenth frame. Five more frames of credit cover the round trip. */
    static final int CREDIT = 15;

    private long sent;
    private long acknowledged;
    private long lastFrameMillis;
    private long waitingSinceMillis;
    private long skipped;

    boolean isIdleFor(long nowMillis, long millis) {
        return sent == 0 || Math.abs(nowMillis - lastFrameMillis) >= millis;
    }

    boolean hasCredit() {
        return sent - acknowledged < CREDIT;
    }

    /**
     * Records that a frame is sent.
     *
     * @return its sequence
     */
    long send(long nowMillis) {
        lastFrameMillis = nowMillis;
        skipped = 0;
        return ++sent;
    }

    /**
     * Records that a due frame is delayed.
     *
     * @return the time for which frames have been delayed without any acknowledgement
     */
    long delay(long nowMillis) {
        if (skipped++ == 0 || nowMillis < waitingSinceMillis) {
            waitingSinceMillis = nowMillis;
        }
        return nowMillis - waitingSinceMillis;
    }

    long skipped() {
        return skipped;
    }

    /**
     * Records that the client has processed all frames up to the given one.
     *
     * @throws IllegalArgumentException if that frame was never sent
     */
    void acknowledge(long sequence, long nowMillis) {
        if (sequence < 1 || sequence > sent) {
            throw new IllegalArgumentException(
                    "sequence must be 1 to " + sent + ", the last frame sent, but is '" + sequence + "'");
        }
        if (sequence > acknowledged) {
            acknowledged = sequence;
            waitingSinceMillis = nowMillis;
        }
    }
}
