package dev.bourse.web.view;

/** Sends frames to the socket of one client. Called by the clients' thread. */
public interface FrameSink {
    /** Whether the socket can accept a frame. */
    boolean hasRoom();

    /**
     * Sends a frame.
     *
     * @param json the frame in the first {@code length} bytes, all ASCII, valid only during the call
     * @param ingestedNanos time at which the oldest tick in its rows entered the system, in nanoseconds since 1970, 0
     *     without rows
     */
    void frame(byte[] json, int length, long ingestedNanos);

    /** Called when a due frame is delayed, because the client has no credit or its socket is full. */
    void delayed();

    /** Disconnects the client, which was already removed. */
    void close(Reason reason);

    /** The reason why a client is disconnected. */
    enum Reason {
        /** The client did not acknowledge frames. */
        NEVER_ACKNOWLEDGED,
        /** The client never sent a view. */
        NEVER_VIEWED,
        /** The view needs more sorted lists than its address may add. */
        TOO_MANY_SORTS
    }
}
