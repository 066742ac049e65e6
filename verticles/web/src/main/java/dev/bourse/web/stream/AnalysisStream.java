package dev.bourse.web.stream;

import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.platform.cluster.PublishedEngines;
import dev.bourse.platform.flow.ClientConnection;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.http.socket.SubscriptionLimit;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.OnDemandTimer;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v1/analysis/stream}. Used on the clients' context, because it reads the market view. */
public final class AnalysisStream implements SocketServer.Service<AnalysisStream.Client> {
    private static final SubscriptionLimit SUBSCRIPTIONS = new SubscriptionLimit(200);
    private static final int MAX_UNREAD = 1 << 19;
    private static final int STATES_OF_A_CLIENT = 1_000;
    /** Limits the work of a round, so that API clients cannot stall the web page. */
    private static final int STATES_OF_ALL_CLIENTS = 10_000;

    /** Signals per round for a client that is up to date. All such clients share the work of encoding them. */
    private static final int LIVE_SIGNALS = 4_096;
    /** Signals per round for all clients of one address that are catching up. */
    private static final int EARLIER_SIGNALS = 1_000;

    private static final int ROUNDS_PER_CURSOR = 10;

    private final MarketView market;
    private final RetainedSignals signals;
    private final Limits limits;
    private final Clock clock;
    private final Telemetry telemetry;
    private final Counter missed;
    private final SequencedMap<Subscriber, Party> subscribers = new LinkedHashMap<>();
    private long round;

    /**
     * The limits of the stream.
     *
     * @param clients maximum number of clients
     * @param share maximum number of clients of one address
     * @param messages messages a second from one client
     * @param readTimeout time that a client may read nothing while messages wait
     * @param interval time between two rounds of states
     */
    public record Limits(int clients, int share, int messages, Duration readTimeout, Duration interval) {}

    record Client(Subscriber subscriber, TokenBucket messages) {}

    /** A stream without clients. */
    public AnalysisStream(MarketView market, RetainedSignals signals, Limits limits, Clock clock, Telemetry telemetry) {
        this.market = market;
        this.signals = signals;
        this.limits = limits;
        this.clock = clock;
        this.telemetry = telemetry;
        this.missed = telemetry.counter(
                "web.stream.missed", "News items missed by slow clients, plus their expired signal cursors");
    }

    /** The signals that clients read by cursor. */
    public RetainedSignals signals() {
        return signals;
    }

    /** Starts the rounds of states, and returns the handler of new connections. */
    public Handler<RoutingContext> start(Vertx vertx, Contract contract, PublishedEngines published) {
        SocketServer<Client> sockets = new SocketServer<>(
                "web",
                contract,
                new SocketServer.Limits(limits.clients(), limits.share(), MAX_UNREAD, limits.readTimeout()),
                clock,
                telemetry,
                this);
        OnDemandTimer rounds =
                new OnDemandTimer(vertx.getOrCreateContext(), limits.interval().toMillis(), () -> {
                    sockets.check();
                    sendSignals();
                    sendStates();
                    if (++round % ROUNDS_PER_CURSOR == 0) {
                        List.copyOf(subscribers.keySet()).forEach(Subscriber::sendCursor);
                    }
                    return !subscribers.isEmpty();
                });
        return context -> {
            if (!signals.isLoaded()) {
                context.response()
                        .setStatusCode(503)
                        .putHeader("Retry-After", "1")
                        .end();
                return;
            }
            Party party = Party.of(ConnectionGuard.of(context).client());
            sockets.accept(context, party, connection -> {
                rounds.wake();
                return open(connection, party, published.forStream(context));
            });
        };
    }

    /** A client may send all of its subscriptions at once. */
    private Client open(ClientConnection connection, Party party, Supplier<FormulaFilter> formulas) {
        Subscriber subscriber = new Subscriber(connection, market, signals, formulas, missed::add);
        subscribers.put(subscriber, party);
        return new Client(
                subscriber,
                new TokenBucket(limits.messages(), limits.messages() + SUBSCRIPTIONS.max(), clock.monotonicNanos()));
    }

    /** Sends each client the signals after its cursor. */
    public void sendSignals() {
        StreamDocuments documents = new StreamDocuments();
        Map<Party, Integer> used = new HashMap<>();
        new LinkedHashMap<>(subscribers).forEach((subscriber, party) -> {
            subscriber.sendMissedNews();
            int left = EARLIER_SIGNALS - used.getOrDefault(party, 0);
            if (!subscriber.isBehind()) {
                subscriber.sendSignals(documents, LIVE_SIGNALS);
            } else if (left > 0 && subscribers.containsKey(subscriber)) {
                // Moving to the end lets the clients of an address take turns.
                subscribers.putLast(subscriber, party);
                used.merge(party, subscriber.sendSignals(documents, left), Integer::sum);
            }
        });
    }

    /** Sends an item of news about these instruments. */
    public void sendNews(List<String> symbols, JsonObject item) {
        String text = item.encode();
        List.copyOf(subscribers.keySet()).forEach(each -> each.sendNews(symbols, text));
    }

    private void sendStates() {
        StreamDocuments documents = new StreamDocuments();
        int share = Math.clamp(STATES_OF_ALL_CLIENTS / Math.max(1, subscribers.size()), 1, STATES_OF_A_CLIENT);
        List.copyOf(subscribers.keySet()).forEach(each -> each.sendStates(documents, share));
    }

    @Override
    public void admit(Client client, Map<String, @Nullable Object> message) {
        long wait = client.messages().take(clock.monotonicNanos());
        if (wait > 0) {
            throw TokenBuckets.refusal(wait);
        }
    }

    @Override
    public Future<Reply> answer(Client client, String type, Map<String, @Nullable Object> fields) {
        ApiRequest message = new ApiRequest(fields);
        Subscriber.Channel channel =
                Subscriber.Channel.valueOf(message.required("channel").toUpperCase(Locale.ROOT));
        List<SymbolPattern> patterns = patterns(fields);
        boolean opensSignals = type.equals("subscribe") && channel == Subscriber.Channel.SIGNALS;
        for (String field : List.of("after", "engine")) {
            if (!opensSignals && fields.containsKey(field)) {
                throw Problem.of(ErrorCode.INVALID_FIELD, field + " is only allowed when subscribing to signals")
                        .field(field);
            }
        }
        JsonObject body = new JsonObject();
        if (type.equals("unsubscribe")) {
            patterns.forEach(pattern -> client.subscriber().unsubscribe(channel, pattern));
        } else {
            checkLimit(client.subscriber().subscriptions(), patterns);
            if (opensSignals) {
                body.put("cursor", client.subscriber().openSignals(message.text("after"), message.text("engine")));
            }
            patterns.forEach(pattern -> client.subscriber().subscribe(channel, pattern));
        }
        return Future.succeededFuture(Reply.ok(body.put("instruments", countInstruments(patterns))));
    }

    private static List<SymbolPattern> patterns(Map<String, @Nullable Object> fields) {
        if (fields.containsKey("symbol") == fields.containsKey("symbols")) {
            throw Problem.of(ErrorCode.INVALID_FIELD, "Exactly one of symbol and symbols is required")
                    .field("symbol");
        }
        List<?> given = fields.get("symbols") instanceof List<?> several
                ? several
                : List.of(String.valueOf(fields.get("symbol")));
        List<SymbolPattern> patterns =
                given.stream().map(String::valueOf).map(SymbolPattern::new).toList();
        checkLimit(List.of(), patterns);
        return patterns;
    }

    private static void checkLimit(List<SymbolPattern> present, List<SymbolPattern> added) {
        List<SymbolPattern> all = new ArrayList<>(present);
        for (SymbolPattern pattern : added) {
            SUBSCRIPTIONS.check(all, pattern);
            all.add(pattern);
        }
    }

    private long countInstruments(List<SymbolPattern> patterns) {
        PatternSet selected = new PatternSet();
        patterns.forEach(selected::add);
        InstrumentTable instruments = market.instruments();
        return IntStream.range(0, instruments.size())
                .filter(slot -> selected.matches(instruments.instrument(slot).symbol()))
                .count();
    }

    @Override
    public void check(Client client, long nowMillis) {
        // AccessGuard closes the connection when its session ends.
    }

    @Override
    public void disconnected(Client client) {
        subscribers.remove(client.subscriber());
    }
}
