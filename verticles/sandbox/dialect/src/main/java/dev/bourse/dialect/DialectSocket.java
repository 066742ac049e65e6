package dev.bourse.dialect;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.socket.SocketClients;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.http.socket.WebSocketConnection;

/** A client of one of a dialect's WebSockets. Runs on the venue's context. */
public abstract class DialectSocket {
    /** The close code for a client that has broken a rule. */
    public static final short POLICY_VIOLATION = 1008;
    /** Clients treat a connection as dead unless it gets pings. */
    private static final int CHECKS_BETWEEN_PINGS = 20;

    public final WebSocketConnection connection;
    private int checks;

    protected DialectSocket(WebSocketConnection connection) {
        this.connection = connection;
    }

    /**
     * Creates the set of all WebSockets of a dialect, and checks them each second.
     *
     * @param name of the dialect
     */
    public static SocketClients<DialectSocket> clients(String name, SocketServer.Limits limits, TradingVenue venue) {
        SocketClients<DialectSocket> clients = new SocketClients<>(
                name,
                limits,
                venue.clock(),
                venue.telemetry(),
                new SocketLifecycle(),
                (connection, client, text) -> client.receive(text));
        venue.everySecond(clients::check);
        return clients;
    }

    /**
     * The limits of the gateway's WebSockets, with more room for unread messages. A client cannot resume a dialect's
     * streams, so all events of an order with 1,000 fills must fit. A sandbox that steps ahead needs more still.
     */
    public static SocketServer.Limits limits(Settings settings, boolean sandbox) {
        SocketServer.Limits ofGateway = SocketServer.Limits.from(settings, "gateway");
        int unread = sandbox ? 20_000_000 : 2_000_000;
        return new SocketServer.Limits(ofGateway.clients(), ofGateway.share(), unread, ofGateway.readTimeout());
    }

    /** Handles a message of the client. */
    protected abstract void receive(String text);

    /** Called each second. */
    protected void check() {
        if (++checks % CHECKS_BETWEEN_PINGS == 0) {
            connection.ping();
        }
    }

    /** Ends all subscriptions. */
    protected abstract void release();

    private static final class SocketLifecycle implements SocketClients.Lifecycle<DialectSocket> {
        @Override
        public void check(DialectSocket client, long nowMillis) {
            client.check();
        }

        @Override
        public void disconnected(DialectSocket client) {
            client.release();
        }
    }
}
