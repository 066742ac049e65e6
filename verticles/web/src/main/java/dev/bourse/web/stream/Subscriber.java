package dev.bourse.web.stream;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.flow.ClientConnection;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.NewestState;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One client of the stream: its patterns, and how far it has read. Nothing is queued for it. A slow client gets only
 * the newest state of each instrument, and the number of news items that it has missed. Its signals wait behind its
 * cursor. Used by one thread.
 */
final class Subscriber {
    private static final int ITEMS_OF_A_MESSAGE = 32;

    private final ClientConnection connection;
    private final MarketView market;
    private final RetainedSignals signals;
    private final Supplier<FormulaFilter> formulas;
    private final LongConsumer missed;
    private final Map<Channel, PatternSet> patterns = new EnumMap<>(Channel.class);
    /** The instruments whose states it subscribes to. The first one has waited longest for its turn. */
    private final Deque<Followed> followed = new ArrayDeque<>();

    private long selectedVersion = -1;
    private @Nullable SignalCursor cursor;
    private Optional<String> engine = Optional.empty();
    private boolean behind;
    private boolean cursorUnsent;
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

    Subscriber(
            ClientConnection connection,
            MarketView market,
            RetainedSignals signals,
            Supplier<FormulaFilter> formulas,
            LongConsumer missed) {
        this.formulas = formulas;
        this.missed = missed;
        this.connection = connection;
        this.market = market;
        this.signals = signals;
    }

    List<SymbolPattern> subscriptions() {
        return patterns.values().stream().flatMap(PatternSet::stream).toList();
    }

    /**
     * Prepares a signal subscription and returns its cursor. All patterns of a connection share one cursor and engine.
     *
     * @throws Problem if the cursor is malformed or has expired, or if a further subscription would change either
     */
    String openSignals(Optional<String> after, Optional<String> ofEngine) {
        if (cursor == null || patterns(Channel.SIGNALS).isEmpty()) {
            cursor = signals.open(after.orElse(RetainedSignals.LATEST));
            engine = ofEngine;
            behind = after.isPresent();
        } else if (after.isPresent() || !ofEngine.equals(engine)) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "An additional signal subscription must omit after"
                                    + " and use the same engine as the first: " + engine.orElse("none"))
                    .field(after.isPresent() ? "after" : "engine");
        }
        return cursor.toString();
    }

    /** Whether the client is catching up on earlier signals. */
    boolean isBehind() {
        return behind;
    }

    void subscribe(Channel channel, SymbolPattern pattern) {

        if (patterns(channel).add(pattern)) {
            selectedVersion = -1;
        }
    }

    void unsubscribe(Channel channel, SymbolPattern pattern) {
        if (patterns(channel).remove(pattern)) {
            selectedVersion = -1;
        }
    }

    /**
     * Sends the selected signals among the next {@code max}, rounded up to whole batches. If the cursor has expired, it
     * sends the error and ends the signal subscriptions.
     *
     * @return the number of signals examined
     */
    int sendSignals(StreamDocuments documents, int max) {
        if (cursor == null || patterns(Channel.SIGNALS).isEmpty() || connection.isFull()) {
            return 0;
        }
        try {
            return sendSignals(documents, max, cursor);
        } catch (Problem expired) {
            patterns.remove(Channel.SIGNALS);
            missed.accept(1);
            connection.send(JsonObject.of("type", "problem", "id", "", "problem", Responses.document(expired))
                    .encode());
            return 0;
        }
    }

    private int sendSignals(StreamDocuments documents, int max, SignalCursor position) {
        List<String> items = new ArrayList<>();
        int examined = 0;
        for (RetainedSignals.Stored stored : signals.read(position, max)) {
            SignalBatch batch = documents.batch(stored);
            examined += batch.size();
            for (int index = position.firstUnread(batch); index < batch.size(); index++) {
                Signal signal = batch.signals().get(index);
                position.advance(batch, index);
                cursorUnsent = !wants(signal);
                if (!cursorUnsent) {
                    add(Channel.SIGNALS, items, documents.signal(signal, position, formulas.get()));
                }
                if (items.isEmpty() && connection.isFull()) {
                    behind = true;
                    return examined;
                }
            }
        }
        send(Channel.SIGNALS, items);
        behind = examined >= max;
        return examined;
    }

    /** Reports progress past unselected signals, so that the cursor of a quiet subscription does not expire. */
    void sendCursor() {
        if (cursorUnsent && !patterns(Channel.SIGNALS).isEmpty() && !connection.isFull()) {
            cursorUnsent = false;
            connection.send(JsonObject.of("type", "cursor", "cursor", String.valueOf(cursor))
                    .encode());
        }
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

    /** Reports the number of news items that did not fit. */
    void sendMissedNews() {
        if (missedNews > 0 && !connection.isFull()) {
            connection.send(JsonObject.of("type", "missed", "channel", "news", "news", missedNews)
                    .encode());
            missed.accept(missedNews);
            missedNews = 0;
        }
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

    private boolean wants(Signal signal) {
        return wants(Channel.SIGNALS, signal.symbol())
                && engine.map(signal.source().engine()::equals).orElse(true);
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
}
