package dev.bourse.platform.http.socket;

import io.vertx.core.Future;

/** Sends messages to a client. It is a WebSocket, or a replacement in tests. */
interface MessageSink {
    /** Sends a text. Completes when the text has left the process. */
    Future<Void> send(String text);

    /** Closes the connection with a code and a reason. */
    void close(short code, String reason);

    /** Ends the connection without waiting for the client. */
    void abort();

    /** Sends a ping frame. */
    default void ping() {}
}
