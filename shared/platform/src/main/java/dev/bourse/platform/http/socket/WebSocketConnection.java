package dev.bourse.platform.http.socket;

import dev.bourse.platform.flow.ClientConnection;
import dev.bourse.platform.http.limit.Party;
import io.vertx.core.json.JsonObject;
import java.util.function.Consumer;

/**
 * The connection of a WebSocket client, and how much the client has not read yet. A client that reads too slowly is
 * disconnected. For one event loop.
 */
public final class WebSocketConnection implements ClientConnection {
    /** Close code for a client that has not logged in in time. */
    public static final short NOT_LOGGED_IN = 4001;
    /** Close code for a client whose session, key or token has ended. */
    public static final short SESSION_ENDED = 4002;
    /** Close code for a client that reads too slowly, or has missed data. */
    public static final short TOO_SLOW = 4008;

    /** Close code for a connection that has to make room for a newer one: "Try Again Later". */
    private static final short EVICTED = 1013;

    private final MessageSink sink;
    private final int maxUnread;
    private Runnable onRead = () -> {};
    private Consumer<Party> onUse = party -> {};
    private int unread;
    private long waitsSinceMillis;
    private long nowMillis;
    private int pendingAnswers;
    private boolean closed;

    /** @param maxUnread maximum number of characters that may wait for the client */
    WebSocketConnection(MessageSink sink, int maxUnread, long nowMillis) {
        this.sink = sink;
        this.maxUnread = maxUnread;
        this.nowMillis = nowMillis;
    }

    /** Sets an action that runs each time the client has read a message, and so may have room for more. */
    public void onRead(Runnable action) {
        onRead = action;
    }

    /** Attributes the connection to the party that has logged in on it. */
    public void usedBy(Party party) {
        onUse.accept(party);
    }

    void onUse(Consumer<Party> action) {
        onUse = action;
    }

    /**
     * Closes at once without waiting for the client, because an evicted connection no longer counts towards the limits.
     */
    void evict(String reason) {
        close(EVICTED, reason);
        sink.abort();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns true if there is room for live data. Half of the maximum is reserved for answers. */
    public boolean hasRoom() {
        return !closed && unread < maxUnread / 2;
    }

    @Override
    public boolean isFull() {
        return !hasRoom();
    }

    /** Sends a message, see {@link #send(String)}. */
    public void send(JsonObject message) {
        send(message.encode());
    }

    /** Sends a message. Disconnects a client that has too many unread messages. */
    @Override
    public void send(String text) {
        if (closed) {
            return;
        }
        if (unread >= maxUnread) {
            close(TOO_SLOW, "too many messages are unread");
            return;
        }
        if (unread == 0) {
            waitsSinceMillis = nowMillis;
        }
        unread += text.length();
        sink.send(text).onComplete(written -> {
            unread -= text.length();
            waitsSinceMillis = nowMillis;
            onRead.run();
        });
    }

    /** Sends a ping frame, unless messages are on their way. */
    public void ping() {
        if (!closed && unread == 0) {
            sink.ping();
        }
    }

    /** Closes the connection. The client gets the code and the reason. */
    public void close(short code, String reason) {
        if (!closed) {
            closed = true;
            sink.close(code, reason);
        }
    }

    /** The number of messages that are not answered yet. */
    int pendingAnswers() {
        return pendingAnswers;
    }

    void answerStarted() {
        pendingAnswers++;
    }

    void answerEnded() {
        pendingAnswers--;
    }

    /** Sets the time, and disconnects a client that has read nothing for too long. */
    void checkTimeout(long now, long timeoutMillis) {
        nowMillis = now;
        if (unread > 0 && now - waitsSinceMillis > timeoutMillis) {
            close(TOO_SLOW, "read nothing for " + timeoutMillis + " ms");
        }
    }

    void disconnected() {
        closed = true;
    }
}
