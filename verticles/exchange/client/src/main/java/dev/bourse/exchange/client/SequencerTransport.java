package dev.bourse.exchange.client;

import org.agrona.DirectBuffer;

/**
 * Connects a {@link SequencerSession} to the leader, with one session at a time. Messages keep their order, and any of
 * them can be lost when the leader changes or the session ends. No method blocks. Methods report a broken connection
 * with an {@link io.aeron.exceptions.AeronException}. Used by one thread.
 */
public interface SequencerTransport {
    /** Begins to open a session, or goes on with it. Returns true once it is open. */
    boolean connect(Listener listener);

    /** Sends a batch of commands. Returns false if it cannot be sent now. */
    boolean offer(DirectBuffer batch, int length);

    /** Passes what has arrived to the listener. Returns the amount of work done. */
    int poll();

    /** Tells the leader that the client is alive. */
    void keepAlive();

    /** Returns whether the session has ended. */
    boolean isClosed();

    /** Returns the number of the leader that the open session knows, or -1. */
    int leader();

    /** Ends the session or the attempt to open it. Throws no exception. */
    void disconnect();

    /** Receives the messages of a session, during {@link #poll}. */
    interface Listener {
        /** Receives answers, or the rejection of a batch. The buffer is valid during the call only. */
        void onAnswers(DirectBuffer buffer, int offset, int length);

        /** Called when the session goes on with another leader. */
        void onNewLeader(int node);

        /** Called when the exchange has closed the session. */
        void onClosed(String why);
    }
}
