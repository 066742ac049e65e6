package dev.bourse.state.bar;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.message.TickFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes a cancelled trade out of the bars of one instrument. If the trade has set a price of a bar, the prices are
 * computed again from the kept trades, or else from shorter bars. Bars of activity keep their bounds.
 */
public final class BarCorrection implements KnownPrices {
    private final InstrumentBars owner;
    private final List<BarSeries> all;
    private final List<BarSeries> requested;
    private final KnownPrices keptTrades;
    private final ScaledTrade trade;
    /** The series of time bars from which the trade was removed with an exact result. */
    private final List<BarSeries> corrected = new ArrayList<>();
    /** The series of time bars whose prices are only an estimate after the removal. */
    private final List<BarSeries> estimated = new ArrayList<>();

    /**
     * @param all in the order of their sizes
     * @param requested series that are corrected afterwards, and have no effect on the results
     */
    BarCorrection(
            InstrumentBars owner,
            List<BarSeries> all,
            List<BarSeries> requested,
            ScaledTrade trade,
            KnownPrices keptTrades) {
        this.owner = owner;
        this.all = all;
        this.requested = requested;
        this.trade = trade;
        this.keptTrades = keptTrades;
    }

    /** Whether each series that reaches back to the trade has a bar that can contain it. */
    public boolean isPossible() {
        return all.stream()
                .filter(series -> isGapless(series)
                        && series.keptFrom() <= (trade.time() - series.size().nominalMillis()) * 1_000)
                .allMatch(series -> find(series, series.unpack()).isPresent());
    }

    /** Corrects all series. The trade must have left the kept trades. Returns false if some prices are an estimate. */
    public boolean apply() {
        boolean allExact = true;
        for (BarSeries series : all) {
            List<MutableBar> bars = series.unpack();
            boolean exact = find(series, bars).map(bar -> correct(series, bar)).orElse(true);
            bars.removeIf(MutableBar::isEmpty);
            series.replace(bars, series.scale());
            if (isGapless(series)) {
                (exact ? corrected : estimated).add(series);
            }
            allExact &= exact;
        }
        requested.forEach(series -> new BarCorrection(owner, List.of(series), List.of(), trade, this).apply());
        return allExact;
    }

    private static boolean isGapless(BarSeries series) {
        return series.size().isTime() && series.size().unit() != BarSize.Unit.SESSION;
    }

    private Optional<MutableBar> find(BarSeries series, List<MutableBar> bars) {
        return bars.stream()
                .filter(bar -> bar.start <= trade.time() && trade.time() < until(series, bar) && bar.mayContain(trade))
                .findFirst();
    }

    private static long until(BarSeries series, MutableBar bar) {
        return series.size().isTime() ? bar.end : bar.end + 1;
    }

    private boolean correct(BarSeries series, MutableBar bar) {
        bar.subtract(trade);
        if (TickFlags.countsAsTrade(trade.flags()) && bar.trades == 0) {
            bar.clear();
            return true;
        }
        return bar.cancel(trade, series.size().isOfDates() ? this::addRegularTo : this, bar.start, until(series, bar));
    }

    @Override
    public boolean addTo(Ohlc range, long from, long until) {
        if (!keptTrades.addTo(new Ohlc(), from, until)) {
            if (addBars(corrected, range, from, until)) {
                return true;
            }
            if (addBars(estimated, range, from, until)) {
                return false;
            }
        }
        return keptTrades.addTo(range, from, until);
    }

    /** Like {@link #addTo} for whole dates, but without their extended hours. */
    public boolean addRegularTo(Ohlc range, long from, long until) {
        List<BarSeries> ofDates =
                corrected.stream().filter(series -> series.size().isOfDates()).toList();
        return (owner.hasExtendedHoursSince(from) && addBars(ofDates, range, from, until))
                || owner.regular(this).addTo(range, from, until);
    }

    /** Adds the bars of a series that fill the interval exactly. Returns false if there is no such series. */
    private static boolean addBars(List<BarSeries> candidates, Ohlc range, long from, long until) {
        for (BarSeries series : candidates.reversed()) {
            List<MutableBar> parts = series.unpack().stream()
                    .filter(bar -> bar.end > from && bar.start < until)
                    .toList();
            if (series.keptFrom() <= from * 1_000
                    && parts.stream().allMatch(bar -> bar.start >= from && bar.end <= until)) {
                parts.forEach(range::add);
                return true;
            }
        }
        return false;
    }
}
