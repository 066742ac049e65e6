package dev.bourse.simulator.crowd;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The distributions by which a simulated market is compared with a real one, after LOB-Bench (Nagy and others, 2025).
 * The list, the bins and the distance were fixed before the model was fitted. Do not change them to suit it.
 */
final class MarketSample {
    /** What is counted. The book's sizes are relative, because its real sample is of another kind of asset. */
    enum Statistic {
        LAST_DIGIT("last digit of a trade's price"),
        PAUSE("milliseconds between aggressive orders"),
        RELATIVE_PAUSE("the same, relative to their mean"),
        TRADE_SIZE("shares of a trade"),
        ORDER_SIZE("shares of an aggressive order"),
        TRADES_OF_ORDER("trades of an aggressive order"),
        SWEEP("ticks that an aggressive order sweeps"),
        PRICE_STEP("ticks from one aggressive order to the next"),
        RUN("orders in a row on one side"),
        ORDERS_IN_10S("orders in 10 s, relative to their mean"),
        MINUTE_VOLUME("volume of a minute, relative to its mean"),
        RETURN_10S("return of 10 s, relative to its deviation"),
        RETURN_1M("return of a minute"),
        RESPONSE_1S("response of the price to an order after 1 s"),
        RESPONSE_10S("the same after 10 s"),
        RESPONSE_1M("the same after a minute"),
        LARGE_RESPONSE("the same after 10 s, for the largest 5 % of orders"),
        SPREAD("spread in ticks"),
        IMBALANCE("imbalance of the best bid and ask"),
        BEST_SHARE("share of the best level in the volume of ten"),
        DEPTH("volume of ten levels, relative to its mean"),
        LEVEL_GAP("ticks between levels"),
        QUEUE("orders at the best price"),
        NEW_LEVEL("level of a new order"),
        NEW_DISTANCE("distance of a new order from the middle"),
        CANCEL_LEVEL("level of a cancel"),
        RESTING_SIZE("size of a new order, relative to the mean"),
        LIFETIME("milliseconds until an order is cancelled"),
        MESSAGE_PAUSE("time between changes of the book, relative to its mean");

        final String label;

        Statistic(String label) {
            this.label = label;
        }

        boolean isOfBook() {
            return compareTo(SPREAD) >= 0;
        }
    }

    private final Map<Statistic, Map<Long, Long>> histograms = new EnumMap<>(Statistic.class);

    /** Counts a whole number in a bin of its own. */
    void count(Statistic statistic, long bin) {
        histograms.computeIfAbsent(statistic, _ -> new TreeMap<>()).merge(bin, 1L, Long::sum);
    }

    /** Counts a value in bins that double in width on both sides of 0. The middle one has all below {@code least}. */
    void measure(Statistic statistic, double value, double least) {
        long bin = Math.abs(value) < least ? 0 : 1 + Math.getExponent(Math.abs(value) / least);
        count(statistic, value < 0 ? -bin : bin);
    }

    /** Measures each value as a multiple of their mean. */
    void measureRelative(Statistic statistic, double[] values, double least) {
        double mean = Arrays.stream(values).average().orElse(1);
        for (double value : values) {
            measure(statistic, value / mean, least);
        }
    }

    /** The share of the observations in a bin. */
    double share(Statistic statistic, long bin) {
        Map<Long, Long> histogram = histogram(statistic);
        long all = histogram.values().stream().mapToLong(Long::longValue).sum();
        return histogram.getOrDefault(bin, 0L) / Math.max(1.0, (double) all);
    }

    Map<Long, Long> histogram(Statistic statistic) {
        return histograms.getOrDefault(statistic, Map.of());
    }

    /** The share of the observations that would have to move to another bin: 0 for equal samples, 1 for disjoint. */
    double distance(MarketSample other, Statistic statistic) {
        Set<Long> bins = new HashSet<>(histogram(statistic).keySet());
        bins.addAll(other.histogram(statistic).keySet());
        return bins.stream()
                        .mapToDouble(bin -> Math.abs(share(statistic, bin) - other.share(statistic, bin)))
                        .sum()
                / 2;
    }
}
