package dev.bourse.web.bridge;

import dev.bourse.platform.cluster.PublishedEngines;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.limit.Connections;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.web.view.BrowserClient;
import dev.bourse.web.view.BrowserClients;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Speaks the protocol of Vert.x's event bus bridge with browsers. It permits only the messages of
 * {@code docs/reference/protocol/browser.md}. Vert.x's own bridge is not used: it puts every browser's address on the
 * event bus, does not limit incoming messages, and writes without back-pressure. Used on the clients' context.
 */
public final class Bridge {
    private static final Logger LOG = LoggerFactory.getLogger(Bridge.class);

    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final String DENIED = "access_denied";
    private static final String VIEW = "bourse.view";
    private static final String FRAMES = "frames.";
    private static final Pattern FRAME_ADDRESS =
            Pattern.compile("frames\\.[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");

    private final BrowserClients clients;
    private final PublishedEngines published;
    private final Limits limits;
    private final Clock clock;
    private final WebMetrics metrics;
    private final Set<String> addresses = new HashSet<>();
    private final Connections<Runnable> places;
    private final AtomicInteger open = new AtomicInteger();

    /**
     * The limits for browsers.
     *
     * @param sockets open sockets of all browsers
     * @param connectionsOfAddress open sockets of one address
     * @param messages messages a second of one socket, with bursts of twice as many
     */
    public record Limits(int sockets, int connectionsOfAddress, int messages) {}

    public Bridge(BrowserClients clients, PublishedEngines published, Limits limits, Clock clock, Telemetry telemetry) {
        this.clients = clients;
        this.published = published;
        this.limits = limits;
        this.clock = clock;
        this.metrics = new WebMetrics(telemetry, open::get);
        places = new Connections<>(limits.sockets(), limits.connectionsOfAddress(), (close, limit) -> {
            metrics.overLimit.increment();
            close.run();
        });
        telemetry.gauge("web.sockets", "Open browser WebSocket connections", open::get);
    }

    /** Accepts a session of SockJS. It counts like a WebSocket, because one connection can open any number of them. */
    public void accept(SockJSSocket socket) {
        RoutingContext opening = socket.routingContext();
        BrowserConnection browser =
                connect(new SockJsTransport(socket), opening, opening.request().canUpgradeToWebSocket());
        socket.handler(data -> browser.receive(data.toString()));
        socket.exceptionHandler(browser::failed);
        socket.closeHandler(gone -> browser.closed());
    }

    /** Accepts a plain WebSocket. */
    public void upgrade(RoutingContext context) {
        HttpServerRequest request = context.request();
        Requests.checkHandshake(request);
        request.toWebSocket().onSuccess(socket -> {
            BrowserConnection browser =
                    connect(new WebSocketTransport(socket, request.connection()), context, /* upgraded= */ true);
            socket.textMessageHandler(browser::receive);
            socket.binaryMessageHandler(data -> browser.receive(data.toString()));
            socket.exceptionHandler(browser::failed);
            socket.closeHandler(gone -> browser.closed());
        });
    }

    /** @param upgraded whether the connection carries nothing but this socket */
    private BrowserConnection connect(Transport transport, RoutingContext handshake, boolean upgraded) {
        ConnectionGuard.Guarded connection = ConnectionGuard.of(handshake);
        BridgeSocket socket = new BridgeSocket(transport, limits.messages(), metrics, clock);
        if (upgraded) {
            connection.upgraded();
        }
        open.incrementAndGet();
        return new BrowserConnection(socket, Party.of(connection.client()), published.forStream(handshake), () -> {
            socket.close();
            if (upgraded) {
                connection.abort();
            }
        });
    }

    /**
     * Handles the messages of one browser. The timeout for its first view starts when it connects, even before it
     * registers.
     */
    private final class BrowserConnection {
        private final BridgeSocket socket;
        private final BrowserClient client;

        private final Runnable evict;

        BrowserConnection(BridgeSocket socket, Party party, Supplier<FormulaFilter> formulas, Runnable evict) {
            this.socket = socket;
            this.evict = evict;
            this.client = clients.connect(socket, party, formulas, clock.monotonicMillis());
            places.put(evict, party);
        }

        void receive(String text) {
            if (!socket.admitsMessage()) {
                return;
            }
            switch (BridgeMessage.parse(text)) {
                case BridgeMessage.Ping ping -> {}
                case BridgeMessage.Register register -> register(register.address());
                case BridgeMessage.Unregister unregister -> unregister(unregister.address());
                case BridgeMessage.Send send -> send(send);
                case BridgeMessage.Publish publish -> deny(null, DENIED);
                case BridgeMessage.Unreadable unreadable -> deny(null, unreadable.error());
            }
        }

        /** For example, a message was above the size limit. */
        void failed(Throwable failure) {
            LOG.debug("browser WebSocket failed: {}", failure.toString());
            socket.close();
        }

        void closed() {
            socket.closedByPeer();
            open.decrementAndGet();
            places.remove(evict);
            clients.disconnect(client);
            addresses.remove(socket.address());
        }

        private void register(String address) {
            if (socket.address().isEmpty() && FRAME_ADDRESS.matcher(address).matches() && addresses.add(address)) {
                socket.register(address);
            } else {
                deny(null, DENIED);
            }
        }

        private void unregister(String address) {
            if (address.equals(socket.address())) {
                socket.close();
            } else {
                deny(null, DENIED);
            }
        }

        private void send(BridgeMessage.Send send) {
            JsonObject body = send.body();
            String replyAddress = send.replyAddress();
            if (!send.address().equals(VIEW)
                    || body == null
                    || !socket.address().equals(FRAMES + body.getValue("client"))) {
                deny(replyAddress, DENIED);
                return;
            }
            try {
                switch (String.valueOf(body.getValue("op"))) {
                    case "view" -> clients.view(client, ViewRequest.view(body), clock.monotonicMillis());
                    case "acknowledge" ->
                        clients.acknowledge(client, ViewRequest.sequence(body), clock.monotonicMillis());
                    default -> throw ViewRequest.invalid("op", body.getValue("op"), "one of view, acknowledge");
                }
                if (replyAddress != null) {
                    socket.answer(BridgeSocket.received(replyAddress, JsonObject.of("ok", true)));
                }
            } catch (IllegalArgumentException fault) {
                metrics.refused.increment();
                socket.answer(BridgeSocket.failed(replyAddress, BAD_REQUEST, String.valueOf(fault.getMessage())));
            }
        }

        private void deny(@Nullable String replyAddress, String error) {
            metrics.denied.increment();
            socket.answer(BridgeSocket.failed(replyAddress, FORBIDDEN, error));
        }
    }
}
