package dev.bourse.web.market;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateDecimals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The few signals that matter, in a list that changes slowly enough to be read. All signals of one move of an
 * instrument are one event, and an instrument has one event at a time. So has a headline about a whole sector. Used by
 * one thread.
 */
public final class SignalRanking {
    static final int ROWS = 10;
    static final long REFRESH_MILLIS = 5_000;

    /** A row is not pushed out before it has been shown for this time. */
    static final long READING_MILLIS = 15_000;

    /** The most rows that one refresh pushes out. */
    static final int MAX_REPLACED = 2;

    /** How much stronger a signal must be to replace or overtake another. */
    private static final double LEAD = 1.25;

    private static final double HALF_LIFE_MILLIS = 120_000;
    private static final long KEPT_MILLIS = 900_000;
    private static final double NEWS_FACTOR = 2;
    private static final int MAX_ENGINES = 8;
    private static final int MAX_EARLY = 16_384;

    /** Enough minute bars for the oldest event and its move. */
    private static final int VERIFIED_BARS = 30;

    /** Signals that arrived before the state that caused them. */
    private final List<Signal> early = new ArrayList<>();

    private final Map<Integer, Event> events = new HashMap<>();
    private final List<Event> shown = new ArrayList<>();
    private Headlines headlines = (symbol, time) -> Optional.empty();
    private Bars bars = (instrument, period, limit, reply) -> {};
    private List<Row> rows = List.of();
    private long version;
    private long refreshed = Long.MIN_VALUE / 2;

    /** The time of the newest signal. Events age by it, so that a closed market keeps its last ones. */
    private long marketTime = Long.MIN_VALUE / 2;

    /** Finds the news behind a signal. */
    @FunctionalInterface
    public interface Headlines {
        /** The headline about a symbol that can explain a move at a time, in milliseconds since 1970. */
        Optional<String> at(String symbol, long time);
    }

    /** Queries the latest bars of an instrument. */
    @FunctionalInterface
    public interface Bars {
        /** Replies on the ranking's thread, oldest bar first. A failed query has no reply. */
        void latest(int instrument, BarSize period, int limit, Consumer<List<Bar>> reply);
    }

    /**
     * An event.
     *
     * @param signal its strongest signal
     * @param change of the price in five minutes or one longer bar, in basis points
     * @param engines all that have reported it
     */
    public record Row(Signal signal, long change, List<String> engines, Optional<String> headline) {}

    private static final class Event {
        private final SortedSet<String> engines = new TreeSet<>();
        private Signal signal;
        private SignalMove move;
        private Optional<String> headline = Optional.empty();
        private double score;
        private long shownSince;
        private long verifiedVersion;

        Event(Signal signal, SignalMove move) {
            this.signal = signal;
            this.move = move;
        }

        double strengthAt(long time) {
            return move.strength() * StrictMath.pow(0.5, (time - signal.cause().time()) / HALF_LIFE_MILLIS);
        }

        /** Whether another event has its headline. If not, the headline is added to those. */
        boolean isToldBefore(Set<String> headlines) {
            return headline.isPresent() && !headlines.add(headline.get());
        }

        Row row() {
            return new Row(signal, Math.round(move.change() * 10_000), List.copyOf(engines), headline);
        }
    }

    SignalRanking() {}

    /** Sets the source of news. */
    public void explainBy(Headlines source) {
        headlines = source;
    }

    /** Sets the source of the bars that reveal cancelled and corrected trades. */
    public void verifyBy(Bars source) {
        bars = source;
    }

    /** The strongest first. */
    public List<Row> rows() {
        return rows;
    }

    /** Increases when the rows change. */
    public long version() {
        return version;
    }

    void add(Signal signal, MarketView market, int slot) {
        // A derived topic is never corrected, so a cancelled trade would stay in the ranking through the index.
        if (Instrument.isDerived(signal.symbol())) {
            return;
        }
        // States and signals travel separately. On a slow feed, the previous state is too old to measure a signal.
        if (market.value(slot, RowColumn.TIME) < signal.cause().time() && early.size() < MAX_EARLY) {
            early.add(signal);
        } else {
            measure(signal, market, slot);
        }
    }

    private void measure(Signal signal, MarketView market, int slot) {
        SignalMove move = SignalMove.of(signal, market, slot);
        if (move == null) {
            return;
        }
        marketTime = Math.max(marketTime, signal.cause().time());
        Event event = events.computeIfAbsent(signal.instrument(), _ -> new Event(signal, move));
        boolean turns = (move.change() > 0) != (event.move.change() > 0);
        if (move.strength() > LEAD * event.strengthAt(signal.cause().time())) {
            if (turns || signal.cause().time() - event.signal.cause().time() > HALF_LIFE_MILLIS) {
                event.engines.clear();
            }
            event.signal = signal;
            event.move = move;
        } else if (turns) {
            return;
        }
        if (event.engines.size() < MAX_ENGINES) {
            event.engines.add(signal.source().engine());
        }
    }

    /** Ranks the events again if that is due. The time is that of a monotonic clock. */
    public void refresh(long nowMillis, MarketView market) {
        if (nowMillis - refreshed < REFRESH_MILLIS) {
            return;
        }
        refreshed = nowMillis;
        InstrumentTable instruments = market.instruments();
        measureEarly(market);
        events.values()
                .removeIf(event -> instruments.slot(event.signal.instrument()) < 0
                        || market.isStale(instruments.slot(event.signal.instrument()))
                        || marketTime - event.signal.cause().time() > KEPT_MILLIS);
        shown.removeIf(event -> !event.equals(events.get(event.signal.instrument())));
        for (Event event : events.values()) {
            event.headline =
                    headlines.at(event.signal.symbol(), event.signal.cause().time());
            event.score = event.strengthAt(marketTime) * (event.headline.isPresent() ? NEWS_FACTOR : 1);
        }
        admit(nowMillis);
        // A row overtakes another only with a lead, so that two similar ones do not keep swapping.
        for (int next = 1; next < shown.size(); next++) {
            for (int at = next; at > 0 && shown.get(at).score > LEAD * shown.get(at - 1).score; at--) {
                Collections.swap(shown, at, at - 1);
            }
        }
        publish();
        for (Event event : List.copyOf(shown)) {
            int slot = instruments.slot(event.signal.instrument());
            boolean isDaily = market.barMinutes(slot) == StateDecimals.DAILY;
            verify(event, market.version(slot), isDaily ? BarSize.DAY : BarSize.MINUTE);
        }
    }

    private void measureEarly(MarketView market) {
        for (Signal signal : early) {
            int slot = market.instruments().slot(signal.instrument());
            if (slot >= 0) {
                measure(signal, market, slot);
            }
        }
        early.clear();
    }

    /** Drops an event if its trade was cancelled or corrected. Either changes the version of the instrument's row. */
    private void verify(Event event, long rowVersion, BarSize period) {
        if (event.verifiedVersion == rowVersion) {
            return;
        }
        Signal signal = event.signal;
        bars.latest(signal.instrument(), period, VERIFIED_BARS, latest -> {
            event.verifiedVersion = rowVersion;
            if (event.signal.equals(signal)
                    && !event.move.isConfirmedBy(latest, signal.cause().time())) {
                events.remove(signal.instrument(), event);
                shown.remove(event);
                publish();
            }
        });
    }

    private void publish() {
        List<Row> next = shown.stream().map(Event::row).toList();
        version += next.equals(rows) ? 0 : 1;
        rows = next;
    }

    private void admit(long nowMillis) {
        Comparator<Event> byScore = Comparator.comparingDouble(event -> event.score);
        Set<String> told = new HashSet<>();
        shown.removeIf(event -> event.isToldBefore(told));
        List<Event> candidates = new ArrayList<>(events.values());
        candidates.removeAll(shown);
        candidates.sort(byScore.reversed());
        candidates.removeIf(event -> event.isToldBefore(told));
        int replaced = 0;
        for (Event candidate : candidates) {
            if (shown.size() == ROWS) {
                Optional<Event> weakest = shown.stream()
                        .filter(event -> nowMillis - event.shownSince >= READING_MILLIS)
                        .min(byScore)
                        .filter(event -> candidate.score > LEAD * event.score);
                if (weakest.isEmpty() || replaced++ == MAX_REPLACED) {
                    return;
                }
                shown.remove(weakest.get());
            }
            candidate.shownSince = nowMillis;
            shown.add(candidate);
        }
    }
}
