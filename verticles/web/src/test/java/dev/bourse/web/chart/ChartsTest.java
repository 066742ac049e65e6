package dev.bourse.web.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.web.StateBatches;
import dev.bourse.web.chart.Charts.BarRequest;
import dev.bourse.web.market.ConflatingBuffer;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.SignalLog;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChartsTest {
    private final MarketView market = new MarketView();
    private final SignalLog log = new SignalLog();
    private final ConflatingBuffer updates = new ConflatingBuffer();
    private final Charts charts = new Charts(market, 1_000);

    @BeforeEach
    void threeInstruments() {
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(3)), market, log);
    }

    @Test
    void aChartIsRequestedOnceASecondAndOnlyAfterItsInstrumentChanged() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, List.of());
        assertThat(charts.acquire(instrument(1), BarSize.MINUTE, List.of())).isSameAs(chart);
        List<BarRequest> first = charts.due(0);
        assertThat(first).containsExactly(new BarRequest(chart, Chart.BARS));
        charts.answered(first.getFirst(), bars(60, 120), List.of());
        assertThat(charts.due(5_000)).as("the instrument has not changed").isEmpty();
        tick(1, 1);
        assertThat(charts.due(5_000)).containsExactly(new BarRequest(chart, Charts.RECENT_BARS));
        tick(1, 2);
        assertThat(charts.due(9_000)).as("the answer has not arrived yet").isEmpty();
    }

    @Test
    void onlyChangedBarsGetANewVersion() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, List.of());
        charts.answered(charts.due(0).getFirst(), bars(0, 60, 120), List.of());
        List<Bar> newest = new ArrayList<>(bars(60, 120, 180));
        newest.set(1, StateBatches.bar(120, "99.50", 6));
        charts.answered(new BarRequest(chart, Charts.RECENT_BARS), newest, List.of());
        assertThat(chart.changedAfter(0)).isEqualTo(newest.subList(1, 3));
        charts.answered(new BarRequest(chart, Charts.RECENT_BARS), newest, List.of());
        assertThat(chart.version()).as("nothing changed").isEqualTo(1);
    }

    @Test
    void aBarWhoseOnlyTradeWasCancelledRestartsTheChart() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, List.of());
        charts.answered(charts.due(0).getFirst(), bars(0, 1, 2), List.of());

        charts.answered(new BarRequest(chart, Charts.RECENT_BARS), bars(0, 2), List.of());

        assertThat(chart.restartedAfter(0)).isTrue();
        assertThat(chart.changedAfter(0)).isEqualTo(bars(0, 2));
    }

    @Test
    void onlyTheNewestBarsAreKept() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, List.of());
        charts.answered(charts.due(0).getFirst(), bars(LongStream.range(0, 300).toArray()), List.of());
        charts.answered(new BarRequest(chart, Charts.RECENT_BARS), bars(299, 300, 301), List.of());
        assertThat(chart.changedAfter(-1))
                .isEqualTo(bars(LongStream.range(2, 302).toArray()));
    }

    @Test
    void afterAGapAllBarsAreRequested() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, List.of());
        charts.answered(charts.due(0).getFirst(), bars(0, 60), List.of());
        tick(1, 1);
        charts.answered(
                charts.due(2_000).getFirst(), bars(LongStream.range(600, 610).toArray()), List.of());
        assertThat(charts.due(4_000)).containsExactly(new BarRequest(chart, Chart.BARS));
    }

    @Test
    void indicatorsIncludeTheHistoryAndFollowTheNewestBar() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, Indicator.parseAll("sma:4"));
        charts.answered(charts.due(0).getFirst(), bars(2, 3), bars(0, 1, 2, 3));
        charts.answered(
                new BarRequest(chart, Charts.RECENT_BARS), List.of(StateBatches.bar(3, "102.00", 6)), List.of());
        assertThat(chart.changedAfter(-1))
                .map(Bar::indicators)
                .containsExactly(Map.of(), Map.of("sma_4", new BigDecimal("101.250000")));
    }

    @Test
    void indicatorsThatStartedWithoutTheHistoryRestartWhenItReturns() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, Indicator.parseAll("sma:4"));
        charts.warmedUp(chart, true);
        charts.answered(charts.due(0).getFirst(), bars(3, 4), List.of());
        assertThat(charts.awaitingHistory(0)).containsExactly(chart);
        charts.historyChecked(chart, true);
        assertThat(charts.due(9_000)).isEmpty();
        assertThat(charts.awaitingHistory(9_000)).isEmpty();
        assertThat(charts.awaitingHistory(10_000)).containsExactly(chart);

        charts.historyChecked(chart, false);
        assertThat(chart.needsWarmUp(bars(3, 4))).isTrue();
        charts.warmedUp(chart, false);
        charts.answered(charts.due(10_000).getFirst(), bars(3, 4), bars(0, 1, 2));

        assertThat(chart.restartedAfter(0)).isTrue();
        assertThat(chart.changedAfter(0))
                .hasSize(2)
                .allMatch(bar -> bar.indicators().containsKey("sma_4"));
        assertThat(charts.awaitingHistory(60_000)).isEmpty();
    }

    @Test
    void aFailedRequestIsRepeated() {
        charts.acquire(instrument(1), BarSize.MINUTE, List.of());
        charts.failed(charts.due(0).getFirst());
        assertThat(charts.due(999)).isEmpty();
        assertThat(charts.due(1_000)).hasSize(1);
    }

    @Test
    void aChartWithoutUsersIsRemoved() {
        charts.release(charts.acquire(instrument(1), BarSize.DAY, List.of()));
        assertThat(charts.size()).isZero();
        assertThat(charts.due(5_000)).isEmpty();
    }

    @Test
    void aCorrectionRestartsTheChartOfABarFeedButANewBarDoesNot() {
        Chart chart = charts.acquire(instrument(1), BarSize.MINUTE, List.of());
        List<Boolean> restarts = new ArrayList<>();
        for (long time : new long[] {59_999, 119_999, 119_999, 59_999, 179_999}) {
            long seen = chart.version();
            updates.live(
                    new StateBatches()
                            .state(1, 0, time, 100)
                            .session(60_000, 86_400_000)
                            .numbered(restarts.size()),
                    0);
            updates.drainTo(market, log);
            BarRequest request = charts.due(1_000L * restarts.size()).getFirst();
            assertThat(request.limit()).isEqualTo(Chart.BARS);
            charts.answered(request, bars(0, 1), List.of());
            restarts.add(chart.restartedAfter(seen));
        }
        assertThat(restarts).containsExactly(false, false, true, true, false);
    }

    private Instrument instrument(int slot) {
        return market.instruments().instrument(slot);
    }

    private void tick(int instrument, long sequence) {
        updates.live(
                new StateBatches().state(instrument, sequence, sequence, 100).batch(), 0);
        updates.drainTo(market, log);
    }

    private static List<Bar> bars(long... starts) {
        return LongStream.of(starts)
                .mapToObj(start -> StateBatches.bar(start, "101.00", 5))
                .toList();
    }
}
