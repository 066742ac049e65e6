package dev.bourse.dialect.market;

import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the market streams in rounds. The market's thread writes each event once for all its subscribers, and the
 * next round begins once the events have been handed to them. Runs on the gateway's context.
 */
public final class MarketBroadcast {
    private static final Logger LOG = LoggerFactory.getLogger(MarketBroadcast.class);
    private static final long ROUND_MILLIS = 20;

    private final Vertx vertx;
    private final ExchangeService exchange;
    private final PublicMarketHost host;
    private final Function<String, StreamDefinition> definitions;
    private final Clock clock;
    private final Clock marketClock;
    private final Map<String, Topic> topics = new LinkedHashMap<>();
    private boolean running;

    /** A connection that receives streams. */
    public interface Subscriber {
        /** Sends an event, which is JSON. */
        void send(String stream, String event);

        /** Ends the connection, so that the client does not mistake missing events for a quiet market. */
        void interrupt();
    }

    public MarketBroadcast(
            GatewayServices gateway,
            PublicMarketHost host,
            Function<String, StreamDefinition> definitions,
            Clock clock) {
        vertx = gateway.context().owner();
        exchange = gateway.exchange();
        this.host = host;
        this.definitions = definitions;
        this.clock = clock;
        marketClock = gateway.marketClock();
    }

    /** Fails unless all these streams exist. */
    public void check(Collection<String> names) {
        exchange.requireCurrent();
        names.forEach(this::define);
    }

    /** Subscribes to checked streams. They begin before any snapshot that the client asks for afterwards. */
    public void subscribe(Subscriber subscriber, Collection<String> names) {
        List<Topic> begun = names.stream()
                .distinct()
                .filter(name -> !topics.containsKey(name))
                .map(name -> new Topic(name, define(name)))
                .toList();
        begun.forEach(topic -> topics.put(topic.name, topic));
        names.forEach(
                name -> Objects.requireNonNull(topics.get(name)).subscribers.add(subscriber));
        publish(begun);
        if (!running) {
            schedule();
        }
    }

    /** Ends those of the subscriptions that exist. */
    public void unsubscribe(Subscriber subscriber, Collection<String> names) {
        for (String name : names) {
            Topic topic = topics.get(name);
            if (topic != null && topic.subscribers.remove(subscriber) && topic.subscribers.isEmpty()) {
                topics.remove(name);
                topic.definition.source().close();
            }
        }
    }

    private StreamDefinition define(String name) {
        return definitions.apply(name);
    }

    private void schedule() {
        running = !topics.isEmpty();
        if (running) {
            vertx.setTimer(ROUND_MILLIS, timer -> {
                long now = clock.pacedNanos();
                publish(topics.values().stream()
                                .filter(topic -> topic.dueNanos <= now)
                                .toList())
                        .onComplete(published -> schedule());
            });
        }
    }

    private Future<?> publish(List<Topic> due) {
        if (due.isEmpty()) {
            return Future.succeededFuture();
        }
        due.forEach(topic -> topic.dueNanos = clock.pacedNanos() + topic.definition.periodMillis() * 1_000_000L);
        long now = marketClock.micros();
        return host.ask(market ->
                        due.stream().map(topic -> topic.poll(market, now)).toList())
                .onSuccess(events ->
                        IntStream.range(0, due.size()).forEach(at -> due.get(at).send(events.get(at))))
                .onFailure(fault -> {
                    LOG.warn("interrupting {} market streams: {}", due.size(), fault.toString());
                    due.forEach(topic -> List.copyOf(topic.subscribers).forEach(Subscriber::interrupt));
                });
    }

    private static final class Topic {
        final String name;
        final StreamDefinition definition;
        final Set<Subscriber> subscribers = new LinkedHashSet<>();
        long dueNanos;

        /** Belongs to the market's thread. */
        private @Nullable PublicMarket followed;

        Topic(String name, StreamDefinition definition) {
            this.name = name;
            this.definition = definition;
        }

        List<String> poll(PublicMarket market, long now) {
            if (followed != null && !followed.equals(market)) {
                throw new IllegalStateException("market data has restarted");
            }
            followed = market;
            return definition.source().poll(market, Math.max(now, market.time())).stream()
                    .map(Json::encode)
                    .toList();
        }

        void send(List<String> events) {
            if (!events.isEmpty()) {
                List.copyOf(subscribers).forEach(subscriber -> events.forEach(event -> subscriber.send(name, event)));
            }
        }
    }
}
