package dev.bourse.simulator.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bars of the time before a crowd began. */
class CrowdHistoryTest {
    private static final Instant START = Instant.parse("2026-11-23T14:33:21Z");
    private static final long NOW = Long.MAX_VALUE;

    private final CrowdScenario scenario = CrowdScenario.standard(100);
    private CrowdHistory past = new CrowdHistory(scenario, 1, TradingCalendar.of(TradingCalendar.CONTINUOUS), START);

    @ParameterizedTest
    @ValueSource(strings = {"1s", "1m", "5m", "1h", "1d", "1w", "1mo"})
    void seamlessBarsLeadToTheOpeningPriceWithoutAGap(String period) {
        past = CrowdHistory.seamless(scenario, 1, TradingCalendar.of(TradingCalendar.CONTINUOUS), START);

        List<Bar> bars = bars(period, NOW, 100);

        assertThat(bars).hasSize(100);
        assertThat(bars.getLast().end()).isLessThanOrEqualTo(micros(START));
        assertThat(range(bars.getLast()).close()).isEqualTo("22.32");
        for (int i = 1; i < bars.size(); i++) {
            Bar.Prices range = range(bars.get(i));
            assertThat(bars.get(i).start()).isEqualTo(bars.get(i - 1).end());
            assertThat(range.open()).isEqualTo(range(bars.get(i - 1)).close()).isBetween(range.low(), range.high());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TradingCalendar.CONTINUOUS, TradingCalendar.US_EQUITIES})
    void theLeadAgreesWithTheChartAndEndsAtTheOpeningPrice(String calendar) {
        past = new CrowdHistory(scenario, 1, TradingCalendar.of(calendar), START);
        Bar yesterday = bars("1d", NOW, 1).getLast();

        List<Bar> lead = past.lead("AERO01");

        assertThat(lead)
                .isSortedAccordingTo(Comparator.comparingLong(Bar::start))
                .hasSizeBetween(60, 300);
        assertThat(lead.getLast().end()).isEqualTo(micros(START));
        assertThat(range(lead.getLast()).close()).isEqualTo("22.32");
        assertThat(lead.get(lead.size() - 2)).isEqualTo(bars("1m", NOW, 1).getLast());
        Bar closing = lead.stream()
                .filter(bar -> bar.end() <= yesterday.end())
                .toList()
                .getLast();
        assertThat(range(closing).close()).isEqualTo(range(yesterday).close());
    }

    @Test
    void aDayOpensAndClosesWithItsHours() {
        Bar day = bars("1d", NOW, 3).getFirst();
        List<Bar> hours = bars("1h", day.end(), 24);

        assertThat(range(hours.getFirst()).open()).isEqualTo(range(day).open());
        assertThat(range(hours.getLast()).close()).isEqualTo(range(day).close());
    }

    @Test
    void theLastInventedBarClosesWhereTheFirstRealOneOpens() {
        Bar last = beforeRealSecond(START.plusSeconds(4)).getLast();

        assertThat(last.end()).isEqualTo(micros(START.plusSeconds(4)));
        assertThat(range(last).close()).isEqualTo("22.35");
    }

    @Test
    void nothingIsInventedInPlaceOfRealBarsThatAreNoLongerKept() {
        assertThat(beforeRealSecond(START.plusSeconds(3_600))).isEmpty();
    }

    @Test
    void nothingIsInventedForOtherInstrumentsOrForBarsOfActivity() {
        assertThat(past.bars("REAL", BarSize.MINUTE, Optional.empty(), NOW, 5)).isEmpty();
        assertThat(bars("500t", NOW, 5)).isEmpty();
    }

    @Test
    void aClosedMarketHasNoBars() {
        past = new CrowdHistory(scenario, 1, TradingCalendar.of(TradingCalendar.US_EQUITIES), START);

        List<Bar> minutes = bars("1m", NOW, 4);

        assertThat(minutes.get(0).end()).isLessThanOrEqualTo(micros(Instant.parse("2026-11-20T21:00:00Z")));
        assertThat(minutes.get(1).start()).isEqualTo(micros(Instant.parse("2026-11-23T14:30:00Z")));
    }

    @Test
    void thePastMovesAndTradesAsMuchAsTheCrowd() {
        past = new CrowdHistory(scenario, 1, TradingCalendar.of(TradingCalendar.US_EQUITIES), START);

        List<Bar> halfHours = bars("30m", NOW, 13 * 40);

        double variance = halfHours.stream()
                .map(CrowdHistoryTest::range)
                .mapToDouble(range -> 1e4
                        * Math.log(range.close().doubleValue() / range.open().doubleValue()))
                .map(change -> change * change / 30)
                .average()
                .orElseThrow();
        assertThat(Math.sqrt(variance)).as("basis points in a minute").isBetween(5.0, 10.0);
        assertThat(volume(halfHours, 0) / volume(halfHours, 6)).isBetween(2.0, 5.0);
        assertThat(volume(halfHours, 6) / 40).as("shares in half an hour").isBetween(150_000.0, 400_000.0);
    }

    @Test
    void anotherSeedHasAnotherPast() {
        List<Bar> first = bars("1d", NOW, 5);

        past = new CrowdHistory(scenario, 2, TradingCalendar.of(TradingCalendar.CONTINUOUS), START);

        assertThat(bars("1d", NOW, 5)).doesNotContainAnyElementsOf(first);
    }

    private static double volume(List<Bar> halfHours, int ofDay) {
        return IntStream.range(0, halfHours.size() / 13)
                .mapToDouble(
                        day -> halfHours.get(13 * day + ofDay).totals().volume().doubleValue())
                .sum();
    }

    private List<Bar> beforeRealSecond(Instant time) {
        BigDecimal price = new BigDecimal("22.35");
        Bar.Totals any = bars("1s", NOW, 1).getFirst().totals();
        Bar real = new Bar(
                micros(time),
                micros(time.plusSeconds(1)),
                Optional.of(new Bar.Prices(price, price, price, price)),
                any);
        return past.bars("AERO01", BarSize.parse("1s"), Optional.of(real), NOW, 5);
    }

    private List<Bar> bars(String period, long before, int limit) {
        return past.bars("AERO01", BarSize.parse(period), Optional.empty(), before, limit);
    }

    private static Bar.Prices range(Bar bar) {
        return bar.prices().orElseThrow();
    }

    private static long micros(Instant time) {
        return time.toEpochMilli() * 1_000;
    }
}
