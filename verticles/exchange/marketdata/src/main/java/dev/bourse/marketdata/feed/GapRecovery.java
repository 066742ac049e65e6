package dev.bourse.marketdata.feed;

import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/** Fills the oldest gap of a receiver. It waits briefly for the other line, and then asks the senders in turn. */
final class GapRecovery {

    private static final long OTHER_LINE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int MAX_ATTEMPTS = 25;

    private final int lines;
    private final FeedListener listener;
    private final RetransmitRequester requester;
    private final BitSet refusals = new BitSet();
    private GapState state = GapState.NONE;
    private long after;
    private long until;
    private long requestedAfter;
    private long dueNanos;
    private int attempts;
    private int leadingLine;
    private int firstLine;
    private long gaps;

    private enum GapState {
        NONE,
        WAITING,
        REQUESTED
    }

    GapRecovery(int lines, FeedListener listener, RetransmitRequester requester) {
        this.lines = lines;
        this.listener = listener;
        this.requester = requester;
    }

    long gaps() {
        return gaps;
    }

    /** Notes the line that is furthest ahead. Its sender is asked first. */
    void leads(int line) {
        leadingLine = line;
    }

    /** Notes that a sender no longer has the events after a number. */
    void refused(int line, long number) {
        if (number == requestedAfter) {
            refusals.set(line);
        }
    }

    /** Forgets the gap. */
    void abandon() {
        state = GapState.NONE;
    }

    /**
     * Sends a request if one is due.
     *
     * @param last all events up to this number have arrived
     * @param missing the events from there up to this number have not
     * @return false if all senders have refused, or none has answered for half a second
     */
    boolean work(long nowNanos, long last, long missing) {
        boolean hasWaited = state == GapState.REQUESTED;
        if (last >= until) {
            if (hasWaited) {
                listener.gapFilled(after, until);
            }
            state = GapState.NONE;
        }
        if (missing <= last) {
            return true;
        }
        if (state == GapState.NONE) {
            state = GapState.WAITING;
            until = missing;
            dueNanos = nowNanos + (lines == 1 || hasWaited ? 0 : OTHER_LINE_NANOS);
        }
        if (nowNanos - dueNanos < 0) {
            return true;
        }
        dueNanos = nowNanos + RETRY_NANOS;
        return request(last, missing);
    }

    private boolean request(long last, long missing) {
        if (state == GapState.WAITING || last != requestedAfter) {
            requestedAfter = last;
            firstLine = leadingLine;
            attempts = 0;
            refusals.clear();
        }
        if (state == GapState.WAITING) {
            state = GapState.REQUESTED;
            after = last;
            gaps++;
            listener.gapFound(after, until);
        }
        if (attempts == MAX_ATTEMPTS || refusals.cardinality() == lines) {
            return false;
        }
        requester.request((firstLine + attempts++) % lines, last, missing);
        return true;
    }
}
