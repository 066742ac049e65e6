package dev.bourse.binance.server;

import dev.bourse.platform.http.socket.SocketClients;
import dev.bourse.platform.http.socket.WebSocketConnection;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** A client of the market streams or of the WebSocket API. */
abstract class BinanceSocket {
    static final short POLICY_VIOLATION = 1008;

    /** Clients treat a connection as dead unless it gets pings as Binance sends them. */
    private static final int CHECKS_BETWEEN_PINGS = 20;

    final WebSocketConnection connection;
    private int checks;

    BinanceSocket(WebSocketConnection connection) {
        this.connection = connection;
    }

    abstract void receive(String text);

    /** Called each second. */
    void check() {
        if (++checks % CHECKS_BETWEEN_PINGS == 0) {
            connection.ping();
        }
    }

    /** Ends all subscriptions. */
    abstract void release();

    /** Whether a value can be the id of a request: a text, a whole number or null. */
    static boolean isId(@Nullable Object id) {
        return id == null || id instanceof String || (id instanceof BigDecimal number && number.scale() == 0);
    }

    static final class SocketLifecycle implements SocketClients.Lifecycle<BinanceSocket> {
        @Override
        public void check(BinanceSocket client, long nowMillis) {
            client.check();
        }

        @Override
        public void disconnected(BinanceSocket client) {
            client.release();
        }
    }
}
