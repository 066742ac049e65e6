package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

@Label("the limits of an API key")
class KeyLimitsTest {
    private static final long DAY = 86_400_000_000L;
    private static final OrderKey DAY_LIMIT = new OrderKey(7, 0, 10_000, 0);
    private static final OrderKey COLLAR = new OrderKey(8, 0, 0, 200);

    private TestExchange exchange = traded();

    /** An exchange whose last trade was at 100. */
    private static TestExchange traded() {
        TestExchange exchange = TestExchange.open();
        exchange.sell(BOB, 1, 100);
        exchange.buy(ALICE, 1, 100);
        return exchange;
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    @Label("whatever a thief and an accomplice send, the account loses at most the day's value and its fees")
    void theDaysValueBoundsTheLoss(@ForAll long seed) {
        exchange = traded();
        SplittableRandom random = new SplittableRandom(seed);
        List<Long> orders = new ArrayList<>();
        exchange.sell(ALICE, 500, 10_000);
        orders.add(exchange.lastOrderId);
        long before = worth();

        for (int i = 0; i < 300; i++) {
            boolean buy = random.nextBoolean();
            long price = buy ? random.nextLong(100, 500) : random.nextLong(1, 100);
            long lots = random.nextLong(1, 60);
            exchange.send(w -> w.cancelAllOfAccount(0, BOB));
            exchange.place(BOB, buy ? Side.SELL : Side.BUY, random.nextLong(1, 60), price, order -> {});
            NewOrder.Builder order = order(buy ? Side.BUY : Side.SELL, lots, price);
            switch (random.nextInt(7)) {
                case 0 -> replace(DAY_LIMIT, orders.get(random.nextInt(orders.size())), price, lots);
                case 1 -> exchange.cancel(ALICE, orders.get(random.nextInt(orders.size())));
                case 2 -> send(DAY_LIMIT, market(buy ? Side.BUY : Side.SELL, lots));
                case 3 -> send(DAY_LIMIT, order.set(OrderField.STOP_LOSS_PRICE, price - 1));
                case 4 -> send(DAY_LIMIT, order.type(OrderType.STOP_LIMIT).set(OrderField.STOP_PRICE, price));
                case 5 -> SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
                default -> send(DAY_LIMIT, order);
            }
            if (exchange.outputs.stream().anyMatch(each -> each.matches("OrderAccepted .*accountId=1 .*"))) {
                orders.add(exchange.lastOrderId);
            }
            exchange.outputs.clear();
        }

        assertThat(before - worth()).isBetween(1L, 10_100L);
    }

    @Example
    @Label("a sell is worth at least its shares at the market price, however low its limit is")
    void aCheapSellCountsInFull() {
        OrderKey key = new OrderKey(7, 1_000, 0, 0);

        assertThat(send(key, order(Side.SELL, 11, 1)).getFirst())
                .contains("allowed=1000")
                .endsWith("KEY_MAX_ORDER_VALUE");
        assertThat(send(key, order(Side.SELL, 10, 1)).getFirst()).startsWith("OrderAccepted");
    }

    @Example
    @Label("a market order for an auction is worth what it may cost, also after a change, and a collar refuses it")
    void marketOrdersForAuctions() {
        send(DAY_LIMIT, market(Side.BUY, 10).timeInForce(TimeInForce.CLS).set(OrderField.FUNDS, 5_010));
        assertThat(left()).isEqualTo(4_990);
        send(DAY_LIMIT, market(Side.SELL, 10).timeInForce(TimeInForce.CLS));
        assertThat(left()).isEqualTo(3_990);

        exchange.replace(ALICE, exchange.lastOrderId, order -> order.quantity(5));

        assertThat(left()).isEqualTo(4_490);
        assertThat(reason(send(COLLAR, market(Side.BUY, 1).timeInForce(TimeInForce.CLS))))
                .isEqualTo("KEY_NEEDS_PRICE");
    }

    @Example
    @Label("open orders and trades count, cancelled ones do not, and the next day only counts what is open")
    void theDaysValue() {
        send(DAY_LIMIT, order(Side.BUY, 60, 100));
        long first = exchange.lastOrderId;
        assertThat(left()).isEqualTo(4_000);
        exchange.sell(BOB, 10, 100);
        assertThat(left()).isEqualTo(4_000);
        replace(DAY_LIMIT, first, 100, 40);
        assertThat(left()).isEqualTo(6_000);
        assertThat(reason(replace(DAY_LIMIT, first, 100, 101))).isEqualTo("KEY_MAX_DAY_VALUE");

        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
        assertThat(left()).isEqualTo(6_000);
        exchange.now += DAY;
        assertThat(left()).isEqualTo(7_000);
        exchange.cancel(ALICE, first);
        assertThat(left()).isEqualTo(10_000);
    }

    @Example
    @Label("neither a dry run nor an order that the book rejects uses anything, or leaves it to the next order")
    void whatIsNotPlacedIsNotCounted() {
        exchange.sell(BOB, 1, 100);

        apply(DAY_LIMIT.limit(order(Side.BUY, 50, 99).build().dryRun(0, ALICE)));
        assertThat(reason(send(DAY_LIMIT, order(Side.BUY, 50, 100).set(OrderField.POST_ONLY, 1))))
                .isEqualTo("WOULD_TRADE");
        exchange.buy(ALICE, 50, 99);

        assertThat(left()).isEqualTo(10_000);
    }

    @Example
    @Label("the collar applies to limits, market orders, changes and every stop leg")
    void theCollar() {
        exchange.sell(BOB, 5, 102);
        exchange.sell(BOB, 5, 103);

        assertThat(send(COLLAR, order(Side.BUY, 1, 103)).getFirst()).contains("allowed=102");
        assertThat(send(COLLAR, order(Side.SELL, 1, 97)).getFirst()).contains("allowed=98");
        assertThat(reason(send(COLLAR, market(Side.BUY, 6)))).isEqualTo("KEY_PRICE_COLLAR");
        NewOrder.Builder bracket = order(Side.BUY, 1, 99).set(OrderField.STOP_LOSS_PRICE, 90);
        assertThat(reason(send(COLLAR, bracket))).isEqualTo("KEY_NEEDS_PRICE");
        assertThat(reason(send(COLLAR, bracket.set(OrderField.STOP_LOSS_LIMIT_PRICE, 80))))
                .isEqualTo("KEY_PRICE_COLLAR");
        assertThat(reason(send(COLLAR, order(Side.SELL, 1, 110).set(OrderField.OCO_STOP_PRICE, 90))))
                .isEqualTo("KEY_NEEDS_PRICE");
        exchange.sell(ALICE, 1, 120);
        assertThat(reason(replace(COLLAR, exchange.lastOrderId, 97, 1))).isEqualTo("KEY_PRICE_COLLAR");
        assertThat(send(COLLAR, market(Side.BUY, 5))).anyMatch(output -> output.startsWith("Executed"));
    }

    @Example
    @Label("an account that uses ever new keys has a share of their table, which the next day frees")
    void keysHaveAShare() {
        exchange.send(w -> w.lengthOf(w.setCapacities(0).accounts(80)));
        exchange.sell(BOB, 100, 100);
        int keys = 0;
        while (send(new OrderKey(++keys, 0, 1_000, 0), order(Side.BUY, 1, 100)).size() > 1) {
            assertThat(keys).isLessThan(10);
        }

        assertThat(exchange.outputs.getLast()).endsWith("SHARE_USED");
        exchange.now += DAY;
        assertThat(send(new OrderKey(keys, 0, 1_000, 0), order(Side.BUY, 1, 100)))
                .hasSize(3);
    }

    /** What Alice owns, with her shares at 100. */
    private long worth() {
        return exchange.available(ALICE, USD)
                + exchange.held(ALICE, USD)
                + 100 * (exchange.available(ALICE, ACME) + exchange.held(ALICE, ACME));
    }

    /** What is left of the day's limit. */
    private long left() {
        String rejected = send(DAY_LIMIT, order(Side.BUY, 2_000, 10)).getFirst();
        return Long.parseLong(rejected.replaceFirst(".* allowed=(\\d+) .*KEY_MAX_DAY_VALUE", "$1"));
    }

    private static NewOrder.Builder order(Side side, long lots, long price) {
        return NewOrder.of(ACME_USD).side(side).quantity(lots).price(price);
    }

    private static NewOrder.Builder market(Side side, long lots) {
        return order(side, lots, 0).type(OrderType.MARKET).timeInForce(TimeInForce.IOC);
    }

    private List<String> send(OrderKey key, NewOrder.Builder order) {
        return apply(key.limit(order.build().command(0, ALICE)));
    }

    private List<String> replace(OrderKey key, long orderId, long price, long lots) {
        exchange.writer.replace(0, ALICE, orderId).price(price).quantity(lots);
        return apply(key.limit(Arrays.copyOf(exchange.buffer.byteArray(), CommandWriter.REPLACE)));
    }

    private List<String> apply(byte[] command) {
        exchange.buffer.putBytes(0, command);
        return exchange.apply(command.length);
    }
}
