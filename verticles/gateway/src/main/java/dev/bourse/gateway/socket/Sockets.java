package dev.bourse.gateway.socket;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.rest.GatewayApi;
import dev.bourse.gateway.rest.RateLimiter;
import dev.bourse.gateway.trading.CancelOnDisconnect;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.gateway.users.identity.Signatures.Signed;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.http.socket.WebSocketConnection;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles the messages of WebSocket clients: logins, calls and subscriptions. Runs on the gateway's context. */
public final class Sockets implements SocketServer.Service<Client> {
    private final Calls calls;
    private final ExchangeService exchange;
    private final EventStreams events;
    private final Authentication authentication;
    private final RateLimiter rateLimiter;
    private final Clock clock;
    private final Duration loginTimeout;

    /** @param loginTimeout time for a client to authenticate */
    public Sockets(
            Calls calls,
            ExchangeService exchange,
            EventStreams events,
            Authentication authentication,
            RateLimiter rateLimiter,
            Clock clock,
            Duration loginTimeout) {
        this.calls = calls;
        this.exchange = exchange;
        this.events = events;
        this.authentication = authentication;
        this.rateLimiter = rateLimiter;
        this.clock = clock;
        this.loginTimeout = loginTimeout;
    }

    /** Creates the client of a new connection. */
    public Client open(WebSocketConnection connection, Address address) {
        return new Client(connection, address, new CancelOnDisconnect(exchange, clock), clock.millis());
    }

    @Override
    public void admit(Client client) {
        client.received(clock.millis());
        rateLimiter.admit(client.address());
        rateLimiter.admit(client.principal());
    }

    @Override
    public Future<Reply> answer(Client client, String type, Map<String, @Nullable Object> fields) {
        Fields message = new Fields(fields);
        return switch (type) {
            case "login" -> Future.succeededFuture(logIn(client, message));
            case "subscribe" -> subscribe(client, message);
            case "unsubscribe" -> {
                client.unsubscribe();
                yield Future.succeededFuture(Reply.ok(new JsonObject()));
            }
            case "cancel-on-disconnect" -> cancelOnDisconnect(client, message);
            case "call" -> call(client, message);
            default -> throw new IllegalStateException("the contract has a message without a handler: " + type);
        };
    }

    /** Closes a client that has not logged in in time, or whose session or key has ended. Others get a heartbeat. */
    @Override
    public void check(Client client, long nowMillis) {
        if (client.principal().role() == Role.PUBLIC) {
            if (nowMillis - client.openedMillis() > loginTimeout.toMillis()) {
                client.close(WebSocketConnection.NOT_LOGGED_IN, "no login in time");
            }
        } else if (client.isExpired(nowMillis) || !authentication.isValid(client.principal(), nowMillis)) {
            client.close(WebSocketConnection.SESSION_ENDED, "the session or key has ended, log in again and resume");
        } else {
            client.sendHeartbeat(nowMillis);
        }
        client.checkTimers(nowMillis);
    }

    /** Removes the client's subscription, and cancels its orders if it asked for that. */
    @Override
    public void disconnected(Client client) {
        client.unsubscribe();
        client.cancelOnDisconnect().disconnected();
    }

    private Future<Reply> cancelOnDisconnect(Client client, Fields message) {
        Call.CANCEL_AFTER.check(client.principal());
        exchange.requireCurrent();
        long seconds = message.whole("seconds", 5, 300, 10);
        return client.cancelOnDisconnect()
                .start(events.timerOwner(client.principal()), seconds)
                .map(started -> Reply.ok(new JsonObject().put("seconds", seconds)));
    }

    private Reply logIn(Client client, Fields message) {
        long now = clock.millis();
        Principal principal;
        long expires = 0;
        if (message.has("token")) {
            if (message.has("key")) {
                throw message.invalid("key", "a token or a signature, not both");
            }
            String token = message.text("token", 1_024);
            principal = authentication.token(token, now);
            expires = authentication.expiryMillis(token, now);
        } else {
            Signed signed = new Signed(
                    message.text("key", 64),
                    String.valueOf(message.whole("timestamp", 0, Long.MAX_VALUE)),
                    message.text("nonce", 64),
                    message.text("signature", 128));
            principal = authentication.signed(signed, "GET", GatewayApi.SOCKETS, client.address(), now);
        }
        if (client.principal().role() != Role.PUBLIC
                && !client.principal().user().equals(principal.user())) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "A connection belongs to one user. Open another one");
        }
        client.logIn(principal, expires);
        return Reply.ok(new JsonObject()
                .put("user", principal.user())
                .put("role", principal.role().word()));
    }

    private Future<Reply> subscribe(Client client, Fields message) {
        Call.EVENTS.check(client.principal());
        exchange.requireCurrent();
        Account account = events.account(client.principal(), message);
        long after = message.whole("after", 0, Long.MAX_VALUE, exchange.model().applied());
        return events.above(account, after).map(reached -> {
            if (!client.isClosed()) {
                client.subscribe(events.open(account, after, client));
            }
            return Reply.ok(new JsonObject().put("after", after));
        });
    }

    private Future<Reply> call(Client client, Fields message) {
        String operation = message.text("call", 64);
        Call call = Call.of(operation)
                .filter(calls::has)
                .orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_OPERATION, "The call '" + operation + "' does not exist")
                                .field("call"));
        return calls.answer(
                call,
                new Request(
                        client.principal(),
                        client.address(),
                        message.fields("parameters"),
                        message.fields("body"),
                        client.cancelOnDisconnect().connectionId()));
    }
}
