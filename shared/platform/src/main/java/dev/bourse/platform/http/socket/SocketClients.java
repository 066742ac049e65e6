package dev.bourse.platform.http.socket;

import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.limit.Connections;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The WebSockets of an API, independent of its messages. Limits their number, and the amount of unread data for each
 * client. For one event loop.
 *
 * @param <C> what the service stores of a client
 */
public final class SocketClients<C> {
    private static final short NOT_TEXT = 1003;

    private final String name;
    private final Receiver<C> receiver;
    private final SocketServer.Limits limits;
    private final Clock clock;
    private final Telemetry telemetry;
    private final Lifecycle<C> service;
    private final Map<WebSocketConnection, C> clients = new LinkedHashMap<>();
    private final Connections<WebSocketConnection> places;
    private final Counter messages;

    /** Decides how long a client stays. */
    public interface Lifecycle<C> {
        /** Closes the connection if the client may no longer use it. Called at each check. */
        void check(C client, long nowMillis);

        /** Removes a client whose connection has ended. */
        void disconnected(C client);
    }

    /** Gets the messages of clients. */
    @FunctionalInterface
    public interface Receiver<C> {
        /** Handles a message on an open connection. */
        void receive(WebSocketConnection connection, C client, String text);
    }

    /** @param name name of the API in metrics */
    public SocketClients(
            String name,
            SocketServer.Limits limits,
            Clock clock,
            Telemetry telemetry,
            Lifecycle<C> service,
            Receiver<C> receiver) {
        this.name = name;
        this.receiver = receiver;
        this.limits = limits;
        this.clock = clock;
        this.telemetry = telemetry;
        this.service = service;
        telemetry.gauge("http.sockets", "Open WebSocket connections", clients::size, "api", name);
        places = new Connections<>(limits.clients(), limits.share(), this::evict);
        messages = telemetry.counter("http.socket.messages", "Messages received from WebSocket clients", "api", name);
    }

    /**
     * Upgrades a request to a WebSocket.
     *
     * @param party whose share the connection uses at first, see {@link WebSocketConnection#usedBy}
     * @param opened creates the client of the new connection
     * @throws Problem if the request is no handshake
     */
    public void accept(RoutingContext context, Party party, Function<WebSocketConnection, C> opened) {
        accept(context, party, FrameCodec.TEXT, opened);
    }

    /** The same for a WebSocket that can have binary frames. */
    public void accept(
            RoutingContext context, Party party, FrameCodec frames, Function<WebSocketConnection, C> opened) {
        HttpServerRequest request = context.request();
        Requests.checkHandshake(request);
        request.toWebSocket()
                .onSuccess(socket -> attach(socket, ConnectionGuard.of(context), party, frames, opened))
                .onFailure(failed -> request.connection().close());
    }

    /** Closes the connections of clients that read nothing for too long, or that the service no longer allows. */
    public void check() {
        long now = clock.monotonicMillis();
        for (Map.Entry<WebSocketConnection, C> client : new ArrayList<>(clients.entrySet())) {
            client.getKey().checkTimeout(now, limits.readTimeout().toMillis());
            service.check(client.getValue(), now);
        }
    }

    private void attach(
            ServerWebSocket socket,
            ConnectionGuard.Guarded guarded,
            Party party,
            FrameCodec frames,
            Function<WebSocketConnection, C> opened) {
        guarded.upgraded();
        guarded.joinWrites();
        WebSocketConnection connection = open(
                new MessageSink() {
                    @Override
                    public Future<Void> send(String text) {
                        return frames.write(socket, text);
                    }

                    @Override
                    public void close(short code, String reason) {
                        countClosed(code);
                        socket.close(code, reason);
                    }

                    @Override
                    public void ping() {
                        socket.writePing(Buffer.buffer());
                    }

                    @Override
                    public void abort() {
                        guarded.abort();
                    }
                },
                party,
                opened);
        socket.textMessageHandler(text -> receive(connection, text));
        socket.binaryMessageHandler(bytes -> frames.decode(bytes)
                .ifPresentOrElse(
                        text -> receive(connection, text),
                        () -> connection.close(NOT_TEXT, "the binary message cannot be read")));
        socket.exceptionHandler(failed -> socket.close());
        socket.closeHandler(closed -> disconnected(connection));
    }

    WebSocketConnection open(MessageSink sink, Party party, Function<WebSocketConnection, C> opened) {
        WebSocketConnection connection = new WebSocketConnection(sink, limits.unread(), clock.monotonicMillis());
        connection.onUse(user -> {
            if (places.contains(connection)) {
                places.put(connection, user);
            }
        });
        places.put(connection, party);
        clients.put(connection, opened.apply(connection));
        return connection;
    }

    /** Handles a message of a client. */
    void receive(WebSocketConnection connection, String text) {
        C client = clients.get(connection);
        if (client == null || connection.isClosed()) {
            return;
        }
        messages.increment();
        places.touch(connection);
        receiver.receive(connection, client, text);
    }

    private void evict(WebSocketConnection connection, Connections.Limit limit) {
        connection.evict(
                limit == Connections.Limit.SHARE
                        ? "an address or a user can have at most " + limits.share() + " WebSockets"
                        : "the server has too many WebSockets");
    }

    private void disconnected(WebSocketConnection connection) {
        connection.disconnected();
        places.remove(connection);
        C client = clients.remove(connection);
        if (client != null) {
            service.disconnected(client);
        }
    }

    private void countClosed(short code) {
        telemetry
                .counter(
                        "http.sockets.closed",
                        "WebSockets closed by the server, by close code",
                        "api",
                        name,
                        "code",
                        String.valueOf(code))
                .increment();
    }
}
