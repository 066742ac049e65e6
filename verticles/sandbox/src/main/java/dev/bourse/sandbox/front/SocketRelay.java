package dev.bourse.sandbox.front;

import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.sandbox.fault.VenueAnswer;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Relays one WebSocket of a trader, message by message, to a WebSocket of an API. */
final class SocketRelay extends ClientStream {
    /** Far more than an API lets wait. Any requests beyond this are ones that it could not answer by their id. */
    private static final int MAX_UNANSWERED = 1_000;

    private static final short GOING_AWAY = 1001;

    private final JsonDialect dialect;
    private final ServerWebSocket client;
    private final WebSocket door;
    private final ConnectionGuard.Guarded connection;
    private final Map<String, FaultInjector> byKey;
    private final FlowControl flow;
    private final Deque<SocketCall> unanswered = new ArrayDeque<>();

    SocketRelay(
            JsonDialect dialect,
            ServerWebSocket client,
            ConnectionGuard.Guarded connection,
            WebSocket door,
            FaultInjector owner,
            Map<String, FaultInjector> byKey) {
        super(dialect.socket(client.path()), owner);
        this.dialect = dialect;
        this.client = client;
        this.connection = connection;
        this.door = door;
        this.byKey = byKey;
        flow = new FlowControl(client, door, this::isOpen);
    }

    void start() {
        owner().connected(this);
        if (client.isClosed() || door.isClosed()) {
            abort();
            return;
        }
        join(client, door, this::fromClient);
        join(door, client, this::fromDoor);
        flow.start();
    }

    private void join(WebSocketBase from, WebSocketBase to, Consumer<String> messages) {
        from.textMessageHandler(text -> {
            if (isOpen()) {
                messages.accept(text);
            }
        });
        from.binaryMessageHandler(bytes -> write(to, () -> to.writeBinaryMessage(bytes)));
        // Each side must see that the other is alive. The front itself answers the pings.
        from.frameHandler(frame -> {
            if (frame.isPing() && !isHeld()) {
                write(to, () -> to.writePing(frame.binaryData()));
            }
        });
        from.exceptionHandler(broken -> closed(from, to));
        from.closeHandler(closed -> closed(from, to));
    }

    private void closed(WebSocketBase from, WebSocketBase to) {
        if (end(from.equals(client))) {
            Short code = from.closeStatusCode();
            if (code != null && WebSocketCloseStatus.isValidStatusCode(code)) {
                to.resume();
                to.close(code, from.closeReason());
            } else {
                closeSockets();
            }
        }
        while (!unanswered.isEmpty()) {
            unanswered.removeFirst().answered.fail("the connection has ended");
        }
    }

    private void fromClient(String text) {
        JsonObject message = JsonDialect.parse(text);
        ParsedRequest request = dialect.socketRequest(message).orElse(null);
        if (request == null) {
            write(door, () -> door.writeTextMessage(text));
            return;
        }
        belongTo(byKey.getOrDefault(request.key(), owner()));
        flow.waitFor(owner().handle(protocol(), request, new SocketCall(message.getValue("id"), text)), () -> {});
    }

    private void fromDoor(String text) {
        JsonObject message = JsonDialect.parse(text);
        VenueAnswer answer = dialect.socketAnswer(message).orElse(null);
        if (answer == null) {
            owner().push(this, dialect.pushed(protocol(), message, text));
            return;
        }
        String id = JsonDialect.text(message, "id");
        unanswered.stream()
                .filter(call -> Objects.toString(call.id, "").equals(id))
                .findFirst()
                .ifPresentOrElse(call -> call.complete(text, answer), () -> send(text));
    }

    private void write(WebSocketBase socket, Runnable writing) {
        if (isOpen() && !socket.isClosed()) {
            writing.run();
            flow.adjust();
        }
    }

    @Override
    void send(String text) {
        write(client, () -> client.writeTextMessage(text));
    }

    @Override
    void shutDown() {
        dialect.shutdownNotice(client.path()).ifPresent(notice -> send(notice.encode()));
        if (end(/* byClient= */ false)) {
            client.resume().close(GOING_AWAY, "maintenance");
            door.resume().close();
        }
    }

    @Override
    void closeSockets() {
        connection.drop();
        door.resume().close();
    }

    private final class SocketCall implements ClientCall {
        private final @Nullable Object id;
        private final String request;
        private final Promise<VenueAnswer> answered = Promise.promise();
        private String message = "";
        private String result = "";

        SocketCall(@Nullable Object id, String request) {
            this.id = id;
            this.request = request;
        }

        void complete(String whole, VenueAnswer answer) {
            unanswered.remove(this);
            message = whole;
            result = answer.text();
            answered.complete(answer);
        }

        @Override
        public Future<VenueAnswer> forward() {
            if (!isOpen()) {
                return Future.failedFuture("the connection has ended");
            }
            if (unanswered.size() == MAX_UNANSWERED) {
                unanswered.removeFirst();
            }
            unanswered.add(this);
            write(door, () -> door.writeTextMessage(request));
            return answered.future();
        }

        @Override
        public boolean isAwaited() {
            return isOpen();
        }

        @Override
        public void answer(String text) {
            send(
                    text.equals(result)
                            ? message
                            : new JsonObject(message)
                                    .put(dialect.resultField(), Json.decodeValue(text))
                                    .encode());
        }

        @Override
        public String fail(VenueError error, Duration retryAfter) {
            send(dialect.socketError(id, error, retryAfter).encode());
            return dialect.restError(error).body().encode();
        }

        @Override
        public void disconnect() {
            abort();
        }

        @Override
        public String content(String text) {
            return dialect.content(text);
        }

        @Override
        public String setBack(String text, Duration lag) {
            return dialect.setBack(text, lag);
        }
    }
}
