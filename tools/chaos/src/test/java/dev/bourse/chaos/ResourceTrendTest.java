package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** The report of a long run shows whether memory grows. */
class ResourceTrendTest {
    private final ResourceTrend trend = new ResourceTrend();

    @Test
    void growthIsSeenBetweenTheFirstAndTheLastThird() {
        for (int minute = 0; minute < 9; minute++) {
            trend.add(new ResourceTrend.Sample(Map.of("state-1", 200L + minute * 10L), minute == 4 ? 70 : 0, 3));
        }
        assertThat(trend.report())
                .containsExactly(
                        "lag, batches                       first third      0, last third      0, max     70, of 9"
                                + " samples",
                        "logs of ticks, MB                  first third      3, last third      3, max      3, of 9"
                                + " samples",
                        "state-1, MB resident               first third    210, last third    270, max    280, of 9"
                                + " samples");
    }

    @Test
    void aShortRunShowsNothing() {
        assertThat(trend.report()).containsExactly("the run was too short to show growing memory: 0 samples");
    }
}
