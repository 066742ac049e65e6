package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.protocol.Side.BUY;
import static dev.bourse.exchange.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Orders for an amount of money, and dry runs. */
class AmountsAndDryRunsTest {
    private final TestExchange exchange = TestExchange.open();

    @Test
    void aMarketBuyGetsAsManyLotsAsTheAmountPaysForWithTheFee() {
        exchange.sell(BOB, 10, 100);
        exchange.sell(BOB, 100, 200);

        assertThat(exchange.placeWith(
                                ALICE,
                                BUY,
                                0,
                                0,
                                order -> market(order).amount(3_005).dryRun(Flag.YES))
                        .getLast())
                .contains("quantity=19 ");
        exchange.placeWith(ALICE, BUY, 0, 0, order -> market(order).amount(3_006));

        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_020);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000 - 3_006);
    }

    @Test
    void aMarketSellIsWorthAtMostTheAmount() {
        exchange.buy(BOB, 10, 100);
        exchange.buy(BOB, 100, 50);

        exchange.placeWith(ALICE, SELL, 0, 0, order -> market(order).amount(1_149));

        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_000 - 12);
    }

    @Test
    void rejectionsOfAnAmountDoNotRevealHiddenQuantity() {
        exchange.place(BOB, BUY, 5_000, 100, order -> order.displayQuantity(10));

        List<String> reasons = LongStream.of(5_000, 5_001)
                .mapToObj(guess -> reason(exchange.placeWith(
                        ALICE,
                        SELL,
                        0,
                        0,
                        order -> market(order).amount(900_000).minimumQuantity(guess))))
                .toList();

        assertThat(reasons).containsOnly("INVALID_MINIMUM_QUANTITY");
    }

    @Test
    void theValueOfAnExitDoesNotRevealHiddenQuantity() {
        exchange.place(BOB, SELL, 500, 100, order -> order.displayQuantity(10));

        List<String> reasons = LongStream.of(499, 500)
                .mapToObj(guess -> reason(exchange.placeWith(
                        ALICE,
                        BUY,
                        0,
                        0,
                        order -> market(order).amount(900_000).funds(1).takeProfitPrice(Money.MAX / guess))))
                .toList();

        assertThat(reasons).containsOnly("INSUFFICIENT_FUNDS");
    }

    @Test
    void aLimitOrderGetsItsQuantityFromItsPrice() {
        exchange.placeWith(ALICE, BUY, 0, 100, order -> order.amount(10_000));

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 99 at 100");
        assertThat(reason(exchange.placeWith(ALICE, BUY, 0, 100, order -> order.amount(99))))
                .isEqualTo("INVALID_ORDER_AMOUNT");
    }

    @Test
    void aDryRunHasTheFillsOfTheRealOrder() {
        exchange.sell(BOB, 10, 100);
        exchange.sell(BOB, 10, 105);

        assertThat(exchange.placeWith(ALICE, BUY, 25, 110, order -> order.dryRun(Flag.YES)))
                .containsExactly(
                        "FillPreviewed price=100 quantity=10",
                        "FillPreviewed price=105 quantity=10",
                        "OrderPreviewed quantity=25 filled=20 remaining=5 value=2050 fee=5 held=2756 margin=0"
                                + " baseFee=0");

        exchange.buy(ALICE, 25, 110);
        assertThat(exchange.available(ALICE, USD) + exchange.held(ALICE, USD)).isEqualTo(1_000_000 - 2_055);
    }

    @Test
    void aDryRunLeavesTheSameStateAsARejectedCommand() {
        TestExchange other = TestExchange.open();
        other.cancel(ALICE, 99);

        exchange.placeWith(
                ALICE,
                BUY,
                5,
                100,
                order -> order.clientOrderId("a").takeProfitPrice(110).dryRun(Flag.YES));

        assertThat(exchange.core.stateHash()).isEqualTo(other.core.stateHash());
    }

    @Test
    void aDryRunCannotTellAnIcebergFromAPlainOrder() {
        TestExchange plain = TestExchange.open();
        plain.sell(BOB, 10, 100);
        exchange.place(BOB, SELL, 500, 100, order -> order.displayQuantity(10));
        List<Consumer<PlaceOrderWithOptionsEncoder>> probes = List.of(
                order -> order.price(100),
                order -> order.price(100).timeInForce(TimeInForce.FOK),
                order -> order.price(100).minimumQuantity(11),
                order -> order.timeInForce(TimeInForce.FOK_BUDGET).funds(9_000),
                order -> market(order).funds(2_000),
                order -> market(order).selfTradePrevention(SelfTradePrevention.CANCEL_RESTING),
                order -> market(order).quantity(0).amount(9_000));

        for (Consumer<PlaceOrderWithOptionsEncoder> probe : probes) {
            Consumer<PlaceOrderWithOptionsEncoder> dryRun = probe.andThen(order -> order.dryRun(Flag.YES));
            assertThat(exchange.placeWith(ALICE, BUY, 50, 0, dryRun))
                    .isEqualTo(plain.placeWith(ALICE, BUY, 50, 0, dryRun));
        }
    }

    @Test
    void aDryRunInAnAuctionHasNoFills() {
        exchange.sell(BOB, 10, 100);
        exchange.phase(Phase.OPENING_AUCTION);

        assertThat(exchange.placeWith(ALICE, BUY, 5, 100, order -> order.dryRun(Flag.YES)))
                .containsExactly(
                        "OrderPreviewed quantity=5 filled=0 remaining=5 value=0 fee=0 held=501 margin=0 baseFee=0");
    }

    private static PlaceOrderWithOptionsEncoder market(PlaceOrderWithOptionsEncoder order) {
        return order.orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC);
    }
}
