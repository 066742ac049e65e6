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
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.CorporateAction;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of "Market and auction-only orders" in {@code docs/concepts/rule-book.md}, in cents. */
class AuctionOrderRulesTest {
    private TestExchange exchange = TestExchange.openWithPriceLimits();

    AuctionOrderRulesTest() {
        cross(1000);
    }

    @Test
    void aMarketOrderComesBeforeEveryLimit() {
        exchange.phase(Phase.OPENING_AUCTION);
        exchange.buy(ALICE, 100, 1050);
        market(ALICE, Side.BUY, 60, TimeInForce.IOC);
        exchange.sell(BOB, 100, 1020);
        restart();

        schedule(Phase.CONTINUOUS, false);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 1050");
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 60 at 1050");
    }

    @ParameterizedTest
    @CsvSource({"0, 1000", "950, 1000", "1050, 1050"})
    void whatAnAuctionLeavesOfAMarketOrderExtendsItOnceAndIsCancelled(long offer, long price) {
        exchange.phase(Phase.OPENING_AUCTION);
        market(ALICE, Side.BUY, 100, TimeInForce.IOC);
        if (offer == 0) {
            market(BOB, Side.SELL, 60, TimeInForce.IOC);
        } else {
            exchange.sell(BOB, 60, offer);
        }

        schedule(Phase.CONTINUOUS, false);
        assertThat(phaseAndPrice()).isEqualTo("VOLATILITY_AUCTION 1000");

        assertThat(cancels(pass(3))).containsExactly("40 UNFILLED");
        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS " + price);
        assertThat(exchange.held(ALICE, USD)).isZero();
    }

    @Test
    void aMarketOrderCrossesEveryOrderOfItsOwnAccount() {
        exchange.phase(Phase.CLOSING_AUCTION);
        exchange.place(ALICE, Side.BUY, 1, 1, order -> order.selfTradePrevention(SelfTradePrevention.CANCEL_BOTH));
        List<String> outputs = exchange.place(
                ALICE,
                Side.SELL,
                1,
                0,
                order -> order.orderType(OrderType.MARKET)
                        .timeInForce(TimeInForce.CLS)
                        .selfTradePrevention(SelfTradePrevention.CANCEL_BOTH));

        assertThat(cancels(outputs)).containsExactly("1 SELF_TRADE", "1 SELF_TRADE");
    }

    @Test
    void aMarketBuyHoldsAFifthMoreThanTheLastPriceAndCannotNameLess() {
        exchange.phase(Phase.OPENING_AUCTION);
        market(ALICE, Side.BUY, 100, TimeInForce.IOC);

        assertThat(exchange.held(ALICE, USD)).isEqualTo(120_240);
        assertThat(reason(buyWithFunds(120_239))).isEqualTo("INSUFFICIENT_FUNDS");
    }

    @ParameterizedTest
    @CsvSource({"120240, 1200, 50", "150300, 1300, 100"})
    void aMarketBuyThatCannotPayThePriceGetsTheLimitThatItCanPay(long funds, long price, long bought) {
        exchange.phase(Phase.OPENING_AUCTION);
        buyWithFunds(funds);
        exchange.sell(BOB, 50, 1100);
        exchange.sell(BOB, 50, 1300);

        List<String> outputs = exchange.phase(Phase.CONTINUOUS);

        assertThat(outputs.getLast()).contains("PhaseChanged", "byPriceBand=NO");
        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS " + price);
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_001 + bought);
        assertThat(exchange.held(ALICE, USD)).isZero();
    }

    @Test
    void aMarketBuyKeepsItsHighestPriceIfItShrinksAndCannotOutgrowItsFunds() {
        exchange.phase(Phase.OPENING_AUCTION);
        buyWithFunds(150_300);
        long id = exchange.lastOrderId;
        restart();

        exchange.replace(ALICE, id, order -> order.quantity(50));

        assertThat(exchange.held(ALICE, USD)).isEqualTo(75_150);
        assertThat(reason(exchange.replace(ALICE, id, order -> order.quantity(51))))
                .isEqualTo("INSUFFICIENT_FUNDS");
        assertThat(reason(exchange.replace(ALICE, id, order -> order.price(900))))
                .isEqualTo("INVALID_PRICE");
    }

    @Test
    void aMarketBuyThatGrowsHoldsWhatANewOneWould() {
        market(ALICE, Side.BUY, 10, TimeInForce.CLS);
        long id = exchange.lastOrderId;
        cross(1100);

        exchange.replace(ALICE, id, order -> order.quantity(100));

        assertThat(exchange.held(ALICE, USD)).isEqualTo(132_264);
    }

    @Test
    void anAmountBuysWhatItCanHoldFor() {
        exchange.placeWith(
                ALICE,
                Side.BUY,
                0,
                0,
                order -> order.amount(120_240).orderType(OrderType.MARKET).timeInForce(TimeInForce.CLS));

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 100");
    }

    @Test
    void beforeTheFirstPriceABuyHoldsItsFundsOrByTheBookOrAllThatItCan() {
        exchange = TestExchange.openWithPriceLimits();
        exchange.phase(Phase.OPENING_AUCTION);
        market(ALICE, Side.BUY, 100, TimeInForce.IOC);
        assertThat(exchange.held(ALICE, USD)).isEqualTo(1_000_000);
        exchange.cancel(ALICE, exchange.lastOrderId);

        exchange.sell(BOB, 200, 1000);
        market(ALICE, Side.BUY, 100, TimeInForce.IOC);
        assertThat(exchange.held(ALICE, USD)).isEqualTo(120_240);
        buyWithFunds(100_200);
        exchange.phase(Phase.CONTINUOUS);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 1000");
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_200);
    }

    @Test
    void marketOrdersAloneDoNotFindAFirstPrice() {
        exchange = TestExchange.openWithPriceLimits();
        exchange.phase(Phase.OPENING_AUCTION);
        market(ALICE, Side.BUY, 10, TimeInForce.IOC);
        market(BOB, Side.SELL, 10, TimeInForce.IOC);

        assertThat(cancels(exchange.phase(Phase.CONTINUOUS))).containsExactly("10 UNFILLED", "10 UNFILLED");
    }

    @Test
    void aMarketOrderForTheCloseSellsShortAndAnotherOneCoversThat() {
        exchange.withdrawn(BOB, ACME, 999);
        exchange.allowShortSales(1000);
        exchange.send(w -> w.setCreditLimit(0, BOB, USD, 100_000));
        exchange.placeWith(
                BOB,
                Side.SELL,
                10,
                0,
                order -> order.sellShort(Flag.YES).orderType(OrderType.MARKET).timeInForce(TimeInForce.GFA));
        exchange.buy(ALICE, 10, 1000);
        exchange.phase(Phase.VOLATILITY_AUCTION);
        exchange.phase(Phase.CONTINUOUS);
        assertThat(exchange.available(BOB, ACME)).isEqualTo(-10);

        market(BOB, Side.BUY, 10, TimeInForce.CLS);
        exchange.sell(ALICE, 10, 1050);
        schedule(Phase.CLOSING_AUCTION, false);
        schedule(Phase.CLOSED, true);

        assertThat(exchange.available(BOB, ACME)).isZero();
        assertThat(exchange.held(BOB, USD)).isZero();
    }

    @Test
    void anOrderForTheCloseIsInactiveUntilTheClosingAuction() {
        assertThat(limit(BOB, Side.SELL, 980, TimeInForce.CLS)).hasSize(1);
        long id = exchange.lastOrderId;
        assertThat(exchange.replace(BOB, id, order -> order.price(850))).hasSize(1);
        exchange.buy(ALICE, 4, 990);
        exchange.phase(Phase.VOLATILITY_AUCTION);
        exchange.phase(Phase.CONTINUOUS);
        restart();
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10 at 850");
        exchange.replace(BOB, id, order -> order.price(980));

        assertThat(schedule(Phase.CLOSING_AUCTION, false).getLast()).startsWith("OrderRested");

        assertThat(cancels(schedule(Phase.CLOSED, false))).containsExactly("6 UNFILLED");
        assertThat(phaseAndPrice()).isEqualTo("CLOSED 980");
    }

    @ParameterizedTest
    @CsvSource({"OPG, PRE_OPEN, CONTINUOUS", "CLS, CLOSING_AUCTION, CLOSED"})
    void anOrderStillJoinsItsAuctionAfterAnExtensionAHaltAndARestart(TimeInForce time, Phase auction, Phase next) {
        exchange.phase(auction);
        market(ALICE, Side.BUY, 10, time);
        schedule(next, false);
        exchange.send(w -> w.setMarketHalt(0, true));
        restart();
        exchange.send(w -> w.setMarketHalt(0, false));

        limit(BOB, Side.SELL, 1010, time);
        pass(6);

        assertThat(phaseAndPrice()).isEqualTo(next + " 1010");
    }

    @Test
    void anOrderForTheOpenWaitsOverNight() {
        limit(BOB, Side.SELL, 1010, TimeInForce.OPG);
        schedule(Phase.CLOSING_AUCTION, false);
        schedule(Phase.CLOSED, true);
        schedule(Phase.PRE_OPEN, false);
        exchange.buy(ALICE, 10, 1010);

        schedule(Phase.CONTINUOUS, false);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 1010");
    }

    @Test
    void anOrderForAuctionsTakesPartInEachOneOfTheDay() {
        limit(BOB, Side.SELL, 1000, TimeInForce.GFA);
        exchange.buy(ALICE, 4, 1000);
        exchange.phase(Phase.VOLATILITY_AUCTION);
        exchange.phase(Phase.CONTINUOUS);
        exchange.buy(ALICE, 4, 1000);
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 6 at 1000");

        schedule(Phase.CLOSING_AUCTION, false);

        assertThat(cancels(schedule(Phase.CLOSED, false))).containsExactly("2 UNFILLED");
    }

    @Test
    void anOrderEndsWhenItsAuctionDoesNotTakePlace() {
        List<TimeInForce> times = List.of(TimeInForce.OPG, TimeInForce.CLS, TimeInForce.GFA);
        times.forEach(time -> limit(BOB, Side.SELL, 1000, time));
        assertThat(cancels(schedule(Phase.CLOSED, true))).containsExactly("10 END_OF_DAY", "10 END_OF_DAY");
        assertThat(cancels(schedule(Phase.CONTINUOUS, false))).containsExactly("10 UNFILLED");

        times.forEach(time -> limit(BOB, Side.SELL, 1000, time));
        assertThat(cancels(schedule(Phase.CONTINUOUS, true))).hasSize(3);
    }

    @Test
    void aLowLimitForTheCloseDoesNotEvadeTheLargestValueOfAnOrder() {
        exchange.send(
                w -> w.lengthOf(w.setInstrumentLimits(0).instrumentId(ACME_USD).maxOrderValue(9_999)));

        assertThat(reason(limit(BOB, Side.SELL, 1, TimeInForce.CLS))).isEqualTo("MAX_ORDER_VALUE");
        assertThat(reason(market(BOB, Side.SELL, 10, TimeInForce.CLS))).isEqualTo("MAX_ORDER_VALUE");
    }

    @Test
    void whatAnAuctionLeavesOfAStopLossRestsAtTheCollar() {
        exchange.buy(ALICE, 4, 790);
        fallToStop();
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10");

        pass(3);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 790");
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 6 at 711");
    }

    @Test
    void aStopLossWaitsAtTheBandUntilAnAuctionMayBegin() {
        cross(900);
        cross(820);
        exchange.buy(ALICE, 10, 790);
        exchange.place(BOB, Side.SELL, 1, 790, order -> order.timeInForce(TimeInForce.IOC));
        pass(3);
        cross(900);
        fallToStop();
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10 at 800");
        exchange.buy(ALICE, 4, 800);
        restart();

        pass(10);
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 6");
        pass(3);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 790");
        assertThat(exchange.held(BOB, ACME)).isZero();
    }

    @Test
    void ordersForAnAuctionPassThroughASplitAndFinerTicks() {
        market(ALICE, Side.BUY, 10, TimeInForce.CLS);
        limit(BOB, Side.SELL, 1100, TimeInForce.CLS);

        assertThat(exchange.send(w -> w.scheduleAction(0, ACME_USD, 0, CorporateAction.Terms.split(2, 1))))
                .noneMatch(output -> output.startsWith("OrderRested"));
        exchange.send(w -> w.setTicks(0, ACME_USD, 10, TickTable.EVERY_TICK));
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 20 at 5500");
        schedule(Phase.CLOSING_AUCTION, false);
        schedule(Phase.CLOSED, false);

        assertThat(phaseAndPrice()).isEqualTo("CLOSED 5500");
        assertThat(exchange.openOrders(BOB)).isEmpty();
    }

    private void fallToStop() {
        exchange.place(
                BOB,
                Side.SELL,
                10,
                0,
                order -> order.orderType(OrderType.STOP).stopPrice(820).timeInForce(TimeInForce.IOC));
        cross(900);
        cross(820);
    }

    private List<String> market(int account, Side side, long quantity, TimeInForce time) {
        return exchange.place(
                account,
                side,
                quantity,
                0,
                order -> order.orderType(OrderType.MARKET).timeInForce(time));
    }

    private List<String> buyWithFunds(long funds) {
        return exchange.place(
                ALICE,
                Side.BUY,
                100,
                0,
                order -> order.orderType(OrderType.MARKET)
                        .timeInForce(TimeInForce.IOC)
                        .funds(funds));
    }

    private List<String> limit(int account, Side side, long price, TimeInForce time) {
        return exchange.place(account, side, 10, price, order -> order.timeInForce(time));
    }

    private void cross(long price) {
        exchange.sell(BOB, 1, price);
        exchange.buy(ALICE, 1, price);
    }

    private List<String> schedule(Phase phase, boolean endsDay) {
        return exchange.send(w -> w.scheduleTransition(0, 0, ++exchange.now, phase, 1, endsDay));
    }

    private List<String> pass(int minutes) {
        exchange.now += minutes * 60_000_000L;
        return exchange.tick();
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }

    private static List<String> cancels(List<String> outputs) {
        return outputs.stream()
                .filter(output -> output.startsWith("OrderCancelled"))
                .map(output -> output.replaceFirst(".* quantity=(\\d+).* reason=(\\w+).*", "$1 $2"))
                .toList();
    }

    private String phaseAndPrice() {
        OrderBook book = exchange.core.view().book(ACME_USD);
        return book.phase() + " " + book.lastPrice();
    }
}
