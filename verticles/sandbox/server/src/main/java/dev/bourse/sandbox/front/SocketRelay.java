package dev.bourse.sandbox.front;

import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.socket.FrameCodec;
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
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Relays one WebSocket of a trader, message by message, to a WebSocket of an API. */
final class SocketRelay extends ClientStream {
    /** Far more than an API keeps pending. Only requests whose answers cannot be matched by id pile up this far. */
    private static final int MAX_UNANSWERED = 1_000;

    private static final short GOING_AWAY = 1001;

    private final WireFormat format;
    private final FrameCodec frames;
    private final ServerWebSocket client;
    private final WebSocket backend;
    private final ConnectionGuard.Guarded connection;
    private final Map<String, FaultInjector> byKey;
    private final UnsupportedCalls unsupported;
    private final FlowControl flow;
    private final Deque<SocketCall> unanswered = new ArrayDeque<>();
    private String sessionKey = "";

    /** Completes when all postponed requests are answered. Until then, the API's socket outlives the client's. */
    private Future<?> settled = Future.succeededFuture();

    SocketRelay(
            WireFormat format,
            FrameCodec frames,
            ServerWebSocket client,
            ConnectionGuard.Guarded connection,
            WebSocket backend,
            FaultInjector owner,
            Map<String, FaultInjector> byKey,
            UnsupportedCalls unsupported) {
        super(format.socket(client.path(), client.query()), owner);
        this.format = format;
        this.frames = frames;
        this.client = client;
        this.connection = connection;
        this.backend = backend;
        this.byKey = byKey;
        this.unsupported = unsupported;
        flow = new FlowControl(client, backend, this::isOpen);
    }

    void start() {
        owner().connected(this);
        if (client.isClosed() || backend.isClosed()) {
            abort();
            return;
        }
        join(client, backend, this::fromClient);
        join(backend, client, this::fromBackend);
        flow.start();
    }

    private void join(WebSocketBase from, WebSocketBase to, Consumer<String> messages) {
        Consumer<String> read = text -> {
            if (isOpen() || (from.equals(backend) && !settled.isComplete())) {
                messages.accept(text);
            }
        };
        from.textMessageHandler(read::accept);
        from.binaryMessageHandler(bytes ->
                frames.decode(bytes).ifPresentOrElse(read, () -> write(to, () -> to.writeBinaryMessage(bytes))));
        // Each side must see that the other is alive. The front itself answers the pings.
        from.frameHandler(frame -> {
            if (frame.isPing() && from.equals(client)) {
                resetIfHalfOpen();
            }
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
            if (code != null && WebSocketCloseStatus.isValidStatusCode(code) && settled.isComplete()) {
                to.resume();
                to.close(code, from.closeReason());
            } else {
                closeSockets();
            }
        }
        while (!unanswered.isEmpty()) {
            unanswered.removeFirst().answered.fail("the connection is closed");
        }
    }

    private void fromClient(String text) {
        if (resetIfHalfOpen()) {
            return;
        }
        JsonObject message = WireFormat.parse(text);
        ParsedRequest request = format.socketRequest(message).orElse(null);
        if (request == null) {
            belongTo(byKey.getOrDefault(format.loginKey(message), owner()));
            write(backend, () -> backend.writeTextMessage(text));
            return;
        }
        belongTo(byKey.getOrDefault(request.key().isEmpty() ? sessionKey : request.key(), owner()));
        SocketCall call = new SocketCall(message.getValue("id"), text);
        call.answered
                .future()
                .onSuccess(answer -> unsupported.note(format, request.request().name(), answer));
        flow.waitFor(owner().handle(protocol(), request, call), () -> {});
    }

    private void fromBackend(String text) {
        JsonObject message = WireFormat.parse(text);
        VenueAnswer answer = format.socketAnswer(message).orElse(null);
        if (answer == null) {
            if (isOpen()) {
                owner().push(this, format.pushed(protocol(), message, text));
            }
            return;
        }
        sessionKey = format.sessionKey(message).orElse(sessionKey);
        format.issuedKey(answer).ifPresent(key -> byKey.put(key, owner()));
        String id = WireFormat.text(message, "id");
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
        write(client, () -> frames.write(client, text));
    }

    @Override
    public void halfOpenUntil(Future<?> end) {
        connection.allowIdling();
        super.halfOpenUntil(end);
    }

    @Override
    public void shutDown() {
        format.shutdownNotice(client.path()).ifPresent(notice -> send(notice.encode()));
        if (end(/* byClient= */ false)) {
            client.resume().close(GOING_AWAY, "maintenance");
            closeBackend();
        }
    }

    @Override
    void closeSockets() {
        connection.drop();
        closeBackend();
    }

    private void closeBackend() {
        backend.resume();
        settled.onComplete(answered -> backend.close());
    }

    private final class SocketCall implements ClientCall {
        private final @Nullable Object id;
        private final String request;
        private final Promise<VenueAnswer> answered = Promise.promise();
        private String message = "";
        private String result = "";
        private boolean postponed;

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
            if (backend.isClosed() || !(isOpen() || postponed)) {
                answered.fail("the connection is closed");
                return answered.future();
            }
            if (unanswered.size() == MAX_UNANSWERED) {
                unanswered.removeFirst();
            }
            unanswered.add(this);
            backend.writeTextMessage(request);
            flow.adjust();
            return answered.future();
        }

        @Override
        public void postpone(Runnable hurry) {
            postponed = true;
            settled = Future.join(settled, answered.future());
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
                                    .put(format.resultField(), Json.decodeValue(text))
                                    .encode());
        }

        @Override
        public String fail(VenueError error, Duration retryAfter) {
            send(format.socketError(id, error, retryAfter).encode());
            return format.restError(error).body().encode();
        }

        @Override
        public void disconnect() {
            abort();
        }

        @Override
        public String content(String text) {
            return format.content(text);
        }

        @Override
        public Optional<String> without(String text, String orderId) {
            return format.without(text, orderId);
        }

        @Override
        public String setBack(String text, Duration lag) {
            return format.setBack(text, lag);
        }
    }
}
