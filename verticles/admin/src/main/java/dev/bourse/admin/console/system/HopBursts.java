package dev.bourse.admin.console.system;

import dev.bourse.platform.latency.BurstWindows;
import dev.bourse.platform.latency.FlowHop;
import dev.bourse.platform.survey.SurveyQuery;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The items that have passed a hop in consecutive windows, in all processes together.
 *
 * @param start the beginning of the first window, in microseconds since 1970
 * @param peak the highest count
 */
public record HopBursts(String hop, long start, long windowMicros, int peak, List<Integer> counts) {
    private static final long WINDOW_MICROS = BurstWindows.WINDOW_NANOS / 1_000;

    /** Asks for the complete windows of the last seconds. */
    public static SurveyQuery.Bursts query(FlowHop hop, long nowMicros, int seconds) {
        int windows = (int) (TimeUnit.SECONDS.toMicros(seconds) / WINDOW_MICROS);
        return new SurveyQuery.Bursts(hop.wireName(), nowMicros / WINDOW_MICROS - windows, windows);
    }

    /** Adds up the answers. */
    public static HopBursts of(SurveyQuery.Bursts query, List<SurveyQuery.Bursts.Answer> answers) {
        int[] sums = new int[query.windows()];
        for (SurveyQuery.Bursts.Answer answer : answers) {
            for (int window = 0; window < answer.counts().size(); window++) {
                sums[window] += answer.counts().get(window);
            }
        }
        List<Integer> counts = Arrays.stream(sums).boxed().toList();
        return new HopBursts(
                query.hop(), query.firstWindow() * WINDOW_MICROS, WINDOW_MICROS, Collections.max(counts), counts);
    }
}
