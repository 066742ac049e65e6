package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.matching.TickTable.Range;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.TickDivisor;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The examples of {@code docs/concepts/rule-book.md} about tick sizes. A tick is a cent until a test divides it. */
class TickRulesTest {
    private static final TickTable REG_NMS = new TickTable(List.of(new Range(0, 1), new Range(10_000, 100)));

    private TestExchange exchange = TestExchange.openWithPriceLimits();
    private int divisor = 1;

    @Test
    void aBuyOrderPaysItsExactTotalRoundedUpOnceAlsoAcrossARestart() {
        exchange.send(w -> w.setFees(0, ACME_USD, 0, 0));
        ticks(100, TickTable.EVERY_TICK);
        place(ALICE, buy(3, 5_040));
        assertThat(exchange.held(ALICE, USD)).isEqualTo(152);

        assertThat(values(place(BOB, sell(1, 5_040)))).containsExactly("51", "51");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(101);
        restart();
        assertThat(values(place(BOB, sell(1, 5_040)))).containsExactly("50", "50");
        assertThat(values(place(BOB, sell(1, 5_040)))).containsExactly("51", "51");
        assertThat(exchange.available(BOB, USD)).isEqualTo(1_000_152);
    }

    @Test
    void nobodyGetsSingleSharesForNothing() {
        ticks(100, TickTable.EVERY_TICK);
        place(BOB, sell(100, 99));

        assertThat(values(place(ALICE, buy(1, 99)))).containsExactly("1", "1");
        assertThat(values(place(ALICE, buy(1, 99)))).containsExactly("1", "1");
    }

    @Test
    void anAmountAndABudgetBuyWhatTheyPayFor() {
        exchange.send(w -> w.setFees(0, ACME_USD, 0, 0));
        ticks(100, TickTable.EVERY_TICK);
        place(BOB, sell(1_000, 30));

        place(
                ALICE,
                buy(0, 0).type(OrderType.MARKET).timeInForce(TimeInForce.IOC).set(OrderField.AMOUNT, 10));
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_033);
        NewOrder.Builder budget = buy(34, 0).timeInForce(TimeInForce.FOK_BUDGET);
        assertThat(reason(place(ALICE, budget.set(OrderField.FUNDS, 10)))).isEqualTo("CANNOT_FILL");
        assertThat(values(place(ALICE, budget.set(OrderField.FUNDS, 11)))).containsExactly("11", "11");
    }

    @Test
    void aTableHasAStepForEachRangeOfPrices() {
        ticks(100, REG_NMS);

        assertThat(place(ALICE, buy(1, 9_999)).getFirst()).startsWith("OrderAccepted");
        assertThat(place(ALICE, buy(1, 10_100)).getFirst()).startsWith("OrderAccepted");
        assertThat(place(ALICE, buy(1, 10_001)))
                .singleElement()
                .asString()
                .contains("allowed=100 ")
                .endsWith("OFF_TICK");
        assertThat(reason(replace(ALICE, 10_001))).isEqualTo("OFF_TICK");
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "STOP_PRICE",
                "OCO_STOP_PRICE",
                "OCO_LIMIT_PRICE",
                "TAKE_PROFIT_PRICE",
                "STOP_LOSS_PRICE",
                "STOP_LOSS_LIMIT_PRICE"
            })
    void everyPriceOfAnOrderIsOnTheGrid(OrderField field) {
        ticks(1, TickTable.of(5));

        assertThat(reason(place(ALICE, buy(1, 1_000).set(field, 1_001)))).isEqualTo("OFF_TICK");
    }

    @Test
    void aTrailingStopIsRoundedAwayFromTheMarket() {
        ticks(1, TickTable.of(5));
        cross(1_000);
        place(BOB, sell(10, 0).type(OrderType.STOP).set(OrderField.TRAILING_DISTANCE, 12));
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10 stop 985");

        cross(1_010);

        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10 stop 995");
    }

    @Test
    void theCollarEndsOnTheGrid() {
        ticks(1, TickTable.of(5));
        cross(1_025);

        assertThat(place(ALICE, buy(1, 1_130)).getFirst()).contains("allowed=1125 ");
        assertThat(place(BOB, sell(1, 920)).getFirst()).contains("allowed=925 ");
    }

    @ParameterizedTest
    @CsvSource({"1002, 1000", "1003, 1005"})
    void anAuctionClearsOnTheGrid(long last, long price) {
        cross(last);
        ticks(1, TickTable.of(5));
        exchange.phase(Phase.OPENING_AUCTION);
        place(ALICE, buy(10, 1_050));
        place(BOB, sell(10, 950));

        exchange.phase(Phase.CONTINUOUS);

        assertThat(book().lastPrice()).isEqualTo(price);
    }

    @Test
    void aCoarserTickCancelsTheOrdersOffItsGrid() {
        place(ALICE, buy(1, 1_000));
        place(ALICE, buy(2, 1_001));
        place(ALICE, buy(3, 1_000).set(OrderField.STOP_LOSS_PRICE, 951));

        List<String> outputs = ticks(1, TickTable.of(5));

        assertThat(outputs).hasSize(3);
        assertThat(outputs.subList(0, 2)).allMatch(output -> output.endsWith("reason=TICK_SIZE"));
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 1 at 1000");
    }

    @Test
    void aFinerTickKeepsOrdersAndMoneyAndRefusesCommandsInTheOldTicks() {
        cross(1_000);
        place(ALICE, buy(10, 999));
        place(BOB, sell(10, 0).type(OrderType.STOP).set(OrderField.TRAILING_DISTANCE, 10));
        long held = exchange.held(ALICE, USD);

        assertThat(ticks(2, TickTable.EVERY_TICK)).singleElement().asString().contains("factor=2 ");
        restart();

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 10 at 1998");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(held);
        assertThat(reason(exchange.sell(BOB, 1, 1_000))).isEqualTo("TICKS_CHANGED");
        assertThat(reason(exchange.replace(BOB, exchange.lastOrderId, order -> order.stopPrice(995))))
                .isEqualTo("TICKS_CHANGED");
        cross(2_001);
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10 stop 1981");
    }

    @Test
    void anOrderWhoseValueWouldOverflowCannotBlockAFinerTick() {
        place(BOB, sell(1, 1L << 61));

        assertThat(ticks(100, TickTable.EVERY_TICK).getFirst()).endsWith("reason=TICK_SIZE");
    }

    @Test
    void aTableMustFitTogetherAndTicksNeverGrow() {
        ticks(4, TickTable.EVERY_TICK);

        assertThat(reason(ticks(2, TickTable.EVERY_TICK))).isEqualTo("INVALID_TICKS");
        assertThat(reason(ticks(6, TickTable.EVERY_TICK))).isEqualTo("INVALID_TICKS");
        assertThat(reason(ticks(4, new TickTable(List.of(new Range(0, 2), new Range(5, 5))))))
                .isEqualTo("INVALID_TICKS");
        assertThat(reason(ticks(4, new TickTable(List.of(new Range(5, 5)))))).isEqualTo("INVALID_TICKS");
    }

    /** The core's own assertions check holds, money and the grid after each command. */
    @Test
    void randomOrdersKeepTheInvariantsWhileTheTicksChange() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 1; i <= 6_000; i++) {
            if (i % 500 == 0) {
                ticks(
                        divisor * random.nextInt(1, 4),
                        new TickTable(List.of(new Range(0, 1), new Range(60L * divisor, random.nextInt(1, 6)))));
                long hash = exchange.core.stateHash();
                restart();
                assertThat(exchange.core.stateHash()).isEqualTo(hash);
            }
            if (i % 100 == 0 || i % 100 == 80) {
                exchange.phase(i % 100 == 0 ? Phase.CONTINUOUS : Phase.OPENING_AUCTION);
            }
            placeRandom(random);
            assertThat(book().violation()).isNull();
        }
        assertThat(exchange.core.view().violation()).isEmpty();
        assertThat(exchange.outputs)
                .filteredOn(output -> output.startsWith("Executed"))
                .hasSizeGreaterThan(1_000);
    }

    private void placeRandom(SplittableRandom random) {
        long price = book().grid().floor(random.nextLong(57L * divisor, 63L * divisor));
        int account = random.nextBoolean() ? ALICE : BOB;
        NewOrder.Builder order = buy(random.nextInt(1, 9), price).side(random.nextBoolean() ? Side.BUY : Side.SELL);
        switch (random.nextInt(8)) {
            case 0 -> place(account, order.type(OrderType.STOP_LIMIT).set(OrderField.TRAILING_BPS, 200));
            case 1 -> place(account, order.price(0).type(OrderType.MARKET).timeInForce(TimeInForce.IOC));
            case 2 -> place(account, order.set(OrderField.OCO_STOP_PRICE, 56L * divisor));
            case 3 -> place(account, order.set(OrderField.DISPLAY_QUANTITY, 1));
            case 4 -> replace(account, price);
            default -> place(account, order);
        }
    }

    private List<String> ticks(int next, TickTable table) {
        List<String> outputs = List.copyOf(exchange.send(w -> w.setTicks(0, ACME_USD, next, table)));
        divisor = outputs.getLast().startsWith("TicksSet") ? next : divisor;
        return outputs;
    }

    private static NewOrder.Builder buy(long lots, long price) {
        return NewOrder.of(ACME_USD).price(price).quantity(lots);
    }

    private static NewOrder.Builder sell(long lots, long price) {
        return buy(lots, price).side(Side.SELL);
    }

    private List<String> place(int account, NewOrder.Builder order) {
        return send(order.build().command(0, account));
    }

    private List<String> replace(int account, long price) {
        exchange.writer.replace(0, account, exchange.lastOrderId).price(price);
        return send(Arrays.copyOf(exchange.buffer.byteArray(), CommandWriter.REPLACE));
    }

    private List<String> send(byte[] command) {
        byte[] named = TickDivisor.name(command, divisor);
        exchange.buffer.putBytes(0, named);
        return exchange.apply(named.length);
    }

    private void cross(long price) {
        place(BOB, sell(1, price));
        place(ALICE, buy(1, price));
    }

    private static List<String> values(List<String> outputs) {
        return outputs.stream()
                .filter(output -> output.startsWith("Executed"))
                .map(output -> output.replaceFirst(".* value=(\\d+) .*", "$1"))
                .toList();
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }

    private OrderBook book() {
        return exchange.core.view().book(ACME_USD);
    }
}
