package dev.bourse.platform.http.socket;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket clients of an API. It limits their number, checks their messages against the contract, and sends the
 * answers. For one event loop.
 *
 * @param <C> what the service stores of a client
 */
public final class SocketServer<C> {
    private static final int MAX_PENDING_ANSWERS = 64;
    private static final int MAX_ID_LENGTH = 64;

    private final Contract contract;
    private final Service<C> service;
    private final SocketClients<C> clients;
    private final Counter problems;

    /**
     * Limits of WebSockets.
     *
     * @param clients {@code GROUP.max-sockets}: maximum number of clients
     * @param share {@code GROUP.max-connections-of-address}: maximum number of clients of one party
     * @param unread maximum number of characters that may wait for a client
     * @param readTimeout time that a client may read nothing while messages wait
     */
    public record Limits(int clients, int share, int unread, Duration readTimeout) {
        private static final int MAX_UNREAD = 262_144;
        private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

        /** Reads the limits of a group. Invalid values are reported as faults of the settings. */
        public static Limits from(Settings settings, String group) {
            return new Limits(
                    settings.integer(group + ".max-sockets", 10_000, 1, 1_000_000),
                    settings.integer(group + ".max-connections-of-address", ConnectionGuard.Limits.SHARE, 1, 1_000_000),
                    MAX_UNREAD,
                    READ_TIMEOUT);
        }
    }

    /** Handles the messages of clients. */
    public interface Service<C> extends SocketClients.Lifecycle<C> {
        /**
         * Counts a message. Throws a {@link Problem} if the client sends too many.
         *
         * @param message not checked against the contract yet, and empty if it is not JSON
         */
        void admit(C client, Map<String, @Nullable Object> message);

        /**
         * Handles a message that the contract allows. An error is a failed future or a thrown {@link Problem}.
         *
         * @param type type of the message in the contract
         */
        Future<Reply> answer(C client, String type, Map<String, @Nullable Object> message);

        /** Counts the characters of an answer. */
        default void answered(C client, int length) {}
    }

    /** @param name name of the API in metrics */
    public SocketServer(
            String name, Contract contract, Limits limits, Clock clock, Telemetry telemetry, Service<C> service) {
        this.contract = contract;
        this.service = service;
        clients = new SocketClients<>(name, limits, clock, telemetry, service, this::receive);
        problems = telemetry.counter("http.socket.problems", "Rejected messages from WebSocket clients", "api", name);
    }

    /** See {@link SocketClients#accept}. */
    public void accept(RoutingContext context, Party party, Function<WebSocketConnection, C> opened) {
        clients.accept(context, party, opened);
    }

    /** See {@link SocketClients#check}. */
    public void check() {
        clients.check();
    }

    SocketClients<C> clients() {
        return clients;
    }

    private void receive(WebSocketConnection connection, C client, String text) {
        String id = "";
        try {
            Map<String, @Nullable Object> message = read(client, text);
            id = message.get("id") instanceof String given && given.length() <= MAX_ID_LENGTH ? given : "";
            service.admit(client, message);
            String type = contract.checkMessage(message);
            if (type.equals("ping")) {
                connection.send(new JsonObject().put("type", "pong").put("id", id));
                return;
            }
            if (connection.pendingAnswers() >= MAX_PENDING_ANSWERS) {
                throw Problem.of(
                                ErrorCode.TOO_MANY_REQUESTS,
                                MAX_PENDING_ANSWERS + " messages on this connection are still awaiting a response")
                        .retryAfter(1);
            }
            answer(connection, client, id, service.answer(client, type, message));
        } catch (RuntimeException fault) {
            sendProblem(connection, id, fault);
        }
    }

    /** Parses a message. One that is not JSON counts for the limits of the client, too. */
    private Map<String, @Nullable Object> read(C client, String text) {
        try {
            return ExactJson.read(Buffer.buffer(text));
        } catch (Problem malformed) {
            service.admit(client, Map.of());
            throw malformed;
        }
    }

    private void answer(WebSocketConnection connection, C client, String id, Future<Reply> answer) {
        connection.answerStarted();
        answer.onComplete(ended -> connection.answerEnded())
                .map(reply -> JsonObject.of("type", "answer", "id", id, "status", reply.status(), "body", reply.body())
                        .encode())
                .onSuccess(text -> {
                    service.answered(client, text.length());
                    connection.send(text);
                })
                .onFailure(fault -> sendProblem(connection, id, fault));
    }

    private void sendProblem(WebSocketConnection connection, String id, Throwable fault) {
        problems.increment();
        Problem problem = Responses.problem(fault, 0);
        JsonObject message =
                new JsonObject().put("type", "problem").put("id", id).put("problem", Responses.document(problem));
        connection.send(
                problem.retryAfterSeconds() > 0 ? message.put("retryAfter", problem.retryAfterSeconds()) : message);
    }
}
