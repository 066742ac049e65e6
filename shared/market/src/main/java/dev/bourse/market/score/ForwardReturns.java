package dev.bourse.market.score;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;

/**
 * Defines the forward return, on steps that are minutes or trading days. It runs from the entry's opening price to the
 * instrument's first opening price at least a horizon later. An instrument that stops trading exits at its last opening
 * price, which avoids survivorship bias. The market's return is the mean of all instruments that have a price at the
 * entry.
 */
final class ForwardReturns {
    private final NavigableMap<Integer, Step> steps = new TreeMap<>();
    private final CrossSection lastPrices = new CrossSection();

    /** The prices of one step, and the signals that enter at them. */
    record Step(CrossSection prices, SignalSet entries) {}

    /** Adds a step that has prices. The numbers must ascend. */
    void add(int number, Step step) {
        steps.put(number, step);
        lastPrices.putAll(step.prices);
    }

    /** The returns over a number of steps. A window counts only if some instrument has a price at its end. */
    Map<ScoredClass, ReturnSample> over(int horizon) {
        Map<ScoredClass, ReturnSample> samples = new HashMap<>();
        Map<ScoredClass, Deque<ReturnSample.Cohort>> windows = new HashMap<>();
        CrossSection exits = new CrossSection();
        exits.putAll(lastPrices);
        steps.descendingMap().forEach((end, exit) -> {
            exits.putAll(exit.prices);
            Step entry = steps.get(end - horizon);
            if (entry == null) {
                return;
            }
            IntToDoubleFunction returnOf = instrument -> exits.price(instrument) / entry.prices.price(instrument) - 1;
            DoubleSummaryStatistics all =
                    entry.prices.instruments().mapToDouble(returnOf).summaryStatistics();
            OptionalDouble market = all.getCount() > 1 ? OptionalDouble.of(all.getAverage()) : OptionalDouble.empty();
            entry.entries.forEach((scored, instruments) -> {
                Deque<ReturnSample.Cohort> window = windows.computeIfAbsent(scored, absent -> new ArrayDeque<>());
                window.removeIf(later -> later.step() >= end);
                samples.computeIfAbsent(scored, absent -> new ReturnSample())
                        .add(
                                end - horizon,
                                instruments.stream().mapToDouble(returnOf).toArray(),
                                market,
                                window);
            });
        });
        return samples;
    }
}
