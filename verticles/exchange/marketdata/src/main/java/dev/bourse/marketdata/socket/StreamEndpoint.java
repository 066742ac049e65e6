package dev.bourse.marketdata.socket;

import dev.bourse.market.bar.Period;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.marketdata.rest.Entitlements;
import dev.bourse.marketdata.rest.InstrumentLookup;
import dev.bourse.marketdata.stream.ClientSession;
import dev.bourse.marketdata.stream.ClientSessions;
import dev.bourse.marketdata.stream.Subscription;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.http.socket.SubscriptionLimit;
import dev.bourse.platform.http.socket.WebSocketConnection;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles the messages of WebSocket clients: subscriptions, and logins for deeper books. For one event loop. */
public final class StreamEndpoint implements SocketServer.Service<StreamEndpoint.Client> {
    /** "Service Restart" in IANA's registry of close codes. */
    private static final short RESTART = 1012;

    private static final SubscriptionLimit SUBSCRIPTIONS = new SubscriptionLimit(200);
    private static final int MESSAGES_PER_SECOND = 50;

    private final ClientSessions sessions;
    private final InstrumentLookup lookup;
    private final Entitlements entitlements;
    private final Clock clock;

    /** A client with its subscriptions and its rights. */
    public static final class Client {
        private final WebSocketConnection connection;
        private final ClientSession session;
        private final TokenBucket messages;
        private final int generation;
        /** Evaluated for each request, because a session may end. */
        private Supplier<Entitlements.Grant> grant;

        private Client(
                WebSocketConnection connection,
                ClientSession session,
                TokenBucket messages,
                int generation,
                Supplier<Entitlements.Grant> grant) {
            this.connection = connection;
            this.session = session;
            this.messages = messages;
            this.generation = generation;
            this.grant = grant;
        }
    }

    public StreamEndpoint(ClientSessions sessions, InstrumentLookup lookup, Entitlements entitlements, Clock clock) {
        this.sessions = sessions;
        this.lookup = lookup;
        this.entitlements = entitlements;
        this.clock = clock;
    }

    /**
     * Creates the client of a new connection.
     *
     * @param authorization header of its request, null if it is absent
     */
    public Client open(WebSocketConnection connection, @Nullable String authorization) {
        ClientSession session = sessions.open(connection);
        TokenBucket messages = new TokenBucket(MESSAGES_PER_SECOND, MESSAGES_PER_SECOND, clock.pacedNanos());
        return new Client(connection, session, messages, lookup.generation(), () -> entitlements.of(authorization));
    }

    @Override
    public void admit(Client client, Map<String, @Nullable Object> message) {
        long wait = client.messages.take(clock.pacedNanos());
        if (wait > 0) {
            throw TokenBuckets.refusal(wait);
        }
    }

    @Override
    public Future<Reply> answer(Client client, String type, Map<String, @Nullable Object> fields) {
        ApiRequest message = new ApiRequest(fields);
        JsonObject body = new JsonObject();
        switch (type) {
            case "login" -> body.put("depth", logIn(client, message.required("token")));
            case "subscribe" -> subscribe(client, pattern(message), subscription(message));
            case "unsubscribe" -> client.session.unsubscribe(pattern(message), subscription(message));
            default -> throw new IllegalStateException("the contract has a message without a handler: " + type);
        }
        return Future.succeededFuture(Reply.ok(body));
    }

    /**
     * Disconnects a client that receives more levels of a book than it may read, because its session has ended. After a
     * restore of the exchange it disconnects all, since what they have received no longer counts.
     */
    @Override
    public void check(Client client, long nowMillis) {
        int depth = client.session.maxDepth();
        if (client.generation != lookup.generation()) {
            client.connection.close(RESTART, "the exchange was restored, reconnect and resubscribe");
        } else if (depth > Entitlements.PUBLIC_DEPTH
                && depth > client.grant.get().depth()) {
            client.connection.close(
                    WebSocketConnection.SESSION_ENDED, "the session has ended, log in again for " + depth + " levels");
        }
    }

    @Override
    public void disconnected(Client client) {
        sessions.close(client.session);
    }

    private int logIn(Client client, String token) {
        Entitlements.Grant grant = entitlements.ofKey(token);
        grant.unknownReason().ifPresent(reason -> {
            throw Problem.of(ErrorCode.SESSIONS_UNKNOWN, reason);
        });
        if (grant.depth() <= Entitlements.PUBLIC_DEPTH) {
            throw Problem.of(ErrorCode.INVALID_TOKEN, "The key or access token is unknown or has expired")
                    .field("token");
        }
        client.grant = () -> entitlements.ofKey(token);
        entitlements.party(token).ifPresent(client.connection::usedBy);
        return grant.depth();
    }

    private void subscribe(Client client, SymbolPattern pattern, Subscription subscription) {
        if (subscription instanceof Subscription.Book book) {
            client.grant.get().check(book.depth());
        }
        SUBSCRIPTIONS.check(client.session.subscriptions(), pattern);
        client.session.subscribe(pattern, subscription);
    }

    /** A plain symbol must exist. A pattern may match nothing yet. */
    private SymbolPattern pattern(ApiRequest message) {
        SymbolPattern pattern = new SymbolPattern(message.required("symbol"));
        if (pattern.isLiteral()) {
            lookup.position(pattern.text());
        }
        return pattern;
    }

    private static Subscription subscription(ApiRequest message) {
        return switch (message.required("channel")) {
            case "book" -> new Subscription.Book(message.number("depth", Entitlements.PUBLIC_DEPTH));
            case "trades" -> new Subscription.Trades();
            default ->
                new Subscription.Candles(
                        Period.ofSeconds(message.number("resolution", 60)).orElseThrow());
        };
    }
}
