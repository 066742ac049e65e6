package dev.bourse.simulator.crowd;

import dev.bourse.simulator.facts.InstrumentFacts;
import dev.bourse.simulator.facts.MarketFacts;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.function.LongToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/** The experiments that show whether the crowd behaves like a market. Tests run them with few seeds or with many. */
final class CrowdMeasures {
    /** From a thirtieth of a percent of the busiest stock's daily volume to three percent. */
    static final long[] SIZES = {2_000, 8_000, 32_000, 128_000};

    private CrowdMeasures() {}

    /** A mean with its standard error. */
    record Estimate(double mean, double error) {
        static Estimate over(int seeds, LongToDoubleFunction experiment) {
            return of(LongStream.rangeClosed(1, seeds).mapToDouble(experiment).toArray());
        }

        static Estimate of(double[] values) {
            double mean = Arrays.stream(values).average().orElseThrow();
            double squares = Arrays.stream(values)
                    .map(each -> (each - mean) * (each - mean))
                    .sum();
            return new Estimate(mean, Math.sqrt(squares / (values.length - 1) / values.length));
        }

        double errors() {
            return mean / error;
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.3f +- %.3f", mean, error);
        }
    }

    /** The moves of the middle in basis points for each of the sizes: right after the order, and half an hour later. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Impact(double[] atOnce, double[] later) {
        /** The slope of the line through the logarithms. The smallest size moves by too little of a tick to count. */
        double power() {
            double[] sizes = Arrays.stream(SIZES).skip(1).mapToDouble(Math::log).toArray();
            double[] moves = Arrays.stream(atOnce).skip(1).map(Math::log).toArray();
            return covariance(sizes, moves) / covariance(sizes, sizes);
        }

        double shareThatStays() {
            return Arrays.stream(later).sum() / Arrays.stream(atOnce).sum();
        }
    }

    static InstrumentFacts factsOfADay(long seed) {
        CrowdTrial trial =
                new CrowdTrial(new Crowd(CrowdTrial.BUSIEST, seed), CrowdTrial.NEW_YORK, CrowdTrial.MIDNIGHT);
        MarketFacts facts = MarketFacts.of(trial.exchange, CrowdTrial.NEW_YORK);
        facts.end(trial.pass(Duration.ofHours(23)).exchange.now());
        return facts.get(0);
    }

    /** Compares markets with and without a buy, which is sent in so many parts, ten seconds apart. */
    static Impact impact(int seeds, int parts) {
        Impact impact = new Impact(new double[SIZES.length], new double[SIZES.length]);
        for (int seed = 1; seed <= seeds; seed++) {
            double[] without = midsAfter(seed, 0, parts);
            for (int size = 0; size < SIZES.length; size++) {
                double[] with = midsAfter(seed, SIZES[size], parts);
                impact.atOnce()[size] += 1e4 * Math.log(with[0] / without[0]) / seeds;
                impact.later()[size] += 1e4 * Math.log(with[1] / without[1]) / seeds;
            }
        }
        return impact;
    }

    private static double[] midsAfter(long seed, long lots, int parts) {
        CrowdTrial trial = CrowdTrial.atNoon(CrowdTrial.BUSIEST, seed).split(lots, parts, Duration.ofSeconds(10));
        return new double[] {trial.mid(), trial.seconds(1_800).mid()};
    }

    /**
     * The move of the middle in basis points while about 8,000 shares more are bought than sold in a minute: in the
     * minutes in which the crowd happens to do so, and if a stranger does it in 40 parts.
     */
    static List<Estimate> impactOfCrowdAndStranger(int seeds) {
        DoubleStream.Builder ofCrowd = DoubleStream.builder();
        for (int seed = 1; seed <= seeds; seed++) {
            CrowdTrial trial = CrowdTrial.atNoon(CrowdTrial.BUSIEST, seed);
            for (int minute = 0; minute < 390; minute++) {
                double before = trial.mid();
                long flow = -trial.netTaken + trial.seconds(60).netTaken;
                if (Math.abs(Math.abs(flow) - 8_000) <= 2_000) {
                    ofCrowd.add(Long.signum(flow) * 1e4 * Math.log(trial.mid() / before));
                }
            }
        }
        LongFunction<CrowdTrial> market =
                seed -> CrowdTrial.atNoon(CrowdTrial.BUSIEST, seed).seconds(1_800);
        Estimate ofStranger = Estimate.over(4 * seeds, seed -> {
            double with = market.apply(seed)
                    .split(8_000, 40, Duration.ofMillis(1_500))
                    .mid();
            return 1e4 * Math.log(with / market.apply(seed).seconds(60).mid());
        });
        return List.of(Estimate.of(ofCrowd.build().toArray()), ofStranger);
    }

    /** The middles of the busiest stock at each minute. */
    static double[] minutes(long seed, int count) {
        CrowdTrial trial = CrowdTrial.atNoon(CrowdTrial.BUSIEST, seed);
        double[] mids = new double[count];
        Arrays.setAll(mids, minute -> trial.seconds(60).mid());
        return mids;
    }

    /**
     * The profit in ticks of a rule that looks at the last five minutes once a minute. It holds 100 shares while they
     * show a move of 10 basis points in the given direction: -1 buys dips, and 1 follows trends.
     *
     * @return the profit with real orders, and the one that it would have at the middle, without any cost
     */
    static double[] profits(long seed, int minutes, int direction) {
        CrowdTrial trial = CrowdTrial.atNoon(CrowdTrial.BUSIEST, seed);
        double[] mids = new double[minutes];
        double free = 0;
        for (int minute = 0; minute < minutes; minute++) {
            // The small move that its own order causes is no profit.
            double before = trial.seconds(1).mid();
            mids[minute] = trial.seconds(59).mid();
            free += trial.position * (mids[minute] - before);
            boolean holds = minute >= 5 && direction * (mids[minute] / mids[minute - 5] - 1) > 1e-3;
            trial.take((holds && minute < minutes - 1 ? 100 : 0) - trial.position);
        }
        return new double[] {trial.cash + trial.position * trial.mid(), free};
    }

    /** The returns over so many minutes, one after the other. */
    static double[] returns(double[] mids, int minutes) {
        double[] returns = new double[(mids.length - 1) / minutes];
        Arrays.setAll(returns, index -> Math.log(mids[(index + 1) * minutes] / mids[index * minutes]));
        return returns;
    }

    static double correlation(double[] first, double[] second) {
        return covariance(first, second) / Math.sqrt(covariance(first, first) * covariance(second, second));
    }

    private static double covariance(double[] first, double[] second) {
        double products = 0;
        for (int index = 0; index < first.length; index++) {
            products += first[index] * second[index];
        }
        return (products - Arrays.stream(first).sum() * Arrays.stream(second).sum() / first.length) / first.length;
    }

    /** The correlation of each return with the one before, over several runs. */
    static double autocorrelation(double[][] runs, int minutes) {
        double[][] returns =
                Arrays.stream(runs).map(mids -> returns(mids, minutes)).toArray(double[][]::new);
        return correlation(
                Arrays.stream(returns)
                        .flatMapToDouble(each -> Arrays.stream(each, 0, each.length - 1))
                        .toArray(),
                Arrays.stream(returns)
                        .flatMapToDouble(each -> Arrays.stream(each, 1, each.length))
                        .toArray());
    }
}
