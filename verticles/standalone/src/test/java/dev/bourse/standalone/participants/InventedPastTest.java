package dev.bourse.standalone.participants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.web.proxy.Simulation.Company;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The candles and companies that a simulated market invents. */
class InventedPastTest {
    private static final Instant START = Instant.parse("2026-11-23T14:33:21Z");
    private static final long NOW = Long.MAX_VALUE;

    private final List<FairPrice> prices = Stock.listed(1, 100).stream()
            .map(stock -> new FairPrice(stock, 1, START.toEpochMilli()))
            .toList();
    private InventedPast past = new InventedPast(prices, TradingCalendar.of(TradingCalendar.CONTINUOUS), START);

    @ParameterizedTest
    @ValueSource(strings = {"1s", "1m", "5m", "1h", "1d", "1w", "1mo"})
    void candlesLeadToTheOpeningPriceWithoutAGap(String period) {
        List<Bar> bars = candles(period, NOW, 100);

        assertThat(bars).hasSize(100);
        assertThat(bars.getLast().end()).isLessThanOrEqualTo(micros(START));
        assertThat(range(bars.getLast()).close()).isEqualTo("22.32");
        for (int i = 1; i < bars.size(); i++) {
            Bar.Prices range = range(bars.get(i));
            assertThat(bars.get(i).start()).isEqualTo(bars.get(i - 1).end());
            assertThat(range.open()).isEqualTo(range(bars.get(i - 1)).close()).isBetween(range.low(), range.high());
        }
    }

    @Test
    void aDayOpensAndClosesWithItsHours() {
        Bar day = candles("1d", NOW, 3).getFirst();
        List<Bar> hours = candles("1h", day.end(), 24);

        assertThat(range(hours.getFirst()).open()).isEqualTo(range(day).open());
        assertThat(range(hours.getLast()).close()).isEqualTo(range(day).close());
    }

    @Test
    void theLastInventedCandleClosesWhereTheFirstRealOneOpens() {
        Bar last = beforeRealSecond(START.plusSeconds(4)).getLast();

        assertThat(last.end()).isEqualTo(micros(START.plusSeconds(4)));
        assertThat(range(last).close()).isEqualTo("22.35");
    }

    @Test
    void nothingIsInventedInPlaceOfRealCandlesThatAreNoLongerKept() {
        assertThat(beforeRealSecond(START.plusSeconds(3_600))).isEmpty();
    }

    @Test
    void nothingIsInventedForOtherInstrumentsOrForBarsOfActivity() {
        assertThat(past.past("REAL", BarSize.MINUTE, Optional.empty(), NOW, 5)).isEmpty();
        assertThat(candles("500t", NOW, 5)).isEmpty();
    }

    @Test
    void aClosedMarketHasNoCandles() {
        past = new InventedPast(prices, TradingCalendar.of(TradingCalendar.US_EQUITIES), START);

        List<Bar> minutes = candles("1m", NOW, 4);

        assertThat(minutes.get(0).end()).isLessThanOrEqualTo(micros(Instant.parse("2026-11-20T21:00:00Z")));
        assertThat(minutes.get(1).start()).isEqualTo(micros(Instant.parse("2026-11-23T14:30:00Z")));
    }

    @Test
    void livePricesOfAYearStayWithinThePriceCollar() {
        for (FairPrice price : prices) {
            LongSummaryStatistics ticks = LongStream.range(0, 365)
                    .map(day -> price.live(START.toEpochMilli() + day * 86_400_000))
                    .summaryStatistics();

            assertThat(ticks.getMax()).isLessThan(ticks.getMin() * 108 / 100);
        }
    }

    @Test
    void eachCompanyHasItsOwnName() {
        assertThat(past.companies())
                .startsWith(new Company("AERO01", "Aldervane Aerospace", "Aerospace"))
                .map(Company::name)
                .doesNotHaveDuplicates();
    }

    private List<Bar> beforeRealSecond(Instant time) {
        BigDecimal price = new BigDecimal("22.35");
        Bar.Totals any = candles("1s", NOW, 1).getFirst().totals();
        Bar real = new Bar(
                micros(time),
                micros(time.plusSeconds(1)),
                Optional.of(new Bar.Prices(price, price, price, price)),
                any);
        return past.past("AERO01", BarSize.parse("1s"), Optional.of(real), NOW, 5);
    }

    private List<Bar> candles(String period, long before, int limit) {
        return past.past("AERO01", BarSize.parse(period), Optional.empty(), before, limit);
    }

    private static Bar.Prices range(Bar bar) {
        return bar.prices().orElseThrow();
    }

    private static long micros(Instant time) {
        return time.toEpochMilli() * 1_000;
    }
}
