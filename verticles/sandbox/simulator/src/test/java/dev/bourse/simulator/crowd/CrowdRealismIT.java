package dev.bourse.simulator.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.simulator.crowd.CrowdMeasures.Estimate;
import dev.bourse.simulator.crowd.CrowdMeasures.Impact;
import dev.bourse.simulator.facts.InstrumentFacts;
import dev.bourse.simulator.facts.StylizedFact;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The claims of the simulation guide and accuracy reference with many seeds. It prints the figures that they show. The
 * property {@code bourse.crowd.seeds} sets another number of seeds.
 */
@Tag("long")
class CrowdRealismIT {
    private static final int SEEDS_OF_THE_BOUND = 100;
    private static final int SEEDS = Integer.getInteger("bourse.crowd.seeds", 25);
    private static final int MINUTES = 390;

    /** The seeds are fixed, but each change of the model draws them anew. Chance rarely goes so many errors far. */
    private static final double ERRORS = 3;

    private static void print(String format, Object... values) {
        System.getLogger("crowd").log(System.Logger.Level.INFO, String.format(Locale.ROOT, format, values));
    }

    @Test
    void theBusiestStockHasTheFactsOfRealMarkets() {
        List<InstrumentFacts> days = LongStream.rangeClosed(1_001, 1_000 + SEEDS)
                .mapToObj(CrowdMeasures::factsOfADay)
                .toList();

        for (StylizedFact fact : StylizedFact.values()) {
            double[] values =
                    days.stream().mapToDouble(day -> day.value(fact)).sorted().toArray();
            long inside = Arrays.stream(values).filter(fact::isRealistic).count();
            print(
                    "%s: %.2f to %.2f, median %.2f, inside for %d",
                    fact.label(), values[0], values[SEEDS - 1], values[SEEDS / 2], inside);
            assertThat(inside).as(fact.label()).isGreaterThan(SEEDS * 6L / 10);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void impactGrowsMoreSlowlyThanTheSizeAndAPartStays(int parts) {
        Impact impact = CrowdMeasures.impact(SEEDS / 2, parts);

        for (int size = 0; size < CrowdMeasures.SIZES.length; size++) {
            print(
                    "%d shares in %d parts: %.1f bp, later %.1f bp",
                    CrowdMeasures.SIZES[size], parts, impact.atOnce()[size], impact.later()[size]);
        }
        print("power %.2f, of which %.2f stays", impact.power(), impact.shareThatStays());
        assertThat(impact.power()).isBetween(0.4, 0.85);
        assertThat(impact.shareThatStays()).isBetween(0.1, 0.7);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void neitherBuyingDipsNorFollowingTrendsPaysEvenWithoutCosts(int direction) {
        List<double[]> profits = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> CrowdMeasures.profits(seed, MINUTES, direction))
                .toList();

        Estimate real =
                Estimate.of(profits.stream().mapToDouble(each -> each[0] / 100).toArray());
        Estimate free =
                Estimate.of(profits.stream().mapToDouble(each -> each[1] / 100).toArray());
        print("%s: %s USD, without costs %s", direction < 0 ? "dips" : "trends", real, free);
        assertThat(real.errors()).isLessThan(2);
        assertThat(free.errors()).isLessThan(ERRORS);
    }

    @Test
    void theCrowdAndAStrangerMoveThePriceAlike() {
        List<Estimate> impacts = CrowdMeasures.impactOfCrowdAndStranger(SEEDS / 2);

        print("8,000 shares in a minute: %s bp for the crowd, %s for a stranger", impacts.get(0), impacts.get(1));
        assertThat(impacts.get(0).mean() / impacts.get(1).mean()).isBetween(0.6, 1.7);
    }

    @Test
    void neitherEarlierPricesNorTheClockPredictAReturn() {
        double[][] runs = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> CrowdMeasures.minutes(seed, MINUTES + 1))
                .toArray(double[][]::new);

        for (int minutes : new int[] {1, 5, 30}) {
            double correlation = CrowdMeasures.autocorrelation(runs, minutes);
            print("returns of %d minutes with the ones before: %.3f", minutes, correlation);
            double bound = Math.max(0.08, ERRORS / Math.sqrt((double) SEEDS * MINUTES / minutes));
            assertThat(correlation).isBetween(-bound, bound);
        }
        Estimate clock = Estimate.of(IntStream.range(1, SEEDS)
                .mapToDouble(run -> CrowdMeasures.correlation(
                        CrowdMeasures.returns(runs[run - 1], 1), CrowdMeasures.returns(runs[run], 1)))
                .toArray());
        print("returns with those of another seed at the same time: %s", clock);
        double bound = 0.02 * Math.sqrt((double) SEEDS_OF_THE_BOUND / SEEDS);
        assertThat(clock.mean()).isBetween(-bound, bound);
    }

    @Test
    void aMarketStaysSaneForTenYears() {
        CrowdTest.assertSaneAfter(3_653, 1);
    }
}
