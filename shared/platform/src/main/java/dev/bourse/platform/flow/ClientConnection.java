package dev.bourse.platform.flow;

/** The connection to one client. */
public interface ClientConnection {
    /** Whether the send queue is full. No further message may be sent then. */
    boolean isFull();

    /** Sends a message. */
    void send(String text);
}
