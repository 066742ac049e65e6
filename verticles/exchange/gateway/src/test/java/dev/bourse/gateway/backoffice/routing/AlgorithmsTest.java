package dev.bourse.gateway.backoffice.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.backoffice.routing.Faults.Fault;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each algorithm meets its benchmark on the simulated market, can be changed, and survives its gateway. */
class AlgorithmsTest {
    private static final boolean ALL = Boolean.getBoolean("bourse.all");
    private static final PrometheusTelemetry TELEMETRY = new PrometheusTelemetry();
    private static final Set<String> COSTS = new TreeSet<>();
    private static final String TWAP = "algorithm=twap side=buy quantity=100 durationSeconds=100 intervalSeconds=10";
    private static final String ICEBERG = "algorithm=iceberg quantity=100 displayQuantity=10 durationSeconds=600";

    private AlgorithmMarket market = new AlgorithmMarket(1, TELEMETRY);

    @AfterAll
    static void writeTheCostsForTheBenchmarks() throws IOException {
        Files.write(Path.of("target", "algorithms.txt"), COSTS);
        TELEMETRY.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"buy", "sell"})
    void twapTradesEvenlyAndNearTheAveragePriceOverTime(String side) {
        market.start("algorithm=twap quantity=3000 durationSeconds=600 side=" + side);
        for (int minute = 1; minute <= 10; minute++) {
            market.run(60, 20);
            assertThat(market.traded()).isEqualTo(300L * minute);
        }

        double twap =
                market.middles.stream().mapToDouble(middle -> middle).average().orElseThrow();
        assertThat(market.status()).isEqualTo("filled");
        assertThat(costBps(twap)).isBetween(-3.0, 3.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"buy", "sell"})
    void aSweepOfTheSameQuantityCostsMore(String side) {
        double arrival = market.middle();
        market.start("quantity=3000 side=" + side);
        market.run(1, 0);

        assertThat(market.status()).isEqualTo("filled");
        assertThat(costBps(arrival)).isGreaterThan(3);
    }

    /** The schedules do not depend on the side, and the tests above have both. */
    static List<String> sides() {
        return ALL ? List.of("buy", "sell") : List.of("sell");
    }

    @ParameterizedTest
    @MethodSource("sides")
    void vwapLearnsTheVolumeOfTheDayBeforeAndTradesNearTheAveragePriceByVolume(String side) {
        List<Integer> activity = List.of(6, 1, 3);
        activity.forEach(commands -> market.run(900, commands));
        market.now += (86_400 - 2_700) * AlgorithmMarket.SECOND;

        market.start("algorithm=vwap quantity=3000 durationSeconds=2700 intervalSeconds=20 side=" + side);
        for (int commands : activity) {
            long before = market.traded();
            market.run(900, commands);
            assertThat(market.traded() - before).isCloseTo(300L * commands, within(150L));
        }

        assertThat(market.status()).isEqualTo("filled");
        assertThat(costBps(vwap())).isBetween(-3.0, 3.0);
    }

    @ParameterizedTest
    @MethodSource("sides")
    void povKeepsItsShareOfAChangingVolumeAndNeverExceedsIt(String side) {
        market.start("algorithm=pov quantity=9000 durationSeconds=900 participationBps=1000 side=" + side);
        for (int commands : List.of(40, 0, 5, 20)) {
            market.run(120, commands);
            assertThat(market.traded()).isLessThanOrEqualTo(volume() / 10);
            market.run(5, 0);
            assertThat(market.traded()).isEqualTo(volume() / 10);
        }

        assertThat(costBps(vwap())).isBetween(-3.0, 3.0);
    }

    @ParameterizedTest
    @MethodSource("sides")
    void anIcebergShowsOneSliceInEachIntervalAndGetsItsPriceOrBetter(String side) {
        Supplier<String> atTheMiddle = () -> "price=" + BigDecimal.valueOf((long) market.middle(), 2);
        market.start(ICEBERG + " quantity=1000 side=" + side + " " + atTheMiddle.get());
        for (int second = 0; second < 600; second += 30) {
            market.run(30, 20);
            market.change(atTheMiddle.get());
        }

        assertThat(market.traded())
                .isGreaterThan(500)
                .hasToString(market.order().getString("filledQuantity"));
        assertThat(market.resting()).isZero();
        assertThat(market.children)
                .allMatch(child -> child.quantity() <= 10)
                .map(child -> child.createdMicros() / (5 * AlgorithmMarket.SECOND))
                .doesNotHaveDuplicates();
        double atItsPrices = (double) market.children.stream()
                .mapToLong(child -> child.filled() * child.price())
                .sum();
        assertThat(costBps(atItsPrices / market.traded())).isLessThanOrEqualTo(0);
    }

    @Test
    void afterAPauseOrAChangeTheRestIsSpreadOverTheRemainingTime() {
        market.start(TWAP);
        market.run(20, 5);
        market.change("paused=true");
        market.run(40, 5);
        market.change("paused=false");
        market.run(15, 5);
        market.change("quantity=75 durationSeconds=110");
        market.run(40, 5);

        assertThat(market.children).map(Order::filled).containsExactly(10L, 10L, 20L, 20L, 5L, 5L, 5L);
    }

    @Test
    void anOutageOfAllGatewaysIsNotFollowedByABurst() {
        market.start(TWAP);
        market.run(10, 5);
        market.now += 60 * AlgorithmMarket.SECOND;
        market.run(30, 5);

        assertThat(market.children).map(Order::filled).containsExactly(10L, 30L, 30L, 30L);
    }

    @Test
    void aChangeAndACancellationWithdrawTheRestingSliceAtOnce() {
        market.start(ICEBERG + " side=buy price=90");
        market.run(1, 0);
        market.change("price=91");
        assertThat(market.resting()).isZero();
        market.run(5, 0);
        market.cancel();
        assertThat(market.resting()).isZero();
        market.run(20, 0);

        assertThat(market.children).map(Order::price).containsExactly(9_000L, 9_100L);
    }

    @Test
    void anOrderWaitsDuringAHaltPausesAtARiskLimitAndExpiresAtItsEnd() {
        market.send(market.writer.changePhase(1, 1, Phase.HALTED));
        market.send(market.writer.lengthOf(market.writer
                .setAccountLimits(1)
                .accountId(AlgorithmMarket.TRADER)
                .maxOrderQuantity(5)));
        market.start(TWAP);
        market.run(10, 0);
        assertThat(market.status()).isEqualTo("running no-liquidity");

        market.send(market.writer.changePhaseImmediately(1, 1, Phase.CONTINUOUS));
        market.run(10, 0);
        assertThat(market.status()).startsWith("paused ");

        market.run(81, 0);
        assertThat(market.status()).startsWith("expired");
        assertThat(market.traded()).isZero();
    }

    @Test
    void theCoreRejectsTheSliceOfAPausedGatewayAfterAnotherOneHasReplacedIt() {
        market.start("side=buy quantity=10");
        market.exchangeFaults.set(() -> Fault.LATE_CALL);
        market.run(1, 0);
        market.exchangeFaults.set(() -> Fault.NONE);
        market.run(4, 0);
        market.exchangeFaults.resume();

        assertThat(market.decisions())
                .map(each -> each.getJsonArray("results").getJsonObject(0).getString("status"))
                .containsExactly("missed", "done");
        assertThat(market.traded()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"0, filled", "6000, failed unknown-outcome"})
    void aSliceWithoutAnAnswerIsNotRepeatedEvenIfItsEventsAreGone(int ownOrders, String status) {
        market.start("side=buy quantity=10");
        market.exchangeFaults.set(() -> Fault.LOST_ANSWER);
        // Only the account's own events can push out those of the slice.
        market.run(1, 6_000);
        for (int i = 0; i < ownOrders; i++) {
            market.miss();
        }
        market.exchangeFaults.set(() -> Fault.NONE);
        market.run(10, 0);

        assertThat(market.status()).isEqualTo(status);
        assertThat(market.traded()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"twap", "vwap", "pov participationBps=2000", "iceberg displayQuantity=10 price=100.30"})
    void gatewaysThatDieAndPauseAtAnyPointPlaceNoChildTwiceAndLoseNone(String algorithm) {
        for (int seed = 0; seed < (ALL ? 5 : 2); seed++) {
            market = new AlgorithmMarket(seed, TELEMETRY);
            market.start("side=buy quantity=200 durationSeconds=120 intervalSeconds=2 algorithm=" + algorithm);
            runWithFaults(new Random(seed));
            market.run(60, 5);

            assertThat(market.order().getString("filledQuantity")).isEqualTo("200");
            assertThat(market.traded()).isEqualTo(200);
            assertThat(market.decisions())
                    .allMatch(each -> each.getBoolean("verified"))
                    .map(each -> each.getJsonArray("results").getJsonObject(0).getString("orderId", ""))
                    .filteredOn(id -> !id.isEmpty())
                    .isEqualTo(market.children.stream()
                            .map(child -> String.valueOf(child.id()))
                            .toList());
        }
    }

    @Test
    void aSweepIsRoutedAgainIfAnotherTraderWasFaster() {
        market.start("side=buy quantity=10");
        market.exchangeFaults.set(() -> Fault.LATE_CALL);
        market.run(1, 0);
        market.writer
                .place(1, 1, 1)
                .side(Side.BUY)
                .orderType(OrderType.MARKET)
                .timeInForce(TimeInForce.IOC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .quantity(2_000);
        market.send(CommandWriter.PLACE);
        market.exchangeFaults.set(() -> Fault.NONE);
        market.exchangeFaults.resume();
        market.run(1, 0);

        assertThat(market.children).map(Order::filled).containsExactly(0L, 10L);
    }

    @Test
    void aChangedRecordIsNotVerifiedEvenIfItGivesTheSameDecision() {
        market.start("side=buy quantity=10");
        market.run(1, 0);
        market.store.decisions.replaceAll((number, old) -> new ParentStore.Sealed(
                number, old.content().replace("\"feeBps\":10", "\"feeBps\":11"), old.seal(), old.results()));

        assertThat(market.decisions()).map(each -> each.getBoolean("verified")).containsExactly(false);
    }

    private void runWithFaults(Random random) {
        List<Faults> all = List.of(market.store.faults, market.exchangeFaults);
        all.forEach(faults -> faults.set(() -> random.nextBoolean() ? Fault.NONE : Fault.values()[random.nextInt(5)]));
        for (int second = 0; second < 60; second++) {
            market.run(1, 10);
            switch (random.nextInt(6)) {
                case 0 -> market.store.faults.resume();
                case 1 -> market.exchangeFaults.resume();
                case 2 -> market.change("intervalSeconds=" + random.nextInt(1, 3));
                default -> {}
            }
        }
        all.forEach(faults -> faults.set(() -> Fault.NONE));
        all.forEach(Faults::resume);
    }

    private long volume() {
        return market.executions.stream().mapToLong(each -> each.quantity()).sum() / 2;
    }

    private double vwap() {
        return market.executions.stream().mapToLong(each -> each.value()).sum() / 2.0 / volume();
    }

    /** How much worse the order's price is than a benchmark in ticks. */
    private double costBps(double benchmark) {
        JsonObject order = market.order();
        double ticks = new BigDecimal(order.getString("averagePrice"))
                .movePointRight(2)
                .doubleValue();
        double bps = (ticks / benchmark - 1) * (order.getString("side").equals("buy") ? 10_000 : -10_000);
        COSTS.add("%s %s %d: %.1f bps"
                .formatted(order.getString("algorithm"), order.getString("side"), market.traded(), bps));
        return bps;
    }
}
