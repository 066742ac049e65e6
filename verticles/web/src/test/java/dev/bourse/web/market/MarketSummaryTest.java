package dev.bourse.web.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.web.StateBatches;
import org.junit.jupiter.api.Test;

class MarketSummaryTest {
    private static final long DAY = 86_400_000;

    @Test
    void anInstrumentThatHasNotTradedTodayIsNeitherInTheIndexNorTheBest() {
        MarketView market = new MarketView();
        ConflatingBuffer updates = new ConflatingBuffer();
        SignalLog log = new SignalLog();
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(2)), market, log);
        updates.live(
                new StateBatches()
                        .state(0, 1, DAY - 1, 12_000)
                        .state(1, 1, DAY, 10_100)
                        .batch(),
                0);
        updates.drainTo(market, log);
        market.refresh(TradingCalendar.of(TradingCalendar.CONTINUOUS), 0, DAY);

        MarketSummary summary = MarketSummary.of(market);

        assertThat(summary.advancing()).isOne();
        assertThat(summary.index()).contains(new MarketSummary.Index(101_000));
        assertThat(summary.best()).contains(new MarketSummary.Mover("S00001", 100));
    }
}
