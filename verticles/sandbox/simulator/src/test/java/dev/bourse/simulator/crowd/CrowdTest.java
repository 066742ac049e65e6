package dev.bourse.simulator.crowd;

import static dev.bourse.simulator.crowd.CrowdTrial.ALWAYS;
import static dev.bourse.simulator.crowd.CrowdTrial.BUSIEST;
import static dev.bourse.simulator.crowd.CrowdTrial.MIDNIGHT;
import static dev.bourse.simulator.crowd.CrowdTrial.NEW_YORK;
import static dev.bourse.simulator.crowd.CrowdTrial.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.ThreadMXBean;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.SimulatedExchange;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The crowd keeps a market going, whatever its exchange does. */
class CrowdTest {
    static CrowdScenario oneStock(long price, double activity) {
        FlowInstrument instrument =
                new FlowInstrument("ACME", "USD", new BigDecimal("0.01"), BigDecimal.ONE, price, true);
        CrowdStock stock = new CrowdStock(instrument, "Acme", "Tools", activity, CrowdStock.VOLATILITY, 100, 13);
        return new CrowdScenario(List.of(stock), CrowdMix.STANDARD, List.of());
    }

    private static void operate(CrowdTrial trial, ToIntFunction<CommandWriter> command) {
        trial.exchange.send(command.applyAsInt(trial.exchange.writer()));
    }

    private static void assertTradesAround(CrowdTrial trial, double price) {
        long before = trial.seconds(60).trades;
        trial.seconds(120);
        assertThat(trial.trades).isGreaterThan(before + 20);
        assertThat(trial.levels()).isBetween(38, 43);
        assertThat(trial.mid()).isCloseTo(price, withinPercentage(2));
    }

    @Test
    void theDefaultMarketHasFullBooksTradesAndNewsWithinTwoSeconds() {
        CrowdScenario scenario = CrowdScenario.standard(100);

        CrowdTrial trial = new CrowdTrial(new Crowd(scenario, 1), ALWAYS, NOON).seconds(2);

        assertThat(scenario.stocks().getFirst().name()).isEqualTo("Aldervane Aerospace");
        assertThat(scenario.stocks()).map(CrowdStock::name).doesNotHaveDuplicates();
        assertThat(trial.mid()).isCloseTo(2232, withinPercentage(0.2));
        assertThat(trial.levels()).isEqualTo(40);
        assertThat(trial.trades).isGreaterThanOrEqualTo(100);
        assertThat(trial.news.getFirst().symbols()).containsExactly("AERO01");
        assertThat(trial.rejections).isEmpty();
    }

    @Test
    void aSeedGivesTheSameTradesOnEveryMachine() {
        assertThat(CrowdTrial.atNoon(BUSIEST, 7).seconds(600).digest).isEqualTo(-29_074_031_600_594_688L);
    }

    @Test
    void aRestartWithTheSameSeedDoesNotRepeatThePrices() {
        CrowdTrial first = new CrowdTrial(new Crowd(BUSIEST, 7), ALWAYS, NOON).seconds(600);
        CrowdTrial second = new CrowdTrial(new Crowd(BUSIEST, 7), ALWAYS, NOON + 1).seconds(600);

        assertThat(second.trades).isNotEqualTo(first.trades);
    }

    @Test
    void aDayHasBothAuctionsAndAnEmptyBookAtNight() {
        CrowdTrial trial = new CrowdTrial(new Crowd(oneStock(5_000, 0.01), 1), NEW_YORK, MIDNIGHT);

        trial.pass(Duration.ofHours(9).plusMinutes(29));
        assertThat(trial.trades).isZero();
        assertThat(trial.bid()).as("the orders of the auction meet").isGreaterThanOrEqualTo(trial.ask());
        trial.pass(Duration.ofHours(12));

        assertThat(trial.phases)
                .containsExactly(
                        Phase.PRE_OPEN, Phase.OPENING_AUCTION, Phase.CONTINUOUS, Phase.CLOSING_AUCTION, Phase.CLOSED);
        assertThat(trial.exchange.view().openOrders()).isZero();
        assertThat(trial.rejections).isEmpty();
    }

    @Test
    void aFasterCrowdTradesMore() {
        CrowdScenario calm = new CrowdScenario(BUSIEST.stocks(), CrowdTrial.NO_NEWS, List.of());
        Crowd fast = new Crowd(calm, 1);
        fast.speed(Crowd.MIN_SPEED);
        CrowdTrial trial = new CrowdTrial(fast, ALWAYS, NOON).seconds(60);

        fast.speed(10);
        long trades = trial.seconds(360).trades;

        assertThat(trades).isCloseTo(CrowdTrial.atNoon(calm, 1).seconds(3_600).trades, withinPercentage(25));
    }

    @ParameterizedTest
    @ValueSource(longs = {5_000, 300_000, 5_000_000})
    void lateAnswersLeaveAnOrderlyBook(long delayMicros) {
        CrowdTrial trial = DistantFlow.trial(new Crowd(BUSIEST, 1), delayMicros, Integer.MAX_VALUE);

        trial.seconds(1_800);

        assertThat(trial.trades).isGreaterThan(1_000);
        assertThat(trial.levels()).isBetween(35, 45);
        assertThat(trial.exchange.view().openOrders()).isLessThan(130);
        assertThat(trial.exchange.commands()).isLessThan(60_000);
    }

    @Test
    void ordersWhoseCancelWasLostEndWithTheDay() {
        CrowdTrial trial = DistantFlow.trial(new Crowd(oneStock(2_000, 0.05), 1), 5_000, 50);

        trial.pass(Duration.ofHours(12).plusMinutes(1));

        assertThat(trial.levels()).isBetween(12, 14);
        assertThat(trial.exchange.view().openOrders()).isLessThan(45);
    }

    @Test
    void aCrowdWhoseOrdersAreRejectedSlowsDownAndComesBack() {
        CrowdTrial trial = CrowdTrial.atNoon(BUSIEST, 1);
        for (boolean engaged : List.of(true, false)) {
            for (int account = 1; account < trial.exchange.ownAccount(); account++) {
                trial.exchange.send(trial.exchange.writer().setKillSwitch(0, account, engaged));
            }
            trial.seconds(600);
        }

        assertThat(trial.rejections).hasSizeBetween(100, 3_000);
        assertTradesAround(trial, 2232);
    }

    @Test
    void itFollowsASplit() {
        CrowdTrial trial = CrowdTrial.atNoon(BUSIEST, 1);

        operate(trial, writer -> writer.scheduleAction(0, 1, 0, CorporateAction.Terms.split(2, 1)));

        assertTradesAround(trial, 1116);
        assertThat(trial.rejections).isEmpty();
    }

    @Test
    void itFollowsACoarserTick() {
        CrowdTrial trial = CrowdTrial.atNoon(BUSIEST, 1);

        operate(trial, writer -> writer.setTicks(0, 1, 1, TickTable.of(5)));
        assertTradesAround(trial, 2232);
        assertThat(trial.rejections).isEmpty();
    }

    @Test
    void itFindsBackToItsPriceThroughANarrowCollarAroundAWrongOne() {
        CrowdTrial trial = CrowdTrial.atNoon(BUSIEST, 1);

        operate(trial, writer -> writer.cancelAllOfInstrument(0, 1));
        operate(trial, writer -> writer.setPriceBands(0, 1, 500, 100, 3_000));

        assertTradesAround(trial.seconds(600), 2232);
    }

    @Test
    void itDoesNotTradeADelistedStock() {
        CrowdTrial trial = CrowdTrial.atNoon(BUSIEST, 1);

        operate(trial, writer -> writer.delistInstrument(0, 1));
        trial.seconds(3_600);

        assertThat(trial.rejections).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 30, 100_000_000})
    void anyPriceGivesValidOrders(long price) {
        CrowdTrial trial = CrowdTrial.atNoon(oneStock(price, 0.2), 1).seconds(1_800);

        assertThat(trial.trades).isPositive();
        assertThat(trial.rejections).isEmpty();
    }

    @Test
    void aMarketThatSomebodyWatchesBeginHasMajorNewsWithinHalfAMinute() {
        CrowdScenario scenario = CrowdScenario.standard(10);
        CrowdTrial trial = new CrowdTrial(Crowd.eventful(scenario, 1, NOON), ALWAYS, NOON).seconds(30);

        String symbol = trial.news.getLast().symbols().getFirst();
        int index = scenario.stocks().stream().map(CrowdStock::symbol).toList().indexOf(symbol);

        double before = (double) scenario.stocks().get(index).instrument().referencePrice();
        assertThat(Math.abs(trial.mid(index) / before - 1)).isBetween(0.008, 0.045);
    }

    @Test
    void anExpensiveInstrumentTradesAtEveryTick() {
        CrowdTrial trial = CrowdTrial.atNoon(oneStock(6_000_000, 0.3), 1);

        assertThat(LongStream.range(0, 300)
                        .map(_ -> trial.seconds(10).book().lastPrice() % 10)
                        .distinct())
                .hasSize(10);
    }

    @Test
    void aCommandAllocatesNothing() {
        SimulatedExchange exchange = new SimulatedExchange(new Crowd(BUSIEST, 1), ALWAYS, NOON, 1);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        exchange.runUntil(NOON + 600_000_000L);
        long commands = exchange.commands();
        long before = threads.getCurrentThreadAllocatedBytes();

        exchange.runUntil(NOON + 7_200_000_000L);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                .as("only news allocate")
                .isLessThan(2 * (exchange.commands() - commands));
    }

    @Test
    void aMarketStaysSaneForAQuarter() {
        assertSaneAfter(92, 0.1);
    }

    static void assertSaneAfter(int days, double speed) {
        Crowd crowd = new Crowd(oneStock(5_000, 0.01), 1);
        crowd.speed(speed);
        CrowdTrial trial = new CrowdTrial(crowd, NEW_YORK, MIDNIGHT);
        CoreView view = trial.exchange.view();
        long money = view.available(1, 1);
        long shares = view.available(1, 2);

        for (int day = 0; day < days; day++) {
            trial.pass(Duration.ofDays(1));
            assertThat(trial.book().lastPrice()).isBetween(1_000L, 25_000L);
            assertThat(view.openOrders()).isZero();
            for (int account = 1; account < trial.exchange.ownAccount(); account++) {
                assertThat(view.available(account, 2) - shares).isBetween(-500_000L, 500_000L);
                assertThat(view.available(account, 1) - money).isBetween(-5_000_000_000L, 5_000_000_000L);
            }
        }
        assertThat(trial.rejections).isEmpty();
        assertThat(trial.news).map(Headline::text).anyMatch(text -> text.startsWith("Acme reports quarterly earnings"));
    }
}
