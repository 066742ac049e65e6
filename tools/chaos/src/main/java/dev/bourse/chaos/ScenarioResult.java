package dev.bourse.chaos;

import dev.bourse.market.instrument.Instrument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/**
 * The result of a run.
 *
 * @param signals expected signals
 * @param lost signals that did not arrive
 * @param repeated batches of signals that arrived twice
 * @param ticksLost ticks that are missing in the bars
 * @param ticksTwice ticks that are in the bars twice
 * @param stalls longest stall of any partition in milliseconds, for each injected fault
 * @param faults differences from the expected result, one sentence each
 */
record ScenarioResult(
        long signals,
        long lost,
        long repeated,
        long ticksLost,
        long ticksTwice,
        Map<String, List<Long>> stalls,
        List<String> faults) {
    /**
     * For this number of symbols and for derived topics, the bars of all periods are compared. For the others, only
     * those of the longest period.
     */
    private static final int COMPLETE_SYMBOLS = 64;

    private static final int MAX_FAULTS = 20;

    /**
     * Metrics that must be 0 in all processes. Signals that a disconnected web process missed are reported, but they
     * are no fault, because the system does not wait for observers.
     */
    private static final List<String> ZERO_METRICS = List.of(
            "bourse_state_ticks_unknown_total",
            "bourse_state_ticks_missing_total",
            "bourse_classification_states_unknown_total",
            "bourse_batches_lost_total{stage=\"ticks\"",
            "bourse_batches_lost_total{stage=\"states\"");

    /**
     * What a cluster has produced, in the forms of {@link ExpectedResult}.
     *
     * @param bars gives the bars of a symbol and a period
     * @param metrics gives the sum of a metric over all processes
     * @param newsFaults how the listed news differ from the accepted ones
     */
    record Observed(
            Observer.Count count,
            Map<String, LongList> signals,
            Map<String, String> states,
            BiFunction<String, String, List<String>> bars,
            ToLongFunction<String> metrics,
            List<String> newsFaults) {}

    ScenarioResult {
        faults = List.copyOf(faults);
    }

    /** The figures in one line. */
    String summary() {
        return "%d signals, %d lost, %d batches repeated, %d ticks lost, %d ticks twice%s"
                .formatted(signals, lost, repeated, ticksLost, ticksTwice, StallReport.text("stalled", stalls));
    }

    static ScenarioResult of(ExpectedResult expectedResult, Observed observed, Map<String, List<Long>> stalls) {
        List<String> faults = new ArrayList<>();
        Observer.Count seen = observed.count();
        long expected = expectedResult.signalCount();
        check(
                faults,
                seen.signals() == expected,
                "signals: " + seen.signals() + " received, " + expected + " expected");
        check(faults, seen.repeated() == 0, seen.repeated() + " batches of signals arrived twice");
        check(faults, seen.missing() == 0, seen.missing() + " batches of signals are no longer in the log");
        faults.addAll(observed.newsFaults());
        compareSignals(expectedResult, observed.signals(), faults);
        compareStates(expectedResult, observed.states(), faults);
        long[] ticks = compareBars(expectedResult, observed, faults);
        for (String metric : ZERO_METRICS) {
            long count = observed.metrics().applyAsLong(metric);
            check(faults, count == 0, metric + " is " + count);
        }
        return new ScenarioResult(
                expected,
                Math.max(0, expected - seen.signals()),
                seen.repeated(),
                ticks[0],
                ticks[1],
                stalls,
                faults.size() > MAX_FAULTS ? faults.subList(0, MAX_FAULTS) : faults);
    }

    private static void compareStates(
            ExpectedResult expectedResult, Map<String, String> received, List<String> faults) {
        expectedResult
                .states()
                .forEach((symbol, expected) -> check(
                        faults,
                        expected.equals(received.get(symbol)),
                        "state " + received.get(symbol) + " received, " + expected + " expected"));
    }

    private static void compareSignals(ExpectedResult expectedResult, Map<String, LongList> rows, List<String> faults) {
        expectedResult.signals().forEach((symbol, expected) -> {
            LongList received = rows.getOrDefault(symbol, new LongList());
            int mismatch = LongList.mismatch(expected, received);
            check(
                    faults,
                    mismatch < 0,
                    symbol + ": signal " + mismatch + " of " + expected.size() + " (" + received.size()
                            + " received) differs from that of analyse");
        });
    }

    /**
     * Compares the bars.
     *
     * @return number of missing ticks and number of repeated ticks
     */
    private static long[] compareBars(ExpectedResult expectedResult, Observed observed, List<String> faults) {
        long lost = 0;
        long twice = 0;
        int number = 0;
        for (var symbol : expectedResult.bars().entrySet()) {
            boolean allPeriods = number++ < COMPLETE_SYMBOLS || Instrument.isDerived(symbol.getKey());
            for (var period : symbol.getValue().entrySet()) {
                boolean longest = period.getKey().equals("1d");
                if (!allPeriods && !longest) {
                    continue;
                }
                List<String> received = observed.bars().apply(symbol.getKey(), period.getKey());
                List<String> expected = period.getValue();
                List<String> expectedBars =
                        expected.subList(Math.max(0, expected.size() - Math.max(1, received.size())), expected.size());
                check(
                        faults,
                        expectedBars.equals(received),
                        symbol.getKey() + " " + period.getKey() + ": bars " + received + " received, " + expectedBars
                                + " expected");
                if (longest) {
                    long difference = trades(expected) - trades(received);
                    lost += Math.max(0, difference);
                    twice += Math.max(0, -difference);
                }
            }
        }
        check(faults, lost == 0, lost + " ticks are in no bar");
        check(faults, twice == 0, twice + " ticks are in the bars twice");
        return new long[] {lost, twice};
    }

    private static long trades(List<String> bars) {
        return bars.stream()
                .mapToLong(bar -> Long.parseLong(bar.substring(bar.lastIndexOf(',') + 1)))
                .sum();
    }

    private static void check(List<String> faults, boolean good, String otherwise) {
        if (!good) {
            faults.add(otherwise);
        }
    }
}
