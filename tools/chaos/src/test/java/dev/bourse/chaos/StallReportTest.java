package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StallReportTest {
    @Test
    void fewValuesAreListedAndManyAreSummarised() {
        assertThat(StallReport.text(List.of(900L, 1_200L))).isEqualTo("900 1200 ms");
        assertThat(StallReport.text(LongStream.rangeClosed(1, 100).boxed().toList()))
                .isEqualTo("100 times, p50 50, p99 99, max 100 ms");
    }
}
