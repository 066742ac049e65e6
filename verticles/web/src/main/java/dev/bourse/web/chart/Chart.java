package dev.bourse.web.chart;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.indicator.IndicatorCalculator;
import dev.bourse.market.instrument.Instrument;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

    void reject(String reason) {
        if (rejection.isEmpty()) {
            rejection = Optional.of(reason);
            version++;
        }
    }

    /** Whether bars overlap the known ones. If the open has changed, there was a split or the decimals have grown. */
    boolean isContinuedBy(List<Bar> newest) {
        if (newest.isEmpty() || entries.isEmpty()) {
            return newest.isEmpty();
        }
        Bar known = entries.getLast().bar;
        return !lacksKnownBar(newest)
                && newest.stream()
                        .anyMatch(bar -> bar.start() == known.start()
                                && bar.prices()
                                        .map(Bar.Prices::open)
                                        .equals(known.prices().map(Bar.Prices::open)));
    }

    /** A bar disappears if its only trade is cancelled. Clients cannot remove a single bar, so the chart restarts. */
    private boolean lacksKnownBar(List<Bar> newest) {
        Set<Long> starts = newest.stream()
                .filter(bar -> bar.prices().isPresent())
                .map(Bar::start)
                .collect(Collectors.toSet());
        return entries.stream()
                .map(Entry::bar)
                .anyMatch(bar -> bar.start() >= newest.getFirst().start()
                        && bar.prices().isPresent()
                        && !starts.contains(bar.start()));
    }

    /** Forgets all bars. The indicators start again with these earlier ones. */
    void restart(List<Bar> warmUp) {
        restartVersion = version + 1;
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
