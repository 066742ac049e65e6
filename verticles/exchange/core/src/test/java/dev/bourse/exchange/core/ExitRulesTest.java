package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.protocol.Side.BUY;
import static dev.bourse.exchange.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.Bounds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The examples of "Reduce-only orders and exits" in {@code docs/concepts/orders.md}, in cents. Sam has no shares. */
class ExitRulesTest {
    private static final int SAM = 3;
    private static final int OTHER_INSTRUMENT = 8;

    private TestExchange exchange = new TestExchange();

    @Test
    void aSaleUsesTheSharesOfAnExitWhichShrinksAndEndsWithThePosition() {
        buyWithBracket(10, 1100, 900);
        exchange.buy(BOB, 10, 1000);

        exchange.sell(SAM, 5, 1000);
        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 5 at 1100 stop 900");
        assertThat(exchange.held(SAM, ACME)).isEqualTo(5);
        assertThat(reason(exchange.sell(SAM, 6, 1000))).isEqualTo("INSUFFICIENT_SHARES");

        assertThat(exchange.sell(SAM, 5, 1000).getLast()).endsWith("reason=POSITION_CLOSED");
        assertThat(exchange.openOrders(SAM)).isEmpty();
    }

    @Test
    void aCancelledSaleLeavesTheWholeExitInTheBook() {
        buyWithBracket(10, 1100, 900);
        exchange.sell(SAM, 10, 1050);
        restart();

        exchange.cancel(SAM, exchange.lastOrderId);
        exchange.buy(BOB, 20, 1100);

        assertThat(position()).isZero();
    }

    @Test
    void aStopLossTakesItsSharesBackFromARestingSale() {
        for (long takeProfit : new long[] {0, 1100}) {
            begin();
            buyWithBracket(10, takeProfit, 950);
            exchange.sell(SAM, 4, 1050);
            restart();
            exchange.buy(BOB, 20, 940);

            assertThat(trade(950)).anyMatch(output -> output.endsWith("reason=EXIT_REACHED"));
            assertThat(position()).isZero();
            assertThat(exchange.openOrders(SAM)).isEmpty();
        }
    }

    @Test
    void oneBuyerCannotGetTheSameSharesFromASaleAndFromItsExit() {
        buyWithBracket(10, 1060, 900);
        exchange.sell(SAM, 6, 1050);

        exchange.buy(BOB, 30, 1070);

        assertThat(position()).isZero();
        assertThat(exchange.openOrders(BOB)).containsExactly("BUY 20 at 1070");
    }

    @Test
    void aTradeBeyondTheTakeProfitWinsOverASaleAtAHigherPrice() {
        buyWithBracket(10, 1050, 900);
        exchange.sell(SAM, 5, 1090);

        trade(1050);
        assertThat(exchange.openOrders(SAM)).hasSize(2);
        trade(1051);

        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 10 at 1050 stop 900");
        assertThat(exchange.held(SAM, ACME)).isEqualTo(10);
    }

    @Test
    void theExitOfTheOldestBracketShrinksFirst() {
        buyWithBracket(10, 1100, 900);
        buyWithBracket(10, 1090, 910);
        exchange.buy(BOB, 13, 1000);

        exchange.sell(SAM, 13, 1000);

        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 7 at 1090 stop 910");
    }

    @Test
    void aDryRunAndARejectedSaleLeaveTheExitAlone() {
        buyWithBracket(10, 1100, 900);

        assertThat(exchange.placeWith(SAM, SELL, 5, 1000, order -> order.dryRun(Flag.YES)))
                .singleElement()
                .asString()
                .startsWith("OrderPreviewed");
        assertThat(reason(exchange.place(SAM, SELL, 5, 1000, order -> order.timeInForce(TimeInForce.FOK))))
                .isEqualTo("CANNOT_FILL");
    }

    @Test
    void aSaleInAnAuctionCountsItsSharesOnce() {
        buyWithBracket(10, 1010, 900);
        exchange.phase(Phase.OPENING_AUCTION);
        exchange.sell(SAM, 4, 1000);
        exchange.buy(BOB, 20, 1000);

        exchange.phase(Phase.CONTINUOUS);

        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 6 at 1010 stop 900");
    }

    @Test
    void aStopAndATargetThatOnlyReduceShareOnePosition() {
        exchange.deposit(SAM, ACME, 10);
        assertThat(reason(target(SELL, 11, 1050))).isEqualTo("EXCEEDS_POSITION");
        target(SELL, 10, 1050);
        stop(SELL, 10, 950);

        exchange.buy(BOB, 4, 1050);
        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 6 at 1050", "SELL 6 stop 950");

        exchange.buy(BOB, 20, 940);
        trade(950);
        assertThat(position()).isZero();
        assertThat(exchange.openOrders(SAM)).isEmpty();
    }

    @Test
    void theExitOfAShortPositionFollowsItAndNeverBuysMore() {
        exchange.buy(BOB, 10, 1000);
        exchange.placeWith(SAM, SELL, 10, 1000, order -> order.sellShort(Flag.YES));
        target(BUY, 10, 950);
        exchange.buy(SAM, 4, 960);

        exchange.sell(BOB, 2, 960);
        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 8 at 950", "BUY 2 at 960");

        exchange.sell(BOB, 30, 940);
        assertThat(position()).isZero();
        assertThat(exchange.openOrders(SAM)).isEmpty();
    }

    @Test
    void aShortSaleReversesThePositionAndEndsItsExit() {
        buyWithBracket(10, 1100, 900);
        exchange.buy(BOB, 20, 1000);

        exchange.placeWith(SAM, SELL, 20, 1000, order -> order.sellShort(Flag.YES));

        assertThat(position()).isEqualTo(-10);
        assertThat(exchange.openOrders(SAM)).isEmpty();
    }

    @Test
    void aWithdrawalOfFreedSharesShrinksASuspendedExit() {
        buyWithBracket(10, 1100, 900);
        exchange.sell(SAM, 4, 1050);

        exchange.withdrawn(SAM, ACME, 3);

        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 7 at 1100 stop 900", "SELL 4 at 1050");
    }

    @Test
    void noSequenceOfOrdersOversellsOrLeavesAReachedStopWaiting() {
        Random random = new Random(Long.getLong("bourse.seed", 1));
        int sequences = Boolean.getBoolean("bourse.all") ? 100 : 20;
        for (int sequence = 0; sequence < sequences; sequence++) {
            begin();
            for (int step = 0; step < 200; step++) {
                act(random);
                long last = exchange.core.view().book(ACME_USD).lastPrice();
                assertThat(position()).isNotNegative();
                assertThat(exchange.openOrders(SAM))
                        .filteredOn(order -> order.contains(" stop "))
                        .allMatch(order -> Long.parseLong(order.replaceFirst(".* ", "")) < last);
            }
        }
    }

    /** Each of the stops sells one share, and all targets shrink after it. */
    @Test
    void theChangesOfExitsCountTowardsTheBudget() {
        exchange.send(w -> w.setBounds(0, ACME_USD, new Bounds(0, 100, 20, 100, 4)));
        exchange.deposit(SAM, ACME, 500);
        for (int i = 0; i < Exits.MAX_ORDERS / 2; i++) {
            stop(SELL, 1, 999);
        }
        for (int i = 0; i < Exits.MAX_ORDERS / 2; i++) {
            target(SELL, 500, 1050);
        }
        exchange.buy(BOB, 50, 999);

        assertThat(exchange.sell(ALICE, 1, 999)).hasSizeLessThan(8 * 104);
        for (int slice = 0; slice < 100; slice++) {
            assertThat(exchange.tick()).hasSizeLessThan(8 * 104);
        }
        assertThat(position()).isEqualTo(451);
    }

    @Test
    void oneOrderThatClosesManyPositionsLeavesTheirExitsToSlices() {
        for (int account = 10; account < 110; account++) {
            open(account);
            exchange.deposit(account, ACME, 1);
            exchange.sell(account, 1, 1000);
            for (int i = 0; i < Exits.MAX_ORDERS; i++) {
                exchange.placeWith(account, SELL, 1, 1050, order -> order.reduceOnly(Flag.YES));
            }
        }

        assertThat(exchange.buy(BOB, 100, 1000).size()).isLessThan(8_800);
        restart();
        assertThat(exchange.buy(BOB, 100, 1060)).noneMatch(output -> output.startsWith("Executed"));

        finishSlices();
        assertThat(exchange.core.view().openOrders()).isEqualTo(1);
    }

    @Test
    void exitsThatExceedTheirPositionTogetherDoNotStayInTheBook() {
        sellShort(SAM, 10);
        target(BUY, 5, 950);
        target(BUY, 5, 940);

        exchange.deposit(SAM, ACME, 4);
        exchange.sell(BOB, 30, 940);

        assertThat(position()).isZero();
    }

    @Test
    void anExitMakesRoomForAnotherBuyWhenItsPositionShrinksWithoutATrade() {
        sellShort(SAM, 20);
        target(BUY, 10, 940);
        exchange.buy(SAM, 10, 950);

        exchange.deposit(SAM, ACME, 10);
        restart();
        exchange.sell(BOB, 30, 940);

        assertThat(position()).isZero();
    }

    @Test
    void anExitThatReturnsDoesNotTradeWithOneWhosePositionTheSameOrderHasClosed() {
        addOtherInstrument();
        sellShort(SAM, 10);
        open(10);
        exchange.deposit(10, ACME, 10);
        exchange.sell(10, 10, 1050);
        exchange.placeWith(10, SELL, 10, 990, order -> order.reduceOnly(Flag.YES));
        target(BUY, 10, 990);
        exchange.place(10, BUY, 10, 1000, order -> order.instrumentId(OTHER_INSTRUMENT));
        exchange.place(SAM, BUY, 10, 1000, order -> order.instrumentId(OTHER_INSTRUMENT));

        exchange.place(BOB, SELL, 20, 1000, order -> order.instrumentId(OTHER_INSTRUMENT));

        assertThat(position()).isZero();
    }

    @Test
    void aSliceDoesNotTradeWithAnExitWhosePositionAnAuctionHasJustClosed() {
        addOtherInstrument();
        exchange.send(w -> w.setPriceBands(0, OTHER_INSTRUMENT, 100, 500, 1000));
        exchange.send(w -> w.setBounds(0, ACME_USD, new Bounds(0, 100, 20, 10, 4)));
        sellShort(SAM, 10);
        target(BUY, 10, 990);
        for (int i = 0; i < 10; i++) {
            exchange.buy(ALICE, 1, 995);
        }
        exchange.place(BOB, SELL, 10, 1015, order -> order.instrumentId(OTHER_INSTRUMENT));
        exchange.place(SAM, BUY, 10, 1015, order -> order.instrumentId(OTHER_INSTRUMENT));
        exchange.sell(BOB, 20, 990);
        assertThat(position()).isEqualTo(-10);

        exchange.now += 2 * TestExchange.TWO_MINUTES;
        finishSlices();

        assertThat(position()).isZero();
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10 at 990");
    }

    @Test
    void nothingTradesWhileExitsInTheBookExceedTheirPositions() {
        for (boolean inAuction : new boolean[] {false, true}) {
            begin();
            addOtherInstrument();
            exchange.send(w -> w.setBounds(0, ACME_USD, new Bounds(0, 100, 20, 10, 4)));
            for (int account = 10; account < 20; account++) {
                open(account);
                sellShort(account, 20);
                for (int i = 0; i < 20; i++) {
                    exchange.placeWith(account, BUY, 1, 990, order -> order.reduceOnly(Flag.YES));
                }
                exchange.place(account, BUY, 20, 1000, order -> order.instrumentId(OTHER_INSTRUMENT));
            }
            if (inAuction) {
                exchange.phase(Phase.OPENING_AUCTION);
            }

            exchange.place(BOB, SELL, 200, 1000, order -> order.instrumentId(OTHER_INSTRUMENT));
            restart();
            assertThat(exchange.place(BOB, SELL, 1, 990, order -> order.timeInForce(TimeInForce.FOK))
                            .getLast())
                    .contains(inAuction ? "PHASE_REFUSES_ORDER_TYPE" : "MAX_TRADES");
            exchange.sell(BOB, 200, 990);
            exchange.phase(Phase.CONTINUOUS);
            finishSlices();

            assertThat(exchange.openOrders(BOB)).containsExactly("SELL 200 at 990");
            assertThat(exchange.core.view().openOrders()).isEqualTo(1);
        }
    }

    @Test
    void aStopLossTakesItsSharesBackFromManyOrdersInSlices() {
        exchange.send(w -> w.setBounds(0, ACME_USD, new Bounds(0, 100, 20, 10, 4)));
        exchange.deposit(SAM, ACME, 500);
        stop(SELL, 500, 950);
        for (int i = 0; i < 500; i++) {
            exchange.sell(SAM, 1, 1050);
        }
        exchange.buy(BOB, 500, 940);

        assertThat(trade(950).size()).isLessThan(2 * Exits.MAX_ORDERS);
        finishSlices();

        assertThat(position()).isZero();
    }

    @Test
    void closingTwiceClosesOnce() {
        sellShort(SAM, 10);
        exchange.sell(BOB, 50, 1000);

        assertThat(reason(close(SELL))).isEqualTo("EXCEEDS_POSITION");
        close(BUY);
        assertThat(reason(close(BUY))).isEqualTo("EXCEEDS_POSITION");

        assertThat(position()).isZero();
    }

    @Test
    void closingTakesThePositionAsItIsAndEndsItsExits() {
        buyWithBracket(10, 1100, 900);
        exchange.buy(BOB, 50, 1000);
        exchange.sell(SAM, 4, 1000);

        close(SELL);

        assertThat(position()).isZero();
        assertThat(exchange.openOrders(SAM)).isEmpty();
    }

    @Test
    void closingTwiceInAnAuctionClosesOnce() {
        sellShort(SAM, 10);
        exchange.phase(Phase.OPENING_AUCTION);
        exchange.sell(BOB, 50, 1000);

        close(BUY);
        restart();
        close(BUY);
        exchange.phase(Phase.CONTINUOUS);

        assertThat(position()).isZero();
        assertThat(exchange.openOrders(SAM)).isEmpty();
    }

    @Test
    void aStopThatBuysWithoutALimitJoinsTheAuctionThatAGapStarts() {
        sellShort(SAM, 10);
        stop(BUY, 10, 1050);
        exchange.sell(BOB, 10, 1250);

        trade(1050);
        assertThat(exchange.openOrders(SAM)).singleElement().asString().matches("BUY 10( stop.*)?");
        restart();
        exchange.phase(Phase.CONTINUOUS);

        assertThat(position()).isZero();
        assertThat(exchange.held(SAM, USD)).isZero();
    }

    @Test
    void aStopThatBuysWithoutALimitRestsAtTheBandUntilAnAuctionCanBegin() {
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 500, 2_000, CommandWriter.KEEP));
        sellShort(SAM, 10);
        exchange.sell(BOB, 1, 1060);
        exchange.buy(ALICE, 1, 1060);
        exchange.now += TestExchange.TWO_MINUTES;
        exchange.tick();
        stop(BUY, 10, 1070);
        exchange.sell(BOB, 10, 1150);

        trade(1070);
        assertThat(exchange.openOrders(SAM)).singleElement().asString().startsWith("BUY 10 at 1113");
        restart();
        for (int i = 0; i < 10; i++) {
            exchange.now += TestExchange.TWO_MINUTES;
            exchange.tick();
        }

        assertThat(position()).isZero();
        assertThat(exchange.held(SAM, USD)).isZero();
    }

    @Test
    void aStopThatBuysWithoutALimitIsPausedWithItsMoney() {
        exchange.send(w -> w.setBounds(0, ACME_USD, new Bounds(0, 100, 20, 10, 4)));
        sellShort(SAM, 50);
        stop(BUY, 50, 1050);
        for (int i = 0; i < 51; i++) {
            exchange.sell(BOB, 1, 1050);
        }

        exchange.buy(ALICE, 1, 1050);
        assertThat(exchange.held(SAM, USD)).isPositive();
        restart();
        finishSlices();

        assertThat(position()).isZero();
        assertThat(exchange.held(SAM, USD)).isZero();
    }

    @Test
    void aStopLegAndATrailingStopThatReduceBuyWithoutALimit() {
        sellShort(SAM, 20);
        exchange.placeWith(
                SAM, BUY, 10, 950, order -> order.reduceOnly(Flag.YES).ocoStopPrice(1050));
        exchange.placeWith(
                SAM,
                BUY,
                10,
                0,
                order -> order.reduceOnly(Flag.YES).orderType(OrderType.STOP).trailingDistance(50));
        trade(970);
        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 10 at 950 stop 1050", "BUY 10 stop 1020");
        exchange.sell(BOB, 20, 1060);

        trade(1020);

        assertThat(position()).isZero();
        assertThat(exchange.held(SAM, USD)).isZero();
    }

    private List<String> close(Side side) {
        return exchange.placeWith(
                SAM,
                side,
                0,
                0,
                order -> order.closePosition(Flag.YES)
                        .orderType(OrderType.MARKET)
                        .timeInForce(TimeInForce.IOC));
    }

    private void addOtherInstrument() {
        exchange.send(w -> w.lengthOf(w.instrument(0, OTHER_INSTRUMENT, ACME, USD, "ACME2/USD")
                .makerFeeBps(10)
                .takerFeeBps(20)));
        exchange.send(w -> w.changePhase(0, OTHER_INSTRUMENT, Phase.CONTINUOUS));
    }

    private void finishSlices() {
        for (int slice = 0; slice < 200 && exchange.core.view().hasBacklog(); slice++) {
            exchange.tick();
        }
        assertThat(exchange.core.view().hasBacklog()).isFalse();
    }

    private void sellShort(int account, long lots) {
        exchange.buy(ALICE, lots, 1000);
        exchange.placeWith(account, SELL, lots, 1000, order -> order.sellShort(Flag.YES));
    }

    private void act(Random random) {
        long price = 1000L + random.nextInt(-20, 21);
        long lots = 1L + random.nextInt(8);
        switch (random.nextInt(10)) {
            case 0, 1 ->
                exchange.placeWith(
                        SAM,
                        BUY,
                        lots,
                        price,
                        order -> order.takeProfitPrice(price + 15).stopLossPrice(price - 15));
            case 2 -> exchange.sell(SAM, lots, price);
            case 3 -> target(SELL, lots, price);
            case 4 -> stop(SELL, lots, price - 10);
            case 5 -> exchange.cancel(SAM, exchange.lastOrderId);
            case 6 -> exchange.replace(SAM, exchange.lastOrderId, change -> change.quantity(2 * lots));
            case 7 -> exchange.buy(BOB, lots, price);
            case 8 -> exchange.sell(BOB, lots, price);
            default -> restart();
        }
    }

    @BeforeEach
    void begin() {
        exchange = TestExchange.openWithPriceLimits();
        exchange.allowShortSales(1000);
        open(SAM);
        trade(1000);
    }

    private void open(int account) {
        exchange.send(w -> w.openAccount(0, account));
        exchange.send(w -> w.changeKyc(0, account, Kyc.VERIFIED));
        exchange.deposit(account, USD, 1_000_000);
        exchange.send(w -> w.setCreditLimit(0, account, USD, 200_000));
    }

    private void buyWithBracket(long lots, long takeProfit, long stopLoss) {
        exchange.sell(BOB, lots, 1000);
        exchange.placeWith(
                SAM, BUY, lots, 1000, order -> order.takeProfitPrice(takeProfit).stopLossPrice(stopLoss));
    }

    private List<String> target(Side side, long lots, long price) {
        return exchange.placeWith(SAM, side, lots, price, order -> order.reduceOnly(Flag.YES));
    }

    private void stop(Side side, long lots, long stopPrice) {
        exchange.placeWith(
                SAM,
                side,
                lots,
                0,
                order -> order.reduceOnly(Flag.YES).orderType(OrderType.STOP).stopPrice(stopPrice));
    }

    private List<String> trade(long price) {
        exchange.buy(ALICE, 1, price);
        return exchange.sell(ALICE, 1, price);
    }

    private long position() {
        return exchange.available(SAM, ACME) + exchange.held(SAM, ACME);
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }
}
