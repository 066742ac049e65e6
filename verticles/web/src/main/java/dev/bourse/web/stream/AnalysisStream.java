package dev.bourse.web.stream;

import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.platform.flow.ClientConnection;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.socket.SocketServer;
import dev.bourse.platform.http.socket.SubscriptionLimit;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.OnDemandTimer;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.SignalLog;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v1/analysis/stream}. Used on the clients' context, because it reads the market view. */
public final class AnalysisStream implements SocketServer.Service<AnalysisStream.Client> {
    private static final SubscriptionLimit SUBSCRIPTIONS = new SubscriptionLimit(200);
    private static final int MAX_UNREAD = 1 << 19;
    private static final int STATES_OF_A_CLIENT = 1_000;
    /** Limits the work of a round, so that API clients cannot stall the web page. */
    private static final int STATES_OF_ALL_CLIENTS = 10_000;

    private final MarketView market;
    private final SignalLog signals;
    private final Limits limits;
    private final Clock clock;
    private final Telemetry telemetry;
    private final Counter missed;
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();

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
    public AnalysisStream(MarketView market, SignalLog signals, Limits limits, Clock clock, Telemetry telemetry) {
        this.market = market;
        this.signals = signals;
        this.limits = limits;
        this.clock = clock;
        this.telemetry = telemetry;
        this.missed = telemetry.counter("web.stream.missed", "signals and news that slow programs have missed");
    }

    /** Starts the rounds of states, and returns the handler of new connections. */
    public Handler<RoutingContext> start(Vertx vertx, Contract contract) {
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
                    return !subscribers.isEmpty();
                });
        return context ->
                sockets.accept(context, Party.of(ConnectionGuard.of(context).client()), connection -> {
                    rounds.wake();
                    return open(connection);
                });
    }

    /** A client may send all of its subscriptions at once. */
    private Client open(ClientConnection connection) {
        Subscriber subscriber = new Subscriber(connection, market, signals);
        subscribers.add(subscriber);
        return new Client(
                subscriber,
                new TokenBucket(limits.messages(), limits.messages() + SUBSCRIPTIONS.max(), clock.monotonicNanos()));
    }

    /** Sends the new signals of the log. */
    public void sendSignals() {
        StreamDocuments documents = new StreamDocuments();
        List.copyOf(subscribers).forEach(each -> missed.add(each.sendMissedNews() + each.sendSignals(documents)));
    }

    /** Sends an item of news about these instruments. */
    public void sendNews(List<String> symbols, JsonObject item) {
        String text = item.encode();
        List.copyOf(subscribers).forEach(each -> each.sendNews(symbols, text));
    }

    private void sendStates() {
        StreamDocuments documents = new StreamDocuments();
        int share = Math.clamp(STATES_OF_ALL_CLIENTS / Math.max(1, subscribers.size()), 1, STATES_OF_A_CLIENT);
        List.copyOf(subscribers).forEach(each -> each.sendStates(documents, share));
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
        SymbolPattern pattern = new SymbolPattern(message.required("symbol"));
        if (type.equals("unsubscribe")) {
            client.subscriber().unsubscribe(channel, pattern);
        } else {
            SUBSCRIPTIONS.check(client.subscriber().subscriptions(), pattern);
            client.subscriber().subscribe(channel, pattern);
        }
        InstrumentTable instruments = market.instruments();
        long matches = IntStream.range(0, instruments.size())
                .filter(slot -> pattern.matches(instruments.instrument(slot).symbol()))
                .count();
        return Future.succeededFuture(Reply.ok(JsonObject.of("instruments", matches)));
    }

    @Override
    public void check(Client client, long nowMillis) {
        // The analysis is public, so no session can end.
    }

    @Override
    public void disconnected(Client client) {
        subscribers.remove(client.subscriber());
    }
}
