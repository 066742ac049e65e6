package dev.bourse.gateway.socket;

import dev.bourse.admin.access.Principal;
import dev.bourse.gateway.json.EventDocuments;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.trading.EventStreams.EventSink;
import dev.bourse.gateway.trading.TradingSession;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.socket.WebSocketConnection;
import io.vertx.core.json.JsonObject;
import java.util.OptionalLong;

/** The WebSocket of a trading session. Runs on the gateway's context. */
public final class Client implements EventSink {

    /** Close code for a client that sent nothing within its timeout. */
    private static final short SILENT = 4009;

    private final WebSocketConnection connection;
    private final TradingSession session;
    private final AccessPolicy.Mode mode;
    private final long openedMillis;
    private long expiresMillis;
    private long receivedMillis;

    Client(WebSocketConnection connection, TradingSession session, AccessPolicy.Mode mode, long nowMillis) {
        this.connection = connection;
        this.session = session;
        this.mode = mode;
        this.openedMillis = nowMillis;
        connection.onRead(session::sendEvents);
    }

    TradingSession session() {
        return session;
    }

    AccessPolicy.Mode mode() {
        return mode;
    }

    Address address() {
        return session.address();
    }

    @Override
    public Principal principal() {
        return session.principal();
    }

    long openedMillis() {
        return openedMillis;
    }

    /** @param expires when the login ends, 0 if it does not expire */
    void logIn(Principal authenticated, Party party, long expires) {
        connection.usedBy(party);
        session.logIn(authenticated);
        expiresMillis = expires;
    }

    boolean isExpired(long now) {
        return expiresMillis != 0 && now >= expiresMillis;
    }

    void received(long nowMillis) {
        receivedMillis = nowMillis;
    }

    /** Keeps the cancel timers running. A silent client counts as disconnected. */
    void checkTimers(long nowMillis) {
        long seconds = session.cancelSeconds();
        if (seconds > 0 && nowMillis - receivedMillis > seconds * 1_000) {
            close(SILENT, "no message for " + seconds + " s, cancelling orders");
        }
        if (connection.isClosed()) {
            session.end();
        } else {
            session.keepAlive(nowMillis);
        }
    }

    @Override
    public boolean hasRoom() {
        return connection.hasRoom();
    }

    @Override
    public void send(EventCursor events) {
        connection.send(EventDocuments.of(events.entry()).json().put("type", "event"));
    }

    /** Sends the time and the sequence of the last event to a subscribed client. */
    void sendHeartbeat(long now) {
        OptionalLong sequence = session.sequence();
        if (sequence.isPresent() && connection.hasRoom()) {
            connection.send(new JsonObject()
                    .put("type", "heartbeat")
                    .put("time", now * 1_000)
                    .put("sequence", sequence.getAsLong()));
        }
    }

    @Override
    public void fellBehind(long sent) {
        close(WebSocketConnection.TOO_SLOW, "the gateway no longer has the next events, resume after sequence " + sent);
    }

    void close(short code, String reason) {
        connection.close(code, reason);
    }
}
