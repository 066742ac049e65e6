package dev.bourse.fix.session;

import dev.bourse.admin.access.Principal;
import quickfix.Message;

/** A client from its logon to the end of its connection. Use it on the gateway's context. */
public interface Counterparty {
    /** The user and the key. */
    Principal principal();

    /** Whether the client speaks FIX 5.0 SP2, and not 4.4. */
    boolean isFix50();

    /** Whether the times of events have microseconds, and not milliseconds. */
    boolean usesMicros();

    /** Whether snapshots of market data have LastUpdateTime, which depends on the dictionary of the client. */
    boolean needsUpdateTime();

    /** Sends a message that a gap fill replaces after a ResendRequest. */
    void sendUnstored(Message message);

    /** Returns false if much is waiting for the client, or if the connection has ended. */
    boolean isWritable();

    /** Sends a Logout and ends the connection. */
    void logOut(String why);
}
