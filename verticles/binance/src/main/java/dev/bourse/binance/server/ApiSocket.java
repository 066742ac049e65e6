package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.trading.OrderDirectory;
import dev.bourse.binance.trading.UserDataStream;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.WebSocketConnection;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A client of the WebSocket API: its requests, and its subscriptions to user data. */
final class ApiSocket extends BinanceSocket {
    private static final int MAX_PENDING = 256;
    private static final int MAX_SUBSCRIPTIONS = 1_000;

    private final Address address;
    private final OperationReaders readers;
    private final OrderDirectory directory;
    private final Clock clock;
    private final boolean showsLimits;
    private final long connectedMillis;
    private final Map<Long, UserDataStream> subscriptions = new TreeMap<>();
    private long nextSubscription;
    private int pending;

    /** What the answer needs of a message, as far as it could be read. */
    private static final class Envelope {
        @Nullable
        Object id;

        boolean showsLimits;
    }

    ApiSocket(
            WebSocketConnection connection,
            Address address,
            OperationReaders readers,
            OrderDirectory directory,
            boolean showsLimits) {
        super(connection);
        this.address = address;
        this.readers = readers;
        this.directory = directory;
        this.showsLimits = showsLimits;
        clock = readers.clock();
        connectedMillis = clock.millis();
    }

    @Override
    void receive(String text) {
        Envelope envelope = new Envelope();
        RequestAdmission.Attempt attempt = readers.admission().begin(address);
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
                });
    }

    /** Ends the user data of keys that have expired or were revoked. */
    @Override
    void check() {
        super.check();
        Map.copyOf(subscriptions).forEach((id, stream) -> {
            if (!stream.caller().isLive()) {
                end(id);
            }
        });
    }

    @Override
    void release() {
        List.copyOf(subscriptions.keySet()).forEach(this::end);
    }

    private RequestAdmission.Received parse(String text, Envelope envelope) {
        Map<String, @Nullable Object> message = ExactJson.read(Buffer.buffer(text));
        if (!isId(message.get("id"))) {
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
                            ErrorCode.TOO_MANY_REQUESTS,
                            MAX_PENDING + " requests of this connection are not answered yet")
                    .retryAfter(1);
        }
        BinanceParameters parameters = BinanceParameters.ofJson(fields);
        envelope.showsLimits = parameters.flag("returnRateLimits", showsLimits);
        return new RequestAdmission.Received(
                BinanceOperation.ofMethod(method),
                parameters,
                parameters.textOrEmpty("apiKey"),
                parameters.sortedPayload());
    }

    private Action read(BinanceOperation operation, BinanceRequest request) {
        return switch (operation) {
            case SUBSCRIBE -> () -> Future.succeededFuture(subscribe(request));
            case UNSUBSCRIBE -> unsubscribe(request.parameters());
            case SUBSCRIPTIONS ->
                Action.answering(subscriptions.keySet().stream()
                        .map(id -> JsonObject.of("subscriptionId", id))
                        .toList());
            case SESSION ->
                Action.answering(new JsonObject()
                        .putNull("apiKey")
                        .putNull("authorizedSince")
                        .put("connectedSince", connectedMillis)
                        .put("returnRateLimits", showsLimits)
                        .put("serverTime", clock.millis())
                        .put("userDataStream", !subscriptions.isEmpty()));
            default -> readers.read(operation, request);
        };
    }

    private JsonObject subscribe(BinanceRequest request) {
        String user = request.caller().user();
        if (subscriptions.values().stream()
                .anyMatch(stream -> stream.caller().user().equals(user))) {
            throw BinanceError.of(-2035, "User Data Stream subscription already active.");
        }
        if (subscriptions.size() == MAX_SUBSCRIPTIONS) {
            throw BinanceError.of(-2042, "Maximum subscription ID reached for this connection.");
        }
        subscriptions.put(
                nextSubscription, new UserDataStream(directory, request.caller(), connection, nextSubscription));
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
        Optional.ofNullable(subscriptions.remove(id)).ifPresent(stream -> stream.end(clock.millis()));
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
