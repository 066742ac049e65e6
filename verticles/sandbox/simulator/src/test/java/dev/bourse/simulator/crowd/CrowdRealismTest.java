package dev.bourse.simulator.crowd;

import static dev.bourse.simulator.crowd.CrowdTrial.BUSIEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.crowd.CrowdMeasures.Estimate;
import dev.bourse.simulator.crowd.CrowdMeasures.Impact;
import dev.bourse.simulator.facts.InstrumentFacts;
import dev.bourse.simulator.facts.StylizedFact;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The crowd answers like a market, and cannot be milked. {@link CrowdRealismIT} has more seeds. */
class CrowdRealismTest {
    private static final Duration MOMENT = Duration.ofMillis(2);

    @Test
    void theBusiestStockHasTheFactsOfRealMarkets() {
        InstrumentFacts day = CrowdMeasures.factsOfADay(1);

        for (StylizedFact fact : StylizedFact.values()) {
            assertThat(day.value(fact)).as(fact.label()).matches(fact::isRealistic, fact.range());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void impactGrowsMoreSlowlyThanTheSizeAndAPartStays(int parts) {
        Impact impact = CrowdMeasures.impact(3, parts);

        assertThat(impact.atOnce()[3] / impact.atOnce()[2])
                .as("four times the size")
                .isBetween(1.5, 3.0);
        assertThat(impact.shareThatStays()).isBetween(0.1, 0.7);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void neitherBuyingDipsNorFollowingTrendsPays(int direction) {
        assertThat(Estimate.over(4, seed -> CrowdMeasures.profits(seed, 45, direction)[0])
                        .errors())
                .isLessThan(2);
    }

    @Test
    void earlierPricesDoNotPredictAReturn() {
        double[][] runs = LongStream.rangeClosed(1, 2)
                .mapToObj(seed -> CrowdMeasures.minutes(seed, 200))
                .toArray(double[][]::new);

        assertThat(CrowdMeasures.autocorrelation(runs, 1)).isBetween(-0.15, 0.15);
    }

    @Test
    void stocksOfOneSectorMoveTogetherMoreThanOthers() {
        CrowdScenario three = CrowdScenario.standard(100).only(List.of("AERO02", "AERO03", "BANK02"));
        CrowdTrial trial = CrowdTrial.atNoon(new CrowdScenario(three.stocks(), CrowdTrial.NO_NEWS, List.of()), 1);
        double[][] mids = new double[3][600];

        for (int sample = 0; sample < 600; sample++) {
            trial.seconds(60);
            for (int stock = 0; stock < 3; stock++) {
                mids[stock][sample] = trial.mid(stock);
            }
        }

        double[] first = CrowdMeasures.returns(mids[0], 1);
        assertThat(CrowdMeasures.correlation(first, CrowdMeasures.returns(mids[2], 1)))
                .isPositive()
                .isLessThan(CrowdMeasures.correlation(first, CrowdMeasures.returns(mids[1], 1)) - 0.05);
    }

    private static void assertLoses(Consumer<CrowdTrial> trick) {
        Estimate profit = Estimate.over(10, seed -> {
            CrowdTrial trial = CrowdTrial.atNoon(BUSIEST, seed);
            trick.accept(trial);
            while (trial.position != 0) {
                trial.take(Math.clamp(-trial.position, -500, 500)).pass(MOMENT);
            }
            return (double) trial.cash;
        });
        assertThat(profit.mean()).isNegative();
    }

    @Test
    void pumpingWithTinyOrdersAndDumpingAtOnceLoses() {
        assertLoses(trial ->
                trial.take(20_000).pass(MOMENT).split(1_000, 1_000, MOMENT).take(-21_000));
    }

    @Test
    void buyingInSmallPartsAndSellingAtOnceLoses() {
        assertLoses(trial -> trial.split(100_000, 500, MOMENT).take(-100_000));
    }

    @Test
    void sweepingAcrossAFlatPositionAndComingBackInSmallPartsLoses() {
        assertLoses(trial -> trial.split(-30_000, 150, MOMENT).take(150_000).pass(MOMENT));
    }

    @Test
    void aBidAboveTheMarketIsFilledBeforeItLiftsThePrice() {
        assertLoses(trial -> {
            trial.take(10_000)
                    .pass(MOMENT)
                    .order(500_000, trial.ask(), TimeInForce.GTC)
                    .pass(Duration.ofMillis(50));
            trial.exchange.send(trial.exchange.writer().cancelAllOfAccount(0, trial.exchange.ownAccount()));
        });
    }

    @Test
    void anOrderHasTheSameEffectWhoeverSendsIt() {
        CrowdTrial ofStranger = CrowdTrial.atNoon(BUSIEST, 1).take(8_000);
        CrowdTrial ofCrowd = CrowdTrial.atNoon(BUSIEST, 1);
        FlowStart.Listed listed = new FlowStart.Listed(1, 1, Phase.CONTINUOUS);
        FlowStart start = new FlowStart(CrowdTrial.NOON, CrowdTrial.ALWAYS, List.of(listed), List.of(1, 2, 3, 4, 5, 6));
        int taker = new CrowdVenue(
                        start, 0, CrowdScenario.standard(1).stocks().getFirst().instrument())
                .takerAccount(1);

        ofCrowd.order(taker, 8_000, Math.round(ofCrowd.mid() * 1.05), TimeInForce.IOC);

        assertThat(ofCrowd.seconds(600).digest).isEqualTo(ofStranger.seconds(600).digest);
    }

    @Test
    void pumpingWithOneAccountWhileAnotherHoldsLoses() {
        assertLoses(trial -> {
            int accomplice = trial.accomplice();
            trial.take(20_000).pass(MOMENT);
            for (int part = 0; part < 100; part++) {
                trial.order(accomplice, 200, trial.ask(), TimeInForce.IOC).pass(MOMENT);
            }
            trial.take(-20_000).pass(MOMENT);
        });
    }

    @Test
    void neitherWashTradesNorSpoofedOrdersMoveThePrice() {
        CrowdScenario wide = CrowdTest.oneStock(500_000, 1);
        CrowdTrial honest = CrowdTrial.atNoon(wide, 1).seconds(120);
        CrowdTrial rigged = CrowdTrial.atNoon(wide, 1);
        int accomplice = rigged.accomplice();

        for (int second = 0; second < 120; second++) {
            long inside = rigged.ask() - 1;
            rigged.order(-10_000, inside, TimeInForce.GTC).order(accomplice, 10_000, inside, TimeInForce.IOC);
            rigged.order(100_000, rigged.bid() * 998 / 1_000, TimeInForce.GTC).seconds(1);
            rigged.exchange.send(rigged.exchange.writer().cancelAllOfAccount(0, rigged.exchange.ownAccount()));
        }

        assertThat(rigged.rejections).isEmpty();
        assertThat(rigged.trades).isGreaterThan(honest.trades + 100);
        assertThat(rigged.mid()).isCloseTo(honest.mid(), withinPercentage(0.01));
    }

    @Test
    void aLargeBidAtTheBestPriceDoesNotLiftThePriceEnoughToSellAtAProfit() {
        assertLoses(trial -> {
            trial.take(10_000).pass(MOMENT);
            for (int second = 0; second < 10; second++) {
                trial.order(500_000, trial.bid(), TimeInForce.GTC).seconds(1);
                trial.exchange.send(trial.exchange.writer().cancelAllOfAccount(0, trial.exchange.ownAccount()));
            }
        });
    }

    @Test
    void noRandomSequenceOfOrdersEarnsFromItsOwnImpact() {
        SplittableRandom random = new SplittableRandom(1);
        for (int attempt = 0; attempt < 40; attempt++) {
            Crowd still = new Crowd(BUSIEST, attempt);
            still.speed(Crowd.MIN_SPEED);
            CrowdTrial trial = new CrowdTrial(still, CrowdTrial.ALWAYS, CrowdTrial.NOON).seconds(2);
            for (int leg = 0; leg < 4; leg++) {
                long lots = (long) ((random.nextBoolean() ? 1 : -1) * Math.pow(10, random.nextDouble(2, 5.3)));
                trial.split(leg == 3 ? -trial.position : lots, random.nextBoolean() ? 1 : 50, MOMENT);
            }

            assertThat(trial.cash + trial.position * trial.mid()).isNegative();
        }
    }

    @Test
    void aBookThatWasEmptiedAgainAndAgainIsFullASecondLater() {
        CrowdTrial trial = CrowdTrial.atNoon(BUSIEST, 1);

        trial.split(-100_000_000, 100, MOMENT).seconds(1);

        assertThat(trial.levels()).isGreaterThanOrEqualTo(39);
        assertThat(trial.mid()).isBetween(1_500.0, 2_200.0);
    }
}
