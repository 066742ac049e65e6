package dev.bourse.fix.market;

import quickfix.Message;

/** The connection of a client that requests market data. */
public interface MarketSubscriber {
    /** Whether the session uses FIX 5.0 SP2, and not FIX 4.4. */
    boolean isFix50();

    /** Whether the times of events have microseconds, and not milliseconds. */
    boolean usesMicros();

    /** Whether snapshots of market data have LastUpdateTime, which depends on the dictionary of the client. */
    boolean needsUpdateTime();

    /** Whether the client has too many unread messages. */
    boolean isFull();

    /** Sends a message that a resend replaces by a gap fill. */
    void send(Message message);
}
