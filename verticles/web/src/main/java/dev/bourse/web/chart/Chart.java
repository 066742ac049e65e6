package dev.bourse.web.chart;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.indicator.IndicatorCalculator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.web.market.NewestState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The newest bars of one instrument and period, with indicators. Each change gets the next <em>version</em> of the
 * chart. A client that remembers the version of its last frame gets only the bars that changed since then.
 */
public final class Chart {
    /** Maximum number of bars. */
    public static final int BARS = 300;

    private final Instrument instrument;
    private final BarSize period;
    private final List<Indicator> indicators;
    private final List<Entry> entries = new ArrayList<>();
    /** The state of the indicators after the bars before the oldest entry. */
    private IndicatorCalculator earlier;

    private Optional<String> rejection = Optional.empty();
    private long version = -1;
    private long restartVersion;
    int users;
    boolean requestPending;
    boolean isComplete;
    int answersSinceComplete;
    long requestedAtMillis = Long.MIN_VALUE / 2;
    long seenRow = -1;
    private long seenState;
    private long seenTime = Long.MIN_VALUE;
    boolean isCorrected;
    /** Whether the indicators have started without the history. */
    boolean lacksHistory;

    long historyRequestedAtMillis = Long.MIN_VALUE / 2;

    private record Entry(Bar bar, long version) {}

    Chart(Instrument instrument, BarSize period, List<Indicator> indicators) {
        this.instrument = instrument;
        this.period = period;
        this.indicators = indicators;
        this.earlier = new IndicatorCalculator(indicators);
    }

    public Instrument instrument() {
        return instrument;
    }

    public BarSize period() {
        return period;
    }

    /** The version of the newest change, -1 before the first answer. */
    public long version() {
        return version;
    }

    public List<Indicator> indicators() {
        return indicators;
    }

    /** The reason why the owner has no bars of this period. */
    public Optional<String> rejection() {
        return rejection;
    }

    /** The bars that changed after a version, oldest first. */
    public List<Bar> changedAfter(long seen) {
        return entries.stream()
                .filter(entry -> entry.version > seen)
                .map(Entry::bar)
                .toList();
    }

    /** Whether the chart has restarted since a client's version, so that the client's bars are no longer valid. */
    public boolean restartedAfter(long seen) {
        return seen >= 0 && seen < restartVersion;
    }

    /** Whether the indicators start again with these bars, and so need earlier ones. */
    public boolean needsWarmUp(List<Bar> newest) {
        return !indicators.isEmpty() && !isContinuedBy(newest);
    }

    /** Notes the state before a request. A new state without a later time may have changed any earlier bar. */
    void follow(NewestState state, boolean isBarFeed) {
        long time = state.record()[StateField.TIME.ordinal()];
        boolean isRestated = state.version() != seenState && time <= seenTime;
        // The next bar can hide a correction, so bar feeds compare all bars. Ticks are often late, so they never
        // restart.
        isComplete &= !isRestated && !isBarFeed;
        isCorrected |= isRestated && isBarFeed;
        seenState = state.version();
        seenTime = time;
    }

    void reject(String reason) {
        if (rejection.isEmpty()) {
            rejection = Optional.of(reason);
            version++;
        }
    }

    /** Whether bars overlap the known ones. If an open has changed, there was a split or the decimals have grown. */
    boolean isContinuedBy(List<Bar> newest) {
        if (newest.isEmpty() || entries.isEmpty()) {
            return newest.isEmpty();
        }
        Map<Long, Optional<BigDecimal>> opens = new HashMap<>();
        newest.forEach(bar -> opens.put(bar.start(), bar.prices().map(Bar.Prices::open)));
        // A bar disappears if its only trade is cancelled. Clients cannot remove a single bar, so the chart restarts.
        return !isCorrected
                && opens.containsKey(entries.getLast().bar.start())
                && entries.stream()
                        .map(Entry::bar)
                        .filter(bar -> bar.start() >= newest.getFirst().start()
                                && bar.prices().isPresent())
                        .allMatch(bar -> bar.prices().map(Bar.Prices::open).equals(opens.get(bar.start())));
    }

    /** Forgets all bars. The indicators start again with these earlier ones. */
    void restart(List<Bar> warmUp) {
        restartVersion = version + 1;
        isCorrected = false;
        entries.clear();
        earlier = new IndicatorCalculator(indicators);
        warmUp.forEach(earlier::add);
    }

    /** Merges new bars, replacing the known bars that start at or after the first new one. */
    void merge(List<Bar> newest) {
        int at = entries.size();
        while (at > 0
                && !newest.isEmpty()
                && entries.get(at - 1).bar.start() >= newest.getFirst().start()) {
            at--;
        }
        IndicatorCalculator calculator = earlier.copy();
        entries.subList(0, at).forEach(entry -> calculator.add(entry.bar));
        List<Entry> tail = entries.subList(at, entries.size());
        List<Entry> replaced = List.copyOf(tail);
        tail.clear();
        for (int i = 0; i < newest.size(); i++) {
            Bar bar = calculator.annotate(newest.get(i));
            boolean same = i < replaced.size() && replaced.get(i).bar.equals(bar);
            tail.add(same ? replaced.get(i) : new Entry(bar, version + 1));
        }
        if (version < 0 || rejection.isPresent() || !tail.equals(replaced)) {
            version++;
        }
        rejection = Optional.empty();
        while (entries.size() > BARS) {
            earlier.add(entries.removeFirst().bar);
        }
    }
}
