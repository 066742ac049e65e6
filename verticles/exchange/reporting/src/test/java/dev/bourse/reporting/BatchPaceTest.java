package dev.bourse.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BatchPaceTest {
    private static final long MILLI = 1_000_000;

    private final BatchPace pace = new BatchPace(0);

    @ParameterizedTest
    @CsvSource({"0, 50", "1, 100", "4, 400", "20, 2000", "40, 2000"})
    void theMoreRowsArriveTheLongerABatchCollects(int rowsInAMilli, int expectedMillis) {
        int millis = 1;
        while (!pace.isDue(rowsInAMilli * millis, millis, millis * MILLI)) {
            millis++;
        }

        assertThat(millis).isEqualTo(expectedMillis);
    }

    @Test
    void aBurstIsWrittenSoonAfterItsEnd() {
        assertThat(pace.isDue(30_000, 60_000, 100 * MILLI)).isFalse();
        assertThat(pace.isDue(30_000, 60_000, 149 * MILLI)).isFalse();
        assertThat(pace.isDue(30_000, 60_000, 150 * MILLI)).isTrue();
    }

    @Test
    void twoBatchesOfAQuietMarketAre50MillisecondsApart() {
        pace.begin(100 * MILLI);

        assertThat(pace.isDue(1, 1, 101 * MILLI)).isFalse();
        assertThat(pace.isDue(1, 2, 150 * MILLI)).isTrue();
    }
}
