package dev.bourse.reporting.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import java.time.LocalDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Trades are settled on the next trading day")
class SettlementDateTest {
    @ParameterizedTest(name = "{0}: {1} is settled on {2}")
    @CsvSource({
        "us-equities, 2026-01-05, 2026-01-06",
        // Over a weekend, and over a weekend with Martin Luther King Jr. Day after it.
        "us-equities, 2026-01-09, 2026-01-12",
        "us-equities, 2026-01-16, 2026-01-20",
        "continuous, 2026-01-09, 2026-01-10",
    })
    void nextTradingDay(String calendar, LocalDate traded, LocalDate settled) {
        assertThat(SettlementDate.of(traded, TradingCalendar.of(calendar))).isEqualTo(settled);
    }
}
