package dev.bourse.marketdata.stream;

import dev.bourse.market.candle.Candle;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.marketdata.publish.TradeBatch;
import dev.bourse.platform.flow.ClientConnection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One client: its subscriptions, and the data that it has received. Nothing is queued for a slow client. While its
 * connection is full, updates of books and candles are skipped, and trades are counted as missed. When it reads again,
 * it receives the newest state and the number of missed trades. One thread.
 */
public final class ClientSession {
    private static final class Progress {
        @Nullable
        InstrumentSnapshot snapshot;

        long conflated;
        long nextTrade = -1;
        long missed;
        /** The symbol of the last {@code symbol-changed}. */
        String symbol = "";
        /** The patterns that select this subscription. */
        final Set<SymbolPattern> patterns = HashSet.newHashSet(1);
    }

    private record Topic(int instrument, Subscription data) {}

    private record Request(SymbolPattern pattern, Subscription data) {}

    private final ClientConnection connection;
    private final MessageCache messageCache;
    private final SequencedMap<Topic, Progress> subscriptions = new LinkedHashMap<>();
    /** For each request, the number of instruments that were compared with its pattern. */
    private final Map<Request, Integer> requests = new LinkedHashMap<>();

    private long conflations;

    ClientSession(ClientConnection connection, MessageCache messageCache) {
        this.connection = connection;
        this.messageCache = messageCache;
    }

    /** The pattern of each subscription. */
    public List<SymbolPattern> subscriptions() {
        return requests.keySet().stream().map(Request::pattern).toList();
    }

    /** The depth of the deepest book subscription, 0 if there is none. */
    public int maxDepth() {
        int maxDepth = 0;
        for (Request each : requests.keySet()) {
            maxDepth = each.data() instanceof Subscription.Book book ? Math.max(maxDepth, book.depth()) : maxDepth;
        }
        return maxDepth;
    }

    /** Subscribes to this data of all instruments that match, now or later. Has no effect if it is repeated. */
    public void subscribe(SymbolPattern pattern, Subscription data) {
        requests.putIfAbsent(new Request(pattern, data), 0);
    }

    /** Takes back a call of {@link #subscribe}. Instruments that another pattern selects continue. */
    public void unsubscribe(SymbolPattern pattern, Subscription data) {
        if (requests.remove(new Request(pattern, data)) != null) {
            subscriptions.forEach((topic, progress) -> {
                if (topic.data().equals(data)) {
                    progress.patterns.remove(pattern);
                }
            });
            subscriptions.values().removeIf(progress -> progress.patterns.isEmpty());
        }
    }

    /** Compares new patterns with all instruments, and all patterns with new instruments. */
    void select(LatestSnapshots latest) {
        int instruments = latest.size();
        requests.replaceAll((request, compared) -> {
            for (int position = compared; position < instruments; position++) {
                if (latest.get(position).symbols().stream().anyMatch(request.pattern()::matches)) {
                    Progress progress =
                            subscriptions.computeIfAbsent(new Topic(position, request.data()), added -> new Progress());
                    if (progress.patterns.add(request.pattern())
                            && latest.get(position).symbols().size() > 1) {
                        // The client may treat the old and the new symbol as two instruments, so send the whole state
                        // again.
                        progress.snapshot = null;
                        progress.symbol = "";
                    }
                }
            }
            return instruments;
        });
    }

    /** Returns the number of skipped updates of books and candles, and resets it. */
    long takeConflations() {
        long count = conflations;
        conflations = 0;
        return count;
    }

    /** Sends new trades. Called once for each batch. */
    void trades(LatestSnapshots latest, TradeBatch batch) {
        Progress progress = subscriptions.get(new Topic(batch.instrument(), new Subscription.Trades()));
        if (progress == null) {
            return;
        }
        announceSymbol(latest.get(batch.instrument()), progress);
        long expected = progress.nextTrade < 0 ? batch.first() : progress.nextTrade;
        progress.missed += batch.first() - expected;
        progress.nextTrade = batch.first() + batch.trades().size();
        if (connection.isFull()) {
            progress.missed += batch.trades().size();
        } else if (!batch.trades().isEmpty()) {
            sendMissed(latest, batch.instrument(), progress);
            connection.send(messageCache.trades(batch));
        }
        // Even a slow client gets amendments. They are rare, and missing one would leave it with a void trade.
        batch.amendments().forEach(amended -> connection.send(MarketJson.amended(batch.definition(), amended)));
    }

    /** Sends the changes of books and candles. If the connection fills up, the next tick starts with the rest. */
    void tick(LatestSnapshots latest) {
        int served = 0;
        for (Map.Entry<Topic, Progress> each : subscriptions.entrySet()) {
            served += connection.isFull() ? 0 : 1;
            InstrumentSnapshot snapshot = latest.get(each.getKey().instrument());
            Progress progress = each.getValue();
            announceSymbol(snapshot, progress);
            if (each.getKey().data() instanceof Subscription.Trades) {
                if (!connection.isFull()) {
                    sendMissed(latest, each.getKey().instrument(), progress);
                }
            } else if (progress.snapshot == null
                    || progress.snapshot.book().number() != snapshot.book().number()) {
                sendUpdate(each.getKey().data(), progress, snapshot);
            }
        }
        for (int moved = 0; moved < served && served < subscriptions.size(); moved++) {
            Map.Entry<Topic, Progress> first = subscriptions.firstEntry();
            subscriptions.putLast(first.getKey(), first.getValue());
        }
    }

    /** A change of symbol is rare, so it is sent even to a slow client. */
    private void announceSymbol(InstrumentSnapshot snapshot, Progress progress) {
        if (snapshot.symbols().size() > 1
                && !progress.symbol.equals(snapshot.definition().symbol())) {
            progress.symbol = snapshot.definition().symbol();
            connection.send(MarketJson.symbolChanged(snapshot));
        }
    }

    private void sendUpdate(Subscription subscription, Progress progress, InstrumentSnapshot snapshot) {
        if (connection.isFull()) {
            progress.conflated++;
            conflations++;
            return;
        }
        InstrumentSnapshot before = progress.snapshot;
        if (subscription instanceof Subscription.Book book) {
            if (before == null) {
                connection.send(MarketJson.book(snapshot, book.depth(), -1));
            } else if (progress.conflated > 0 || !before.definition().equals(snapshot.definition())) {
                connection.send(MarketJson.book(snapshot, book.depth(), progress.conflated));
            } else {
                // The client can compare a hash only with its book of the same moment.
                Optional<InstrumentSnapshot> hashed = snapshot.hashedSince(before);
                hashed.ifPresent(then -> connection.send(messageCache.change(before, then, book.depth())));
                connection.send(messageCache.change(hashed.orElse(before), snapshot, book.depth()));
            }
        } else if (subscription instanceof Subscription.Candles candles) {
            candles(candles, before, snapshot);
        }
        progress.snapshot = snapshot;
        progress.conflated = 0;
    }

    /**
     * Sends the candle in progress. If the previous candle was completed or amended since the last message, sends that
     * one first.
     */
    private void candles(Subscription.Candles of, @Nullable InstrumentSnapshot before, InstrumentSnapshot snapshot) {
        List<Candle> now = snapshot.candles().getOrDefault(of.period(), List.of());
        List<Candle> then = before == null ? List.of() : before.candles().getOrDefault(of.period(), List.of());
        if (now.isEmpty() || now.equals(then)) {
            return;
        }
        Candle latest = now.getLast();
        boolean moved = !then.isEmpty() && then.getLast().start() != latest.start();
        boolean amended = !moved && then.size() > 1 && !then.getFirst().equals(now.getFirst());
        if ((moved || amended) && now.size() > 1) {
            connection.send(MarketJson.candle(snapshot.definition(), of.period().seconds(), now.getFirst(), true));
        }
        connection.send(MarketJson.candle(snapshot.definition(), of.period().seconds(), latest, false));
    }

    private void sendMissed(LatestSnapshots latest, int instrument, Progress progress) {
        if (progress.missed > 0) {
            connection.send(MarketJson.missed(latest.get(instrument).definition(), progress.missed));
            progress.missed = 0;
        }
    }
}
