package dev.bourse.marketdata.candle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CandleRingTest {
    private static final TradingCalendar UTC = TradingCalendar.of(TradingCalendar.CONTINUOUS);

    private static long micros(String instant) {
        return Instant.parse(instant).toEpochMilli() * 1_000;
    }

    @Test
    @DisplayName("weeks start on Monday and months on their first day, in UTC")
    void calendar() {
        long time = micros("2024-02-29T13:47:59.999Z");
        assertThat(Period.SECOND.startOf(UTC, time)).isEqualTo(micros("2024-02-29T13:47:59Z"));
        assertThat(Period.MINUTE.startOf(UTC, time)).isEqualTo(micros("2024-02-29T13:47:00Z"));
        assertThat(Period.FIVE_MINUTES.startOf(UTC, time)).isEqualTo(micros("2024-02-29T13:45:00Z"));
        assertThat(Period.HOUR.startOf(UTC, time)).isEqualTo(micros("2024-02-29T13:00:00Z"));
        assertThat(Period.DAY.startOf(UTC, time)).isEqualTo(micros("2024-02-29T00:00:00Z"));
        assertThat(Period.WEEK.startOf(UTC, time)).isEqualTo(micros("2024-02-26T00:00:00Z"));
        assertThat(Period.MONTH.startOf(UTC, time)).isEqualTo(micros("2024-02-01T00:00:00Z"));
        assertThat(Period.MONTH.endOf(UTC, micros("2024-02-01T00:00:00Z"))).isEqualTo(micros("2024-03-01T00:00:00Z"));
    }

    @Test
    @DisplayName("daily candles follow the trading calendar")
    void tradingDay() {
        TradingCalendar newYork = TradingCalendar.of(TradingCalendar.US_EQUITIES);
        assertThat(Period.DAY.startOf(newYork, micros("2026-12-19T02:00:00Z")))
                .isEqualTo(micros("2026-12-18T05:00:00Z"));
    }

    @Property
    @Label("Each time belongs to exactly one candle, and the next candle starts at its end")
    void division(@ForAll @LongRange(min = 0, max = 4_000_000_000_000_000L) long time) {
        for (Period period : Period.values()) {
            long start = period.startOf(UTC, time);
            long end = period.endOf(UTC, start);
            assertThat(start).isLessThanOrEqualTo(time);
            assertThat(end).isGreaterThan(time);
            assertThat(period.startOf(UTC, end)).isEqualTo(end);
            assertThat(period.startOf(UTC, end - 1)).isEqualTo(start);
        }
    }

    @Test
    @DisplayName("A ring holds its newest candles and reports that older ones were overwritten")
    void ring() {
        CandleRing ring = new CandleRing(Period.SECOND, 3, UTC);
        for (int second = 0; second < 5; second++) {
            ring.add(second * 1_000_000L, 100 + second, 1);
        }
        assertThat(ring.between(0, Long.MAX_VALUE))
                .extracting(candle -> candle.prices().open())
                .containsExactly(102L, 103L, 104L);
        assertThat(ring.hasOverwritten()).isTrue();
        assertThat(ring.between(3_000_000, 4_000_000))
                .extracting(candle -> candle.prices().open())
                .containsExactly(103L);
    }
}
