package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.trading.OrderDirectory;
import dev.bourse.binance.trading.UserDataStream;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.WebSocketConnection;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client of the WebSocket API: its requests, its logon, and its subscriptions to user data. */
final class ApiSocket extends DialectSocket {
    private static final int MAX_PENDING = 256;
    private static final int MAX_SUBSCRIPTIONS = 1_000;

    private final Caller anonymous;
    private final OperationReaders readers;
    private final OrderDirectory directory;
    private final Clock clock;
    private final boolean showsLimits;
    private final long connectedMillis;
    private final Map<Long, UserDataStream> subscriptions = new TreeMap<>();
    /** The subscriptions that a logout ends. */
    private final Set<Long> ofLogon = new HashSet<>();

    private @Nullable Logon logon;
    private long nextSubscription;
    private int pending;

    /** @param key as the client has sent it */
    private record Logon(Caller caller, String key, long sinceMillis) {}

    /** What the answer needs of a message, as far as it could be read. */
    private static final class Envelope {
        @Nullable
        Object id;

        boolean showsLimits;
    }

    ApiSocket(
            WebSocketConnection connection,
            Caller anonymous,
            OperationReaders readers,
            OrderDirectory directory,
            boolean showsLimits) {
        super(connection);
        this.anonymous = anonymous;
        this.readers = readers;
        this.directory = directory;
        this.showsLimits = showsLimits;
        clock = readers.clock();
        connectedMillis = clock.millis();
    }

    @Override
    protected void receive(String text) {
        if (logon != null && !logon.caller().isLive()) {
            logOut();
            connection.send(refusal(BinanceError.rejectedKey()).putNull("id"));
        }
        Envelope envelope = new Envelope();
        RequestAdmission.Attempt attempt = readers.admission().begin(anonymous, /* overRest= */ false);
        pending++;
        Future<?> outcome = attempt.run(() -> parse(text, envelope), this::read);
        if (attempt.isSigned()) {
            connection.usedBy(attempt.party());
        }
        outcome.map(result -> JsonObject.of("status", 200, "result", result))
                .otherwise(this::refusal)
                .onSuccess(fields -> {
                    pending--;
                    JsonObject answer = new JsonObject().put("id", envelope.id).mergeIn(fields);
                    String encoded =
                            (envelope.showsLimits ? answer.put("rateLimits", attempt.usedLimits()) : answer).encode();
                    attempt.answered(encoded.length());
                    connection.send(encoded);
                    if (fields.getInteger("status") == BinanceError.BANNED) {
                        connection.close(POLICY_VIOLATION, "the address is banned");
                    }
                });
    }

    /** Ends the user data of keys that have expired or were revoked. */
    @Override
    protected void check() {
        super.check();
        Map.copyOf(subscriptions).forEach((id, stream) -> {
            if (!stream.caller().isLive()) {
                end(id);
            }
        });
    }

    @Override
    protected void release() {
        List.copyOf(subscriptions.keySet()).forEach(this::end);
    }

    private RequestAdmission.Received parse(String text, Envelope envelope) {
        Map<String, @Nullable Object> message = ExactJson.read(Buffer.buffer(text));
        if (!BinanceParameters.isId(message.get("id"))) {
            throw BinanceError.missing("id");
        }
        envelope.id = message.get("id");
        if (!(message.get("method") instanceof String method)) {
            throw BinanceError.missing("method");
        }
        if (!(Objects.requireNonNullElse(message.get("params"), Map.of()) instanceof Map<?, ?> fields)) {
            throw BinanceError.missing("params");
        }
        if (pending > MAX_PENDING) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_REQUESTS, MAX_PENDING + " requests are still pending on this connection")
                    .retryAfter(1);
        }
        BinanceParameters parameters = BinanceParameters.ofJson(fields);
        envelope.showsLimits = parameters.flag("returnRateLimits", showsLimits);
        BinanceOperation operation = BinanceOperation.ofMethod(method);
        Optional<Caller> loggedOn = loggedOn(operation, parameters);
        boolean needsKey = operation.isSigned() && loggedOn.isEmpty();
        String key = needsKey ? parameters.text("apiKey") : parameters.textOrEmpty("apiKey");
        return new RequestAdmission.Received(operation, parameters, key, parameters.sortedPayload(), loggedOn);
    }

    /** The caller who has logged on, unless the request needs or brings credentials of its own. */
    private Optional<Caller> loggedOn(BinanceOperation operation, BinanceParameters parameters) {
        boolean signs = operation == BinanceOperation.LOGON
                || operation == BinanceOperation.SUBSCRIBE
                || parameters.has("signature");
        return Optional.ofNullable(logon)
                .filter(present -> !signs && present.key().equals(parameters.text("apiKey", present.key())))
                .map(Logon::caller);
    }

    private Action read(BinanceOperation operation, BinanceRequest request) {
        return switch (operation) {
            case SUBSCRIBE -> () -> Future.succeededFuture(subscribe(request.caller()));
            case SUBSCRIBE_SESSION -> () -> Future.succeededFuture(subscribeLoggedOn());
            case UNSUBSCRIBE -> unsubscribe(request.parameters());
            case SUBSCRIPTIONS ->
                Action.answering(subscriptions.keySet().stream()
                        .map(id -> JsonObject.of("subscriptionId", id))
                        .toList());
            case SESSION -> this::status;
            case LOGON ->
                () -> {
                    logon = new Logon(request.caller(), request.parameters().text("apiKey"), clock.millis());
                    return status();
                };
            case LOGOUT ->
                () -> {
                    logOut();
                    return status();
                };
            default -> readers.read(operation, request);
        };
    }

    private Future<JsonObject> status() {
        return Future.succeededFuture(new JsonObject()
                .put("apiKey", logon == null ? null : logon.key())
                .put("authorizedSince", logon == null ? null : logon.sinceMillis())
                .put("connectedSince", connectedMillis)
                .put("returnRateLimits", showsLimits)
                .put("serverTime", clock.millis())
                .put("userDataStream", !subscriptions.isEmpty()));
    }

    private void logOut() {
        logon = null;
        List.copyOf(ofLogon).forEach(this::end);
    }

    private JsonObject subscribeLoggedOn() {
        if (logon == null) {
            throw BinanceError.of(-1193, "WebSocket session not authenticated. Recommendation: use 'session.logon'.");
        }
        JsonObject subscribed = subscribe(logon.caller());
        ofLogon.add(subscribed.getLong("subscriptionId"));
        return subscribed;
    }

    private JsonObject subscribe(Caller caller) {
        String user = caller.user();
        if (subscriptions.values().stream()
                .anyMatch(stream -> stream.caller().user().equals(user))) {
            throw BinanceError.of(-2035, "User Data Stream subscription already active.");
        }
        if (subscriptions.size() == MAX_SUBSCRIPTIONS) {
            throw BinanceError.of(-2042, "Maximum subscription ID reached for this connection.");
        }
        long id = nextSubscription;
        Consumer<JsonObject> events = event -> connection.send(JsonObject.of("subscriptionId", id, "event", event));
        subscriptions.put(id, new UserDataStream(directory, caller, connection, events));
        return JsonObject.of("subscriptionId", nextSubscription++);
    }

    private Action unsubscribe(BinanceParameters parameters) {
        List<Long> ids = parameters.has("subscriptionId")
                ? List.of(parameters.whole("subscriptionId"))
                : List.copyOf(subscriptions.keySet());
        if (!subscriptions.keySet().containsAll(ids)) {
            throw BinanceError.of(-2036, "User Data Stream subscription not active.");
        }
        return () -> {
            ids.forEach(this::end);
            return Future.succeededFuture(new JsonObject());
        };
    }

    private void end(long id) {
        ofLogon.remove(id);
        Optional.ofNullable(subscriptions.remove(id))
                .ifPresent(stream -> stream.end(JsonObject.of("e", "eventStreamTerminated", "E", clock.millis())));
    }

    private JsonObject refusal(Throwable failure) {
        BinanceError error = BinanceError.from(failure);
        JsonObject body = error.body();
        if (error.retryAfterSeconds() > 0) {
            long now = clock.millis();
            body.put("data", JsonObject.of("serverTime", now, "retryAfter", now + 1_000 * error.retryAfterSeconds()));
        }
        return JsonObject.of("status", error.status(), "error", body);
    }
}
