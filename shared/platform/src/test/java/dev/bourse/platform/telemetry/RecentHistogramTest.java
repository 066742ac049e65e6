package dev.bourse.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentHistogramTest {
    private final AtomicLong now = new AtomicLong();
    private final RecentHistogram histogram = new RecentHistogram(now::get);

    @ParameterizedTest
    @CsvSource({"1, 1, 100", "10, 10, 95", "60, 60, 70", "300, 60, 70"})
    void aReadingHasTheLatenciesOfTheRequestedSecondsUpToAMinute(int seconds, long count, long median) {
        for (int second = 1; second <= 100; second++) {
            histogram.record(second);
            now.addAndGet(TimeUnit.SECONDS.toNanos(1));
            histogram.slice();
        }

        RecentHistogram.Reading reading = histogram.read(TimeUnit.SECONDS.toNanos(seconds));

        assertThat(List.of(reading.recent().count(), reading.recent().quantile(0.5), reading.count()))
                .containsExactly(count, median, 100L);
    }
}
