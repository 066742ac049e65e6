package dev.bourse.admin.console.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.latency.Distribution;
import dev.bourse.platform.latency.FlowHop;
import dev.bourse.platform.survey.LatencyReport;
import dev.bourse.platform.survey.MeterValue;
import dev.bourse.platform.survey.SurveyQuery;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SystemLatencyTest {
    @Test
    void quantilesAreThoseOfAllMessagesAndNotOfTheProcesses() {
        SystemLatency latency = SystemLatency.of(
                0, 10, List.of(report(Map.of(100L, 900L, 200L, 90L), 0), report(Map.of(200L, 5L, 9_000L, 5L), 5)));

        assertThat(latency.hops())
                .containsExactly(new SystemLatency.HopRow(
                        "data-state",
                        "tick",
                        "transit",
                        FlowHop.TO_STATE.meaning(),
                        1_000,
                        new SystemLatency.Nanos(100, 200, 9_000, 1_000),
                        5,
                        2));
    }

    @Test
    void aBurstIsTheSumOfAllProcessesInTheSameWindow() {
        List<SurveyQuery.Bursts.Answer> answers = Stream.of(List.of(5, 4, 0), List.<Integer>of(), List.of(0, 4, 6))
                .map(SurveyQuery.Bursts.Answer::new)
                .toList();

        assertThat(HopBursts.of(new SurveyQuery.Bursts("state", 2, 3), answers))
                .isEqualTo(new HopBursts("state", 10_000, 5_000, 8, List.of(5, 8, 6)));
    }

    private static LatencyReport report(Map<Long, Long> buckets, long late) {
        return new LatencyReport(
                List.of(new LatencyReport.HopLatency(
                        "data-state", new Distribution(new TreeMap<>(buckets)), 1_000, late)),
                List.of(new MeterValue("batches.lost", List.of("ticks"), "", 1)));
    }
}
