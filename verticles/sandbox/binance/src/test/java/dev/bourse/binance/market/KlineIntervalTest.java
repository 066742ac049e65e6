package dev.bourse.binance.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Period;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KlineIntervalTest {
    @ParameterizedTest
    @CsvSource({
        "1s, 0, 2024-02-29T23:10:07Z, 2024-02-29T23:10:08Z, SECOND",
        "3m, 0, 2024-02-29T23:09:00Z, 2024-02-29T23:12:00Z, MINUTE",
        "4h, -1:00, 2024-02-29T21:00:00Z, 2024-03-01T01:00:00Z, HOUR",
        "1d, 05:45, 2024-02-29T18:15:00Z, 2024-03-01T18:15:00Z, FIVE_MINUTES",
        "1w, 0, 2024-02-26T00:00:00Z, 2024-03-04T00:00:00Z, DAY",
        "1M, 0, 2024-02-01T00:00:00Z, 2024-03-01T00:00:00Z, DAY",
        "1M, 8, 2024-02-29T16:00:00Z, 2024-03-31T16:00:00Z, HOUR"
    })
    void aKlineFollowsTheCalendarOfItsTimeZone(String wireName, String zone, Instant start, Instant end, Period parts) {
        KlineInterval interval = KlineInterval.of(wireName, zone);
        long time = Instant.parse("2024-02-29T23:10:07.5Z").toEpochMilli() * 1_000;

        assertThat(Instant.ofEpochMilli(interval.start(time, 0) / 1_000)).isEqualTo(start);
        assertThat(Instant.ofEpochMilli(interval.start(time, 1) / 1_000)).isEqualTo(end);
        assertThat(interval.parts()).isEqualTo(parts);
    }
}
