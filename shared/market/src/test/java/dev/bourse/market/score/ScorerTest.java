package dev.bourse.market.score;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.RegularHours;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ScorerTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 1_440 * MINUTE;
    private static final int STOCKS = 20;
    private static final int MINUTES = 390;
    private static final ScoredClass UP = new ScoredClass("trend", "1", "UP");

    private final Scorer scorer = new Scorer();
    private final Random random = new Random(1);

    /** How often an engine fires, for how many consecutive minutes, and on how many stocks of one sector. */
    enum Firing {
        SCATTERED(0.1, 1, 1),
        OVERLAPPING(0.02, 20, 1),
        TOGETHER(0.03, 1, 10),
        CLUSTERED(0.02, 10, 5);

        private final double chance;
        private final int minutes;
        private final int stocks;

        Firing(double chance, int minutes, int stocks) {
            this.chance = chance;
            this.minutes = minutes;
            this.stocks = stocks;
        }
    }

    @Test
    void aReturnStartsAfterTheSignalAndIsRelativeToTheMarket() {
        Scorer.DateInput date = begin(0);
        opens(date, 0, 50, 100, 110);
        opens(date, 1, 100, 100, 102);
        date.signals(UP, 0, 0, 3);
        date.finish();

        assertThat(scorer.scores().getFirst().signals()).isEqualTo(3);
        assertThat(first("1m").completed()).isOne();
        assertThat(first("1m").meanReturn()).isEqualByComparingTo("0.1");
        assertThat(first("1m").meanExcess()).isEqualByComparingTo("0.04");
        assertThat(first("1m").verdict()).isEqualTo("too-little-data");
        assertThat(first("5m").completed()).isZero();
    }

    @Test
    void aHaltedStockExitsWhenItReopensAndADelistedOneAtItsLastPrice() {
        Scorer.DateInput date = begin(0);
        opens(date, 0, 100, 100, 0, 60, 20);
        opens(date, 1, 9, 9, 9, 9, 9, 9, 9);
        date.signals(UP, 0, 0, 1);
        date.finish();

        assertThat(first("1m").meanReturn()).isEqualByComparingTo("-0.4");
        assertThat(first("5m").meanReturn()).isEqualByComparingTo("-0.8");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void aboutFivePercentOfRandomEnginesAreSignificant(Firing firing) {
        for (int day = 0; day < 10; day++) {
            Scorer.DateInput date = begin(day);
            randomMarket(date, day);
            for (int engine = 0; engine < 400; engine++) {
                fire(firing, new ScoredClass("random" + engine, "1", "UP"), date, day);
            }
            date.finish();
        }

        for (String horizon : List.of("1m", "5m", "30m")) {
            long significant = scores(horizon)
                    .filter(score -> score.verdict().endsWith("performs"))
                    .count();

            assertThat(significant).as("significant among 400 at " + horizon).isBetween(8L, 32L);
        }
    }

    @Test
    void aPlantedEdgeIsDetected() {
        for (int day = 0; day < 10; day++) {
            Scorer.DateInput date = begin(day);
            double[][] prices = randomMarket(date, day);
            for (int minute = 0; minute < MINUTES - 6; minute++) {
                int stock = random.nextInt(STOCKS);
                boolean rises = prices[minute + 6][stock] > prices[minute + 1][stock];
                if (random.nextDouble() < (rises ? 0.6 : 0.4)) {
                    date.signals(UP, stock, day * DAY + minute * MINUTE, 1);
                }
            }
            date.finish();
        }

        assertThat(first("5m").verdict()).isEqualTo("outperforms");
    }

    private void fire(Firing firing, ScoredClass scored, Scorer.DateInput date, int day) {
        for (int minute = 0; minute < MINUTES; minute++) {
            if (random.nextDouble() < firing.chance) {
                int first = random.nextInt(STOCKS / firing.stocks) * firing.stocks;
                for (int signal = 0; signal < firing.stocks * firing.minutes; signal++) {
                    date.signals(
                            scored,
                            first + signal % firing.stocks,
                            day * DAY + (minute + signal / firing.stocks) * MINUTE,
                            1);
                }
            }
        }
    }

    /** Random walks in two correlated sectors of a rising market, by minute and stock. */
    private double[][] randomMarket(Scorer.DateInput date, int day) {
        double[][] prices = new double[MINUTES][STOCKS];
        Arrays.fill(prices[0], 100);
        for (int minute = 1; minute < MINUTES; minute++) {
            double[] sectors = {random.nextGaussian(), random.nextGaussian()};
            for (int stock = 0; stock < STOCKS; stock++) {
                double change = 0.2 + sectors[2 * stock / STOCKS] + random.nextGaussian();
                prices[minute][stock] = prices[minute - 1][stock] * (1 + change / 1_000);
                date.open(stock, day * DAY + minute * MINUTE, prices[minute][stock]);
            }
        }
        return prices;
    }

    private Scorer.DateInput begin(int day) {
        long start = day * DAY;
        return scorer.begin(new RegularHours.Day(start, start, start + DAY, start + DAY, true, false));
    }

    private static void opens(Scorer.DateInput date, int instrument, double... prices) {
        for (int minute = 0; minute < prices.length; minute++) {
            date.open(instrument, minute * MINUTE, prices[minute]);
        }
    }

    private Stream<HorizonScore> scores(String horizon) {
        return scorer.scores().stream()
                .flatMap(score -> score.horizons().stream())
                .filter(score -> score.horizon().equals(horizon));
    }

    private HorizonScore first(String horizon) {
        return scores(horizon).findFirst().orElseThrow();
    }
}
