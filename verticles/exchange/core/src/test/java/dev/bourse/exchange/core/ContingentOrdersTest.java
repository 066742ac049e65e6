package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.protocol.Side.BUY;
import static dev.bourse.exchange.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** One-cancels-other, trailing stop and bracket orders. */
class ContingentOrdersTest {
    private final TestExchange exchange = TestExchange.open();

    @Test
    void theLegsOfAnOcoShareTheirSharesAndTheStopLegSellsWhatIsLeft() {
        exchange.placeWith(ALICE, SELL, 1_000, 110, order -> order.ocoStopPrice(90));
        assertThat(exchange.held(ALICE, ACME)).isEqualTo(1_000);
        exchange.buy(BOB, 400, 110);
        exchange.buy(BOB, 2_000, 89);
        trade(91);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 600 at 110 stop 90");

        trade(90);

        assertThat(exchange.openOrders(ALICE)).isEmpty();
        assertThat(exchange.held(ALICE, ACME)).isEqualTo(0);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000 + 44_000 - 44 + 53_400 - 107);
    }

    @Test
    void anOcoBuyHoldsForItsMoreExpensiveLegAlsoAfterAChange() {
        exchange.placeWith(ALICE, BUY, 100, 90, order -> order.ocoStopPrice(110).ocoLimitPrice(115));
        long id = exchange.lastOrderId;
        assertThat(exchange.held(ALICE, USD)).isEqualTo(11_500 + 23);

        exchange.replace(ALICE, id, change -> change.stopPrice(120));
        assertThat(exchange.held(ALICE, USD)).isEqualTo(12_500 + 25);
        assertThat(reason(exchange.replace(ALICE, id, change -> change.stopPrice(20_000))))
                .isEqualTo("INSUFFICIENT_FUNDS");
        assertThat(reason(exchange.replace(ALICE, id, change -> change.price(120))))
                .isEqualTo("INVALID_OCO");

        trade(119);
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 100 at 90 stop 120");
        trade(120);
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 100 at 125");
    }

    @Test
    void bothLegsEndWithTheDayOrAtTheirExpiry() {
        exchange.placeWith(ALICE, SELL, 5, 110, order -> order.ocoStopPrice(90).timeInForce(TimeInForce.DAY));
        exchange.placeWith(
                ALICE,
                SELL,
                5,
                110,
                order -> order.ocoStopPrice(90).timeInForce(TimeInForce.GTD).expireTime(2_000_000));

        exchange.now = 2_000_000;
        exchange.send(writer -> writer.endDay(1));
        trade(80);

        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_000);
    }

    @Test
    void anAuctionTriggersTheStopLegWhenTradingResumes() {
        exchange.placeWith(ALICE, SELL, 5, 110, order -> order.ocoStopPrice(90).ocoLimitPrice(88));
        exchange.phase(Phase.CLOSING_AUCTION);
        trade(85);
        exchange.phase(Phase.CLOSED);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 5 at 110 stop 90");

        exchange.phase(Phase.CONTINUOUS);

        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 5 at 88");
    }

    @Test
    void aStopLegStillTriggersIfOtherStopsMoveThePriceAwayFirst() {
        exchange.placeWith(ALICE, SELL, 5, 110, order -> order.ocoStopPrice(90).ocoLimitPrice(88));
        exchange.phase(Phase.CLOSING_AUCTION);
        trade(85);
        exchange.sell(BOB, 1, 95);
        exchange.place(
                BOB, BUY, 1, 95, order -> order.orderType(OrderType.STOP_LIMIT).stopPrice(85));
        exchange.phase(Phase.CLOSED);

        exchange.phase(Phase.CONTINUOUS);

        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 5 at 88");
    }

    @Test
    void aTrailingSellFollowsTheHighestPriceAndNeverFalls() {
        exchange.buy(BOB, 10, 50);
        trade(100);
        exchange.placeWith(
                ALICE,
                SELL,
                10,
                0,
                order -> order.orderType(OrderType.STOP)
                        .timeInForce(TimeInForce.IOC)
                        .trailingBps(500));
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 stop 95");

        trade(200);
        trade(191);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 stop 190");

        trade(190);
        assertThat(exchange.openOrders(ALICE)).isEmpty();
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(990);
    }

    @Test
    void aTrailingBuyLowersItsLimitAndReleasesMoney() {
        trade(100);
        exchange.placeWith(
                ALICE,
                BUY,
                100,
                110,
                order -> order.orderType(OrderType.STOP_LIMIT).trailingDistance(5));

        trade(80);

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 100 at 90 stop 85");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(9_000 + 18);
    }

    @Test
    void aRisingSweepDoesNotTriggerTheStopThatItMoves() {
        trade(100);
        exchange.placeWith(
                ALICE,
                SELL,
                10,
                94,
                order -> order.orderType(OrderType.STOP_LIMIT).trailingDistance(5));
        exchange.sell(BOB, 1, 101);
        exchange.sell(BOB, 1, 120);

        exchange.buy(BOB, 2, 120);

        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 114 stop 115");
    }

    @Test
    void aCascadeOfStopLegsMovesATrailingStopOnce() {
        trade(100);
        exchange.placeWith(
                ALICE,
                SELL,
                10,
                94,
                order -> order.orderType(OrderType.STOP_LIMIT).trailingDistance(5));
        exchange.sell(BOB, 1, 101);
        for (long stop : new long[] {101, 102, 103}) {
            exchange.sell(BOB, 1, stop + 1);
            exchange.placeWith(
                    BOB, BUY, 1, 50, order -> order.ocoStopPrice(stop).ocoLimitPrice(stop + 1));
        }

        assertThat(exchange.buy(BOB, 1, 101))
                .filteredOn(output -> output.startsWith("OrderReplaced"))
                .as("three legs and one move")
                .hasSize(4);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 98 stop 99");
    }

    @Test
    void aFillGetsANewExitIfTheOwnerHasEnlargedTheOldOneToTheMaximum() {
        exchange.deposit(ALICE, ACME, OrderRequest.MAX_QUANTITY);
        exchange.placeWith(ALICE, BUY, 10, 100, order -> order.takeProfitPrice(110));
        exchange.sell(BOB, 3, 100);
        exchange.replace(ALICE, exchange.lastOrderId, change -> change.quantity(OrderRequest.MAX_QUANTITY));

        exchange.sell(BOB, 7, 100);

        assertThat(exchange.openOrders(ALICE))
                .containsExactly("SELL " + OrderRequest.MAX_QUANTITY + " at 110", "SELL 7 at 110");
    }

    @Test
    void theExitOfABracketGrowsWithEachFillAndOutlivesTheEntry() {
        exchange.placeWith(
                ALICE, BUY, 10, 100, order -> order.takeProfitPrice(110).stopLossPrice(90));
        long entry = exchange.lastOrderId;
        exchange.sell(BOB, 3, 100);
        exchange.sell(BOB, 4, 100);
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 3 at 100", "SELL 7 at 110 stop 90");

        exchange.cancel(ALICE, entry);

        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 7 at 110 stop 90");
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_000);
    }

    @Test
    void aFillAfterTheExitHasEndedGetsANewExit() {
        exchange.placeWith(ALICE, BUY, 10, 100, order -> order.takeProfitPrice(110));
        exchange.sell(BOB, 3, 100);
        exchange.buy(BOB, 3, 110);

        exchange.sell(BOB, 7, 100);

        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 7 at 110");
    }

    @Test
    void aFillInTheClosingAuctionIsProtectedDespiteTheAccountsLimits() {
        exchange.phase(Phase.CLOSING_AUCTION);
        exchange.placeWith(ALICE, BUY, 10, 100, order -> order.stopLossPrice(90).timeInForce(TimeInForce.DAY));
        exchange.send(writer -> writer.lengthOf(writer.setAccountLimits(1)
                .accountId(ALICE)
                .maxOpenOrders(-1)
                .maxOrdersPerSecond(-1)
                .maxOrderQuantity(-1)
                .maxOrderValue(-1)
                .maxPosition(-1)
                .maxDayVolume(-1)));
        exchange.sell(BOB, 6, 100);

        exchange.phase(Phase.CLOSED);

        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 6 stop 90");
    }

    @Test
    void aFullExchangeHasRoomForTheExit() {
        exchange.send(writer -> writer.lengthOf(writer.setCapacities(1).orders(2)));
        exchange.placeWith(ALICE, BUY, 10, 100, order -> order.takeProfitPrice(110));
        assertThat(reason(exchange.buy(BOB, 1, 50))).isEqualTo("CAPACITY");

        exchange.place(BOB, SELL, 4, 100, order -> order.timeInForce(TimeInForce.IOC));

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 6 at 100", "SELL 4 at 110");
    }

    @Test
    void optionsThatDoNotFitTheOrderAreRejected() {
        trade(100);

        assertThat(rejected(SELL, 110, order -> order.ocoStopPrice(100))).isEqualTo("INVALID_OCO");
        assertThat(rejected(SELL, 110, order -> order.ocoStopPrice(90).displayQuantity(1)))
                .isEqualTo("INVALID_OCO");
        assertThat(rejected(BUY, 90, order -> order.ocoStopPrice(110))).isEqualTo("INVALID_STOP_LIMIT_PRICE");
        assertThat(rejected(SELL, 110, order -> order.trailingDistance(5))).isEqualTo("INVALID_TRAIL");
        assertThat(rejected(SELL, 110, order -> order.takeProfitPrice(120))).isEqualTo("INVALID_BRACKET");
        assertThat(rejected(BUY, 90, order -> order.stopLossPrice(90))).isEqualTo("INVALID_BRACKET");
        assertThat(rejected(BUY, 90, order -> order.takeProfitPrice(Long.MAX_VALUE)))
                .isEqualTo("VALUE_OVERFLOW");
        assertThat(rejected(BUY, 90, order -> order.amount(1_000))).isEqualTo("INVALID_ORDER_AMOUNT");
    }

    private String rejected(Side side, long price, Consumer<PlaceOrderWithOptionsEncoder> options) {
        return reason(exchange.placeWith(ALICE, side, 10, price, options));
    }

    private void trade(long price) {
        exchange.sell(BOB, 1, price);
        exchange.buy(BOB, 1, price);
    }
}
