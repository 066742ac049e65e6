package dev.bourse.web.chart;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.web.market.MarketView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The charts that clients display. Each chart is requested at most once in {@code refreshMillis}, and only after its
 * instrument changed. Most requests are for the newest few bars. All bars are requested at first, after a gap or a
 * correction, and regularly, because late ticks may have corrected older bars. Used by one thread.
 */
public final class Charts {
    /** Bars of a normal request. */
    static final int RECENT_BARS = 10;

    /** Number of answers after which all bars are requested again. */
    static final int COMPLETE_EVERY = 30;

    static final long HISTORY_RETRY_MILLIS = 10_000;

    private final MarketView market;
    private final long refreshMillis;

    private final Map<Key, Chart> charts = new HashMap<>();

    /** @param refreshMillis shortest time between two requests for one chart */
    public Charts(MarketView market, long refreshMillis) {
        this.market = market;
        this.refreshMillis = refreshMillis;
    }

    /** A request to the owner of the instrument's state. */
    public record BarRequest(Chart chart, int limit) {}

    /** Whether this chart is in use already. */
    public boolean has(Instrument instrument, BarSize period, List<Indicator> indicators) {
        return charts.containsKey(new Key(instrument.id(), period, indicators));
    }

    /** The chart, with one more user. Return it with {@link #release}. */
    public Chart acquire(Instrument instrument, BarSize period, List<Indicator> indicators) {
        Chart chart = charts.computeIfAbsent(
                new Key(instrument.id(), period, indicators), key -> new Chart(instrument, period, indicators));
        chart.users++;
        return chart;
    }

    /** Removes one user. A chart without users is removed, and the result is true then. */
    public boolean release(Chart chart) {
        return --chart.users == 0
                && charts.remove(new Key(chart.instrument().id(), chart.period(), chart.indicators()), chart);
    }

    /** The requests that are due. Report the result of each by {@link #answered} or {@link #failed}. */
    public List<BarRequest> due(long nowMillis) {
        List<BarRequest> due = new ArrayList<>();
        for (Chart chart : charts.values()) {
            int slot = market.instruments().slot(chart.instrument().id());
            long row = slot < 0 ? -1 : market.version(slot);
            boolean moved = row != chart.seenRow || chart.version() < 0;
            boolean intervalPassed = Math.abs(nowMillis - chart.requestedAtMillis) >= refreshMillis;
            if (slot >= 0 && moved && !chart.requestPending && intervalPassed) {
                chart.requestPending = true;
                chart.requestedAtMillis = nowMillis;
                chart.seenRow = row;
                Optional.ofNullable(market.state(slot))
                        .ifPresent(state -> chart.follow(state, market.barMinutes(slot) > 0));
                due.add(new BarRequest(chart, chart.isComplete ? RECENT_BARS : Chart.BARS));
            }
        }
        return due;
    }

    /**
     * Handles the answer to a request.
     *
     * @param bars consecutive bars, oldest first
     * @param history bars for the warm-up of indicators. Only those before {@code bars} are used
     */
    public void answered(BarRequest request, List<Bar> bars, List<Bar> history) {
        Chart chart = request.chart();
        chart.requestPending = false;
        boolean all = request.limit() == Chart.BARS || bars.size() < request.limit();
        if (!chart.isContinuedBy(bars)) {
            if (!all) {
                chart.isComplete = false;
                chart.seenRow = -1;
                return;
            }
            chart.restart(history.stream()
                    .filter(bar -> bar.start() < bars.getFirst().start())
                    .toList());
        }
        chart.merge(bars);
        chart.answersSinceComplete = all ? 0 : chart.answersSinceComplete + 1;
        chart.isComplete = chart.answersSinceComplete < COMPLETE_EVERY;
    }

    /** Notes whether the history was missing from the bars that start a chart's indicators. */
    public void warmedUp(Chart chart, boolean isPartial) {
        chart.lacksHistory = isPartial;
    }

    /** The charts that should try the history again, while their bars keep updating. See {@link #historyChecked}. */
    public List<Chart> awaitingHistory(long nowMillis) {
        List<Chart> due = charts.values().stream()
                .filter(chart ->
                        chart.lacksHistory && nowMillis - chart.historyRequestedAtMillis >= HISTORY_RETRY_MILLIS)
                .toList();
        due.forEach(chart -> chart.historyRequestedAtMillis = nowMillis);
        return due;
    }

    /** Restarts a chart once the history responds. */
    public void historyChecked(Chart chart, boolean isPartial) {
        if (!isPartial && chart.lacksHistory) {
            chart.isCorrected = true;
            chart.isComplete = false;
            chart.seenRow = -1;
        }
    }

    /** Handles a request for a period that the owner does not compute. */
    public void rejected(BarRequest request, String reason) {
        request.chart().requestPending = false;
        request.chart().reject(reason);
    }

    /** Handles a failed request. It is repeated after the usual time. */
    public void failed(BarRequest request) {
        request.chart().requestPending = false;
        request.chart().seenRow = -1;
    }

    /** The number of charts in use. */
    public int size() {
        return charts.size();
    }

    private record Key(int instrument, BarSize period, List<Indicator> indicators) {}
}
