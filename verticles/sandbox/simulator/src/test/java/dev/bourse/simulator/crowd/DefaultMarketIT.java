package dev.bourse.simulator.crowd;

import static dev.bourse.simulator.crowd.CrowdTrial.ALWAYS;
import static dev.bourse.simulator.crowd.CrowdTrial.MIDNIGHT;
import static dev.bourse.simulator.crowd.CrowdTrial.NEW_YORK;
import static dev.bourse.simulator.crowd.CrowdTrial.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.facts.MarketFacts;
import dev.bourse.simulator.facts.StylizedFact;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks and prints what docs/guides/simulated-markets.md says about the default market as a whole. */
@Tag("long")
class DefaultMarketIT {
    private static final CrowdScenario ALL = CrowdScenario.standard(CrowdScenario.STANDARD_STOCKS);
    private static final int VISIBLE = 20;

    private static void print(String format, Object... values) {
        System.getLogger("crowd").log(System.Logger.Level.INFO, String.format(Locale.ROOT, format, values));
    }

    @Test
    void stocksHaveTheFactsOfRealMarkets() {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        SimulatedExchange exchange = new SimulatedExchange(new Crowd(ALL, 7), NEW_YORK, MIDNIGHT, 7);
        MarketFacts facts = MarketFacts.of(exchange, NEW_YORK);

        exchange.runUntil(MIDNIGHT + Duration.ofHours(23).toNanos() / 1_000);
        facts.end(exchange.now());

        double seconds = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e9;
        long[] inside = IntStream.range(0, ALL.stocks().size())
                .mapToLong(stock -> Arrays.stream(StylizedFact.values())
                        .filter(fact -> fact.isRealistic(facts.get(stock).value(fact)))
                        .count())
                .toArray();
        long seven = Arrays.stream(inside).filter(count -> count == 7).count();
        long six = Arrays.stream(inside).filter(count -> count >= 6).count();
        print(
                "%d stocks have seven facts, %d six or more. %,d commands in %.1f s",
                seven, six, exchange.commands(), seconds);
        for (StylizedFact fact : StylizedFact.values()) {
            double[] values = IntStream.range(0, inside.length)
                    .mapToDouble(stock -> facts.get(stock).value(fact))
                    .sorted()
                    .toArray();
            long count = Arrays.stream(values).filter(fact::isRealistic).count();
            print("%s: median %.2f, inside for %d", fact.label(), values[values.length / 2], count);
        }
        assertThat(seven).isGreaterThanOrEqualTo(21);
    }

    @Test
    void mostVisiblePricesChangeWithinTenSecondsAtTheQuietestHour() {
        CrowdTrial trial = CrowdTrial.atNoon(ALL, 7);
        long trades = trial.trades;
        long commands = trial.exchange.commands();
        long[] changed = new long[120];

        for (int window = 0; window < changed.length; window++) {
            long[] before = lastPrices(trial);
            long[] after = lastPrices(trial.seconds(10));
            changed[window] = IntStream.range(0, VISIBLE)
                    .filter(stock -> before[stock] != after[stock])
                    .count();
        }

        long lively =
                Arrays.stream(changed).filter(count -> count > VISIBLE / 2).count();
        print(
                "%.1f trades and %.0f commands a second. %.1f of 20 prices change in 10 s, most in %d of 120 windows",
                (trial.trades - trades) / 1_200.0,
                (trial.exchange.commands() - commands) / 1_200.0,
                Arrays.stream(changed).average().orElseThrow(),
                lively);
        assertThat(lively).isGreaterThan(changed.length / 2);
    }

    @Test
    void aBracketOfFiveTicksOnTheFirstStockEndsWithinMinutes() {
        int[] seconds = new int[21];

        for (int seed = 0; seed < seconds.length; seed++) {
            Crowd crowd = Crowd.eventful(CrowdScenario.standard(1), seed, NOON);
            CrowdTrial trial = new CrowdTrial(crowd, ALWAYS, NOON).seconds(60);
            long entry = trial.ask();
            while (Math.abs(trial.seconds(1).book().lastPrice() - entry) < 5) {
                seconds[seed]++;
            }
        }

        Arrays.sort(seconds);
        print("a bracket ends after %d s, in the median after %d, at most %d", seconds[0], seconds[10], seconds[20]);
        assertThat(seconds[10]).isLessThan(300);
    }

    private static long[] lastPrices(CrowdTrial trial) {
        return IntStream.rangeClosed(1, VISIBLE)
                .mapToLong(id -> trial.exchange.view().book(id).lastPrice())
                .toArray();
    }

    @Test
    void inventedDaysHaveGapsAndFatTails() {
        CrowdHistory past = new CrowdHistory(ALL, 7, ALWAYS, Instant.ofEpochMilli(NOON / 1_000));
        for (CrowdStock stock : ALL.stocks().subList(0, 3)) {
            List<Bar.Prices> days =
                    past.bars(stock.symbol(), BarSize.DAY, Optional.empty(), Long.MAX_VALUE, 1_000).stream()
                            .map(bar -> bar.prices().orElseThrow())
                            .toList();
            double[] gaps = new double[days.size() - 1];
            double[] returns = new double[gaps.length];
            for (int day = 0; day < gaps.length; day++) {
                double close = days.get(day).close().doubleValue();
                gaps[day] = Math.log(days.get(day + 1).open().doubleValue() / close);
                returns[day] = Math.log(days.get(day + 1).close().doubleValue() / close);
            }
            print(
                    "%s: deviation of a day %.2f %%, of a gap %.2f %%, excess kurtosis of days %.1f",
                    stock.symbol(),
                    100 * Math.sqrt(moment(returns, 2)),
                    100 * Math.sqrt(moment(gaps, 2)),
                    moment(returns, 4) / Math.pow(moment(returns, 2), 2) - 3);
            assertThat(Math.sqrt(moment(gaps, 2))).isBetween(0.004, 0.015);
            assertThat(moment(returns, 4) / Math.pow(moment(returns, 2), 2) - 3).isGreaterThan(0.7);
        }
    }

    private static double moment(double[] values, int power) {
        return Arrays.stream(values)
                .map(each -> Math.pow(each, power))
                .average()
                .orElseThrow();
    }
}
