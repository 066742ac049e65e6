package dev.bourse.state.bar;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.indicator.IndicatorCalculator;
import dev.bourse.market.instrument.Scale;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One input of one instrument, computed from history and {@link BarSnapshot}s instead of ticks. It cannot slow down or
 * change the states. Scans read its values, and a new engine input starts from it. Used by one thread at a time.
 */
public final class DetachedSeries {

    private final BarInput input;
    private final IndicatorCalculator empty;
    private final int retainedBars;

    /** Has seen the closed bars before the retained ones. */
    private IndicatorCalculator calculator;

    private ClosedBars retained = new ClosedBars();
    private long retainedFrom = Long.MIN_VALUE;

    /** The microsecond from which bars have not been added yet. */
    private long until;

    private BarSnapshot.@Nullable Revision revision;
    private long nextClose;
    private double[] values = {};
    private boolean lacksHistory;

    /** A history query for up to {@code count} bars that start before a millisecond. */
    public record OlderBars(long before, int count) {}

    private DetachedSeries(BarInput input, IndicatorCalculator empty, int retainedBars) {
        this.input = input;
        this.empty = empty;
        this.calculator = empty;
        this.retainedBars = retainedBars;
    }

    /** Creates series that have {@link #values}, and keep no bars. */
    public static Supplier<DetachedSeries> forScans(BarIndicator input) {
        IndicatorCalculator empty = new IndicatorCalculator(List.of(input.indicator()));
        return () -> new DetachedSeries(input, empty, 0);
    }

    /** Creates series for {@link InstrumentBars#request}. */
    public static Supplier<DetachedSeries> forEngines(BarInput input) {
        BarRules rules = RequestedSeries.rules(input);
        IndicatorCalculator empty = rules.calculator(input.size()).orElseGet(() -> new IndicatorCalculator(List.of()));
        return () -> new DetachedSeries(
                input, empty, Objects.requireNonNull(rules.kept().get(input.size())));
    }

    /** The value of each line at the latest completed bar, NaN if there are too few bars. Empty before the warm-up. */
    public double[] values() {
        return values;
    }

    /** Whether the last warm-up needed history, but got none that connects to the kept bars. */
    public boolean lacksHistory() {
        return lacksHistory;
    }

    /** Whether the series has not been warmed up since the closed bars last changed. */
    public boolean isCold(InstrumentBars bars) {
        return revision == null
                || revision.rewrites() != bars.revision(input.size()).rewrites();
    }

    /**
     * Whether {@link #advance} may change the values.
     *
     * @param ticked whether the instrument had a tick since the last snapshot, which may belong to a completed bar
     */
    public boolean isBehind(InstrumentBars bars, long now, boolean ticked) {
        return bars.completeUntil(now) >= nextClose
                || (ticked && nextClose == Long.MAX_VALUE)
                || !bars.revision(input.size()).equals(revision);
    }

    /** The rest of the lookback. It includes the oldest kept bar, to prove that the history has no gap before it. */
    public Optional<OlderBars> olderBars(BarSnapshot snapshot) {
        List<Bar> kept = snapshot.since(Long.MIN_VALUE).bars();
        int missing = input.lookback()
                + 1
                - (int) kept.stream().filter(bar -> bar.prices().isPresent()).count();

        return kept.stream()
                .findFirst()
                .filter(first -> missing > 0)
                .map(first -> new OlderBars(first.end() / 1_000, missing + 1));
    }

    /** Starts again from the kept bars, preceded by the response to {@link #olderBars} if that was queried. */
    public void warmUp(BarSnapshot snapshot, Optional<List<BarRecord>> history) {
        BarSnapshot.Tail kept = snapshot.since(Long.MIN_VALUE);
        calculator = empty.copy();
        retained = new ClosedBars();
        retainedFrom = Long.MIN_VALUE;
        until = kept.keptFrom();
        Optional<List<BarRecord>> connected = history.filter(older -> !older.isEmpty()
                && isSameBar(older.getLast().toBar(), kept.bars().getFirst()));
        connected.ifPresent(older -> older.subList(0, older.size() - 1).forEach(bar -> add(bar, snapshot.scale())));
        lacksHistory = history.isPresent() && connected.isEmpty();
        follow(snapshot, kept);
    }

    /** The prices differ by more than rounding if the history has not recorded the latest split yet. */
    private static boolean isSameBar(Bar stored, Bar kept) {
        return stored.start() == kept.start() && Math.abs(open(stored) - open(kept)) <= 0.01 * Math.abs(open(kept));
    }

    private static double open(Bar bar) {
        return bar.prices().map(prices -> prices.open().doubleValue()).orElse(0.0);
    }

    /** Adds the new bars. If some were rewritten or already evicted, the series becomes cold instead. */
    public void advance(BarSnapshot snapshot) {
        BarSnapshot.Tail tail = snapshot.since(until);
        if (revision == null || revision.rewrites() != snapshot.revision().rewrites() || tail.keptFrom() > until) {
            revision = null;
        } else {
            follow(snapshot, tail);
        }
    }

    private void follow(BarSnapshot snapshot, BarSnapshot.Tail tail) {
        tail.bars().stream().filter(bar -> bar.end() <= tail.closedUntil()).forEach(bar -> add(bar, snapshot.scale()));
        IndicatorCalculator latest = calculator.copy();
        nextClose = Long.MAX_VALUE;
        for (Bar bar : tail.bars()) {
            if (bar.end() / 1_000 > snapshot.now()) {
                nextClose = Math.min(nextClose, bar.end() / 1_000);
            } else if (bar.end() > tail.closedUntil()) {
                latest.add(bar);
            }
        }
        Scale scale = snapshot.scale();
        values = IntStream.range(0, latest.lines())
                .mapToDouble(line -> latest.value(line, scale.fine(), scale.size())
                        .map(BigDecimal::doubleValue)
                        .orElse(Double.NaN))
                .toArray();
        revision = snapshot.revision();
    }

    /** Most of a lookback is read only by the indicator, which needs no {@link Bar}. */
    private void add(BarRecord bar, Scale scale) {
        if (retainedBars == 0 && bar.hasPrices()) {
            until = Math.max(until, bar.end() * 1_000);
            calculator.add(bar.prices(), BigDecimal.valueOf(bar.volume(), bar.sizeDecimals()));
        } else {
            add(bar.toBar(), scale);
        }
    }

    private void add(Bar bar, Scale scale) {
        until = Math.max(until, bar.end());
        if (retainedBars == 0) {
            calculator.add(bar);
            return;
        }
        MutableBar units = MutableBar.of(bar, scale);
        retained.add(units);
        if (retained.size() > retainedBars) {
            retained.removeFirst(units);
            calculator.add(units.toBar(units.start * 1_000, scale));
            retainedFrom = units.end * 1_000;
        }
    }

    /** Whether the instrument's kept bars continue this series without a gap. */
    public boolean connectsTo(InstrumentBars bars) {
        return !isCold(bars) && bars.snapshot(input.size(), 0).since(until).keptFrom() <= until;
    }

    void copyTo(TimeBars series) {
        series.startAfter(calculator.copy(), retainedFrom);
        ClosedBars.Cursor cursor = retained.cursor();
        MutableBar bar = new MutableBar();
        while (cursor.next(bar)) {
            series.append(bar);
        }
    }
}
