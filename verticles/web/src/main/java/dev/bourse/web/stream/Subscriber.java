package dev.bourse.web.stream;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.flow.ClientConnection;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.NewestState;
import dev.bourse.web.market.SignalLog;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One client of the stream: its patterns, and how far it has read. Nothing is queued for it. A slow client gets only
 * the newest state of each instrument, and the number of signals and news that it has missed. Used by one thread.
 */
final class Subscriber {
    private static final int ITEMS_OF_A_MESSAGE = 32;

    private final ClientConnection connection;
    private final MarketView market;
    private final SignalLog signals;
    private final Map<Channel, PatternSet> patterns = new EnumMap<>(Channel.class);
    /** The instruments whose states it subscribes to. The first one has waited longest for its turn. */
    private final Deque<Followed> followed = new ArrayDeque<>();

    private long selectedVersion = -1;
    private long nextSignal;
    private long missedNews;

    /** The kinds of data. */
    enum Channel {
        STATES,
        SIGNALS,
        NEWS;

        String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Followed(int instrument, long sentVersion) {}

    Subscriber(ClientConnection connection, MarketView market, SignalLog signals) {
        this.connection = connection;
        this.market = market;
        this.signals = signals;
    }

    List<SymbolPattern> subscriptions() {
        return patterns.values().stream().flatMap(PatternSet::stream).toList();
    }

    void subscribe(Channel channel, SymbolPattern pattern) {
        if (patterns(Channel.SIGNALS).isEmpty()) {
            nextSignal = signals.next();
        }
        if (patterns(channel).add(pattern)) {
            selectedVersion = -1;
        }
    }

    void unsubscribe(Channel channel, SymbolPattern pattern) {
        if (patterns(channel).remove(pattern)) {
            selectedVersion = -1;
        }
    }

    /** Sends the signals since the last call. Returns how many were missed because they had left the log. */
    long sendSignals(StreamDocuments documents) {
        if (patterns(Channel.SIGNALS).isEmpty() || connection.isFull()) {
            return 0;
        }
        long missed = Math.max(0, signals.oldest() - nextSignal);
        sendMissed(Channel.SIGNALS, missed);
        List<String> items = new ArrayList<>();
        for (nextSignal += missed; nextSignal < signals.next() && !connection.isFull(); nextSignal++) {
            Signal signal = signals.get(nextSignal);
            if (wants(Channel.SIGNALS, signal.symbol())) {
                add(Channel.SIGNALS, items, documents.signal(nextSignal, signal));
            }
        }
        send(Channel.SIGNALS, items);
        return missed;
    }

    /** Sends up to this number of changed states. The next call continues with the other instruments. */
    void sendStates(StreamDocuments documents, int max) {
        if (selectedVersion != market.instrumentsVersion()) {
            select();
        }
        List<String> items = new ArrayList<>();
        int sent = 0;
        for (int left = followed.size(); left > 0 && sent < max && !connection.isFull(); left--) {
            Followed next = followed.remove();
            int slot = market.instruments().slot(next.instrument());
            NewestState state = market.state(slot);
            if (state == null || state.version() == next.sentVersion()) {
                followed.add(next);
            } else {
                followed.add(new Followed(next.instrument(), state.version()));
                add(Channel.STATES, items, documents.state(market.instruments().instrument(slot), state));
                sent++;
            }
        }
        send(Channel.STATES, items);
    }

    /** Sends an item if it belongs to a selected instrument. */
    void sendNews(List<String> symbols, String item) {
        if (symbols.stream().anyMatch(symbol -> wants(Channel.NEWS, symbol))) {
            if (connection.isFull()) {
                missedNews++;
            } else {
                send(Channel.NEWS, List.of(item));
            }
        }
    }

    /** Reports the news items that did not fit, and returns their number. */
    long sendMissedNews() {
        long missed = connection.isFull() ? 0 : missedNews;
        sendMissed(Channel.NEWS, missed);
        missedNews -= missed;
        return missed;
    }

    private void select() {
        InstrumentTable instruments = market.instruments();
        Set<Integer> added = IntStream.range(0, instruments.size())
                .mapToObj(instruments::instrument)
                .filter(instrument -> wants(Channel.STATES, instrument.symbol()))
                .map(Instrument::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        followed.removeIf(each -> !added.contains(each.instrument()));
        followed.forEach(each -> added.remove(each.instrument()));
        added.forEach(instrument -> followed.add(new Followed(instrument, 0)));
        selectedVersion = market.instrumentsVersion();
    }

    private boolean wants(Channel channel, String symbol) {
        return patterns(channel).matches(symbol);
    }

    private PatternSet patterns(Channel channel) {
        return patterns.computeIfAbsent(channel, none -> new PatternSet());
    }

    private void add(Channel channel, List<String> items, String item) {
        items.add(item);
        if (items.size() == ITEMS_OF_A_MESSAGE) {
            send(channel, items);
            items.clear();
        }
    }

    private void send(Channel channel, List<String> items) {
        if (!items.isEmpty()) {
            connection.send(
                    "{\"type\":\"%1$s\",\"%1$s\":[%2$s]}".formatted(channel.wireName(), String.join(",", items)));
        }
    }

    private void sendMissed(Channel channel, long count) {
        if (count > 0) {
            connection.send(JsonObject.of("type", "missed", "channel", channel.wireName(), channel.wireName(), count)
                    .encode());
        }
    }
}
