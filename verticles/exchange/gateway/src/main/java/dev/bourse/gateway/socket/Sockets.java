package dev.bourse.gateway.socket;

import dev.bourse.admin.access.CallPriority;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Signatures.Signed;
import dev.bourse.admin.rest.Authentication;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.gateway.trading.TradingSession;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.http.socket.WebSocketConnection;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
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
    public Client open(WebSocketConnection connection, Address address, AccessPolicy.Mode mode) {
        return new Client(
                connection, new TradingSession(address, exchange, events, clock), mode, clock.monotonicMillis());
    }

    @Override
    public void admit(Client client, Map<String, @Nullable Object> message) {
        client.received(clock.monotonicMillis());
        Object type = message.get("type");
        if ("login".equals(type)) {
            // A login is counted later, once its user is known.
            return;
        }
        Optional<Call> call = "call".equals(type) && message.get("call") instanceof String operation
                ? Call.of(operation)
                : Optional.empty();
        Map<?, ?> body = message.get("body") instanceof Map<?, ?> fields ? fields : Map.of();
        rateLimiter.admit(
                client.principal(),
                client.address(),
                call.isPresent() && (CallPriority.isProtective(call.get()) || CallPriority.cancels(call.get(), body)));
    }

    @Override
    public Future<Reply> answer(Client client, String type, Map<String, @Nullable Object> fields) {
        Fields message = new Fields(fields);
        return switch (type) {
            case "login" -> Future.succeededFuture(logIn(client, message));
            case "subscribe" -> subscribe(client, message);
            case "unsubscribe" -> {
                client.session().unsubscribe();
                yield Future.succeededFuture(Reply.ok(new JsonObject()));
            }
            case "cancel-on-disconnect" -> cancelOnDisconnect(client, message);
            case "call" -> call(client, message);
            default -> throw new IllegalStateException("the contract has a message without a handler: " + type);
        };
    }

    @Override
    public void answered(Client client, int length) {
        rateLimiter.answered(client.principal(), client.address(), length);
    }

    /** Closes a client that has not logged in in time, or whose session or key has ended. Others get a heartbeat. */
    @Override
    public void check(Client client, long nowMillis) {
        if (!client.session().isLoggedIn()) {
            if (nowMillis - client.openedMillis() > loginTimeout.toMillis()) {
                client.close(WebSocketConnection.NOT_LOGGED_IN, "login timed out");
            }
        } else if (client.isExpired(clock.millis()) || !authentication.isValid(client.principal(), clock.millis())) {
            client.close(
                    WebSocketConnection.SESSION_ENDED,
                    "the session or key is no longer valid, log in again and resume");
        } else {
            client.sendHeartbeat(clock.millis());
        }
        client.checkTimers(nowMillis);
    }

    /** Removes the client's subscription, and cancels its orders if it asked for that. */
    @Override
    public void disconnected(Client client) {
        client.session().end();
    }

    private Future<Reply> cancelOnDisconnect(Client client, Fields message) {
        client.principal().authorize(Call.CANCEL_AFTER);
        exchange.requireCurrent();
        long seconds = message.get("seconds").whole(5, 300, 10);
        return client.session()
                .cancelOnDisconnect(seconds)
                .map(started -> Reply.ok(new JsonObject().put("seconds", seconds)));
    }

    private Reply logIn(Client client, Fields message) {
        long now = clock.millis();
        if (message.has("token") && message.has("key")) {
            throw message.get("key").invalid("omitted if a token is given");
        }
        Principal principal = rateLimiter.logIn(client.address(), () -> authenticate(client, message, now));
        long expires = message.has("token")
                ? authentication.expiryMillis(message.get("token").text(1_024), now)
                : 0;
        if (client.session().isLoggedIn() && !client.principal().user().equals(principal.user())) {
            throw Problem.of(
                    ErrorCode.NOT_ALLOWED, "This connection is logged in as another user. Open a new connection");
        }
        client.logIn(principal, rateLimiter.party(principal, client.address()), expires);
        return Reply.ok(new JsonObject()
                .put("user", principal.user())
                .put("role", principal.role().wireName()));
    }

    private Principal authenticate(Client client, Fields message, long now) {
        if (message.has("token")) {
            return authentication.token(message.get("token").text(1_024), now);
        }
        Signed signed = new Signed(
                message.get("key").text(64),
                String.valueOf(message.get("timestamp").whole(0, Long.MAX_VALUE)),
                message.get("nonce").text(64),
                message.get("signature").text(128));
        return authentication.signed(signed, "GET", GatewayApi.SOCKETS, client.address(), now);
    }

    private Future<Reply> subscribe(Client client, Fields message) {
        client.principal().authorize(Call.EVENTS);
        exchange.requireCurrent();
        Account account = events.account(client.principal(), new Parameters(message));
        long after = message.get("after").wholeOr(exchange.model().applied());
        boolean balances = message.get("balances").flag();
        int knownTimeline = message.has("after") ? EventStreams.timeline(new Parameters(message)) : 0;
        return client.session()
                .subscribe(account, after, knownTimeline, balances, client)
                .map(subscribed -> {
                    int timeline = exchange.model().timelines().current().number();
                    JsonObject answer = new JsonObject().put("after", after);
                    return Reply.ok(timeline == 0 ? answer : answer.put("timeline", timeline));
                });
    }

    private Future<Reply> call(Client client, Fields message) {
        String operation = message.get("call").text(64);
        Call call = Call.of(operation)
                .filter(calls::has)
                .orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_OPERATION, "Operation '" + operation + "' does not exist")
                                .field("call"));
        return calls.answer(
                call,
                new Request(
                        client.principal(),
                        client.address(),
                        message.get("parameters").fields(),
                        message.get("body").fields(),
                        client.session().connectionId(),
                        message.get("code").text(64, "")),
                client.mode());
    }
}
