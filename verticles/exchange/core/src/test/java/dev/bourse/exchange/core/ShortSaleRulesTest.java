package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.CorporateAction.Terms;
import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of short sales in {@code docs/concepts/rule-book.md}, in cents. Sam has 500.00 and no shares. */
class ShortSaleRulesTest {

    private static final int SAM = 3;
    private static final int FIRM = Accounts.FIRST_OF_FIRMS;

    private TestExchange exchange = TestExchange.open();

    @BeforeEach
    void allowSamToSellShort() {
        exchange.send(w -> w.setFees(0, ACME_USD, 0, 0));
        exchange.send(w -> w.openAccount(0, SAM));
        exchange.send(w -> w.changeKyc(0, SAM, Kyc.VERIFIED));
        exchange.deposit(SAM, USD, 50_000);
        limit(SAM, 200_000);
        trade(1000);
    }

    @Test
    void aShortSaleHoldsHalfOfItsValueAndThenItsProceeds() {
        assertThat(sellShort(101, 1000)).singleElement().asString().endsWith("INSUFFICIENT_COLLATERAL");
        sellShort(100, 1000);
        assertThat(balances()).isEqualTo("USD 0+50000, ACME -100+100");
        assertThat(reason(sellShort(1, 1000))).isEqualTo("INSUFFICIENT_COLLATERAL");

        exchange.buy(ALICE, 100, 1000);

        assertThat(balances()).isEqualTo("USD 0+150000, ACME -100+0");
        assertThat(collateral()).isEqualTo(new ExchangeCollateral(200_000, 100_000, 0, 150_000, 150_000, false));
        assertThat(reason(withdraw(USD))).isEqualTo("INSUFFICIENT_FUNDS");
    }

    @Test
    void onlyASellThatSaysSoGoesShortAndOnlyInAnAccountThatMay() {
        assertThat(reason(exchange.sell(SAM, 1, 1000))).isEqualTo("INSUFFICIENT_SHARES");
        assertThat(reason(sellShort(1, 1000, order -> order.side(Side.BUY)))).isEqualTo("INVALID_SELL_SHORT");
        assertThat(reason(sellShort(1, 1000, order -> order.accountId(BOB)))).isEqualTo("SHORT_SALES_NOT_ALLOWED");

        exchange = TestExchange.openWithPriceLimits(2);
        assertThat(reason(limit(BOB, 1))).isEqualTo("UNKNOWN_TEMPLATE");
        assertThat(reason(sellShort(1, 1000, order -> order.accountId(BOB)))).isEqualTo("UNKNOWN_VERSION");
    }

    @Test
    void theLimitCountsPositionsAndOpenSalesAndALowerOneCancelsTheNewest() {
        exchange.deposit(SAM, USD, 1_000_000);
        goShort();
        sellShort(50, 1000);
        sellShort(50, 1000);
        assertThat(sellShort(1, 1000).getFirst()).contains("allowed=200000").endsWith("MAX_SHORT_VALUE");

        assertThat(limit(SAM, 150_000).get(1)).endsWith("SHORT_LIMIT");
        assertThat(exchange.openOrders(SAM)).hasSize(1);
        limit(SAM, 0);
        assertThat(balances()).isEqualTo("USD 1000000+150000, ACME -100+0");
    }

    @Test
    void onlyThePartForWhichTheAccountHasNoSharesNeedsCollateral() {
        exchange.deposit(SAM, ACME, 40);
        sellShort(100, 1000);
        assertThat(balances()).isEqualTo("USD 20000+30000, ACME -60+100");
        assertThat(reason(exchange.sell(SAM, 1, 1000))).isEqualTo("INSUFFICIENT_SHARES");

        exchange.buy(ALICE, 100, 1000);
        assertThat(balances()).isEqualTo("USD 60000+90000, ACME -60+0");
    }

    @Test
    void sharesThatAnotherOrderHoldsDoNotCount() {
        exchange.deposit(SAM, ACME, 100);
        exchange.sell(SAM, 100, 1200);
        long plain = exchange.lastOrderId;
        goShort();
        assertThat(balances()).isEqualTo("USD 0+150000, ACME -100+100");

        exchange.replace(SAM, plain, order -> order.quantity(50));
        assertThat(balances()).isEqualTo("USD 75000+75000, ACME -50+50");
    }

    @Test
    void aSaleIsWorthTheBestPriceThatItCanExpect() {
        exchange.buy(ALICE, 10, 1100);
        Consumer<PlaceOrderWithOptionsEncoder> dry = order -> order.dryRun(Flag.YES);
        assertThat(sellShort(10, 1, dry).getLast()).endsWith("collateral=5500");
        assertThat(sellShort(10, 1200, dry).getLast()).endsWith("collateral=6000");
        assertThat(sellShort(
                                10,
                                0,
                                dry.andThen(order ->
                                        order.orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC)))
                        .getLast())
                .endsWith("collateral=5500");
        assertThat(balances()).isEqualTo("USD 50000+0, ACME 0+0");

        sellShort(10, 0, order -> order.orderType(OrderType.STOP).stopPrice(900));
        assertThat(exchange.held(SAM, USD)).isEqualTo(5500);
        sellShort(10, 1200, order -> order.ocoStopPrice(900));
        assertThat(exchange.held(SAM, USD)).isEqualTo(11_500);
        exchange.replace(SAM, exchange.lastOrderId, order -> order.price(1400));
        assertThat(exchange.held(SAM, USD)).isEqualTo(12_500);
        assertThat(reason(exchange.replace(SAM, exchange.lastOrderId, order -> order.quantity(64))))
                .isEqualTo("INSUFFICIENT_COLLATERAL");
    }

    @Test
    void theProceedsOfABetterPriceAreCollateralToo() {
        exchange.phase(Phase.OPENING_AUCTION);
        sellShort(100, 900);
        exchange.buy(ALICE, 200, 1200);
        exchange.phase(Phase.CONTINUOUS);

        assertThat(collateral()).isEqualTo(new ExchangeCollateral(200_000, 120_000, 0, 180_000, 170_000, false));
    }

    @ParameterizedTest
    @CsvSource({"800, 30000, 120000, false", "1153, 0, 150000, false", "1154, 0, 150000, true"})
    void eachCloseMarksThePosition(long close, long available, long held, boolean reduceOnly) {
        goShort();
        trade(close);
        assertThat(collateral().shortValue()).isEqualTo(100_000);
        restart();

        assertThat(exchange.phase(Phase.CLOSED))
                .contains("ShortMarked quantity=100 price=%d value=%d oldValue=100000 accountId=3 instrumentId=7"
                        .formatted(close, close * 100));
        assertThat(balances()).isEqualTo("USD %d+%d, ACME -100+0".formatted(available, held));
        assertThat(collateral().uncovered()).isEqualTo(reduceOnly);
    }

    @Test
    void aDayThatEndsWithoutACloseMarksThePositionToo() {
        goShort();
        trade(800);
        exchange.send(w -> w.endDay(0));

        assertThat(collateral().shortValue()).isEqualTo(80_000);
    }

    @Test
    void anAccountThatLacksCollateralMayOnlyReduceUntilADepositCoversIt() {
        goShort();
        closeAt(1200);
        restart();

        assertThat(reason(sellShort(1, 1200))).isEqualTo("REDUCE_ONLY");
        assertThat(reason(exchange.buy(SAM, 101, 1))).isEqualTo("REDUCE_ONLY");
        assertThat(reason(withdraw(ACME))).isEqualTo("REDUCE_ONLY");
        exchange.deposit(SAM, USD, 5_999);
        assertThat(collateral().uncovered()).isTrue();
        exchange.deposit(SAM, USD, 1);
        assertThat(collateral()).isEqualTo(new ExchangeCollateral(200_000, 120_000, 0, 180_000, 156_000, false));
    }

    @Test
    void ordersThatDoNotReduceAreCancelledUntilTheAccountIsCovered() {
        exchange.deposit(SAM, USD, 20_000);
        goShort();
        sellShort(10, 2000);
        sellShort(5, 4000);

        closeAt(1200);

        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 10 at 2000");
        assertThat(exchange.outputs).anyMatch(output -> output.endsWith("reason=REDUCE_ONLY"));
        assertThat(collateral().uncovered()).isFalse();
    }

    @Test
    void aBuyThatCoversIsPaidFromTheCollateralButOnlyOnce() {
        goShort();
        closeAt(1200);
        exchange.buy(SAM, 100, 1100);
        long cover = exchange.lastOrderId;
        assertThat(collateral()).isEqualTo(new ExchangeCollateral(200_000, 120_000, 0, 70_000, 40_000, true));
        assertThat(reason(exchange.buy(SAM, 1, 1100))).isEqualTo("REDUCE_ONLY");
        restart();

        exchange.replace(SAM, cover, order -> order.price(1200));
        exchange.sell(BOB, 40, 1200);
        assertThat(collateral().uncovered()).isFalse();
        exchange.sell(BOB, 60, 1200);
        assertThat(balances()).isEqualTo("USD 30000+0, ACME 0+0");
    }

    @Test
    void aBuyTakesNoMoreThanTheCollateralOfTheSharesThatItCovers() {
        goShort();

        assertThat(reason(exchange.buy(SAM, 1, 1501))).isEqualTo("INSUFFICIENT_FUNDS");
        exchange.buy(SAM, 1, 1500);
        exchange.cancel(SAM, exchange.lastOrderId);
        assertThat(balances()).isEqualTo("USD 0+150000, ACME -100+0");
    }

    @Test
    void aBracketProtectsOnlyWhatIsLeftAfterCovering() {
        exchange.deposit(SAM, USD, 50_000);
        goShort();
        exchange.sell(BOB, 130, 1000);

        exchange.placeWith(SAM, Side.BUY, 130, 1000, order -> order.takeProfitPrice(1100));

        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 30 at 1100");
    }

    @Test
    void aSplitMultipliesThePositionAndItsOrdersAndKeepsTheirValue() {
        exchange.deposit(SAM, USD, 10_000);
        goShort();
        sellShort(10, 2000);
        exchange.buy(SAM, 100, 900);
        ExchangeCollateral before = collateral();

        exchange.send(w -> w.scheduleAction(0, ACME_USD, 0, Terms.split(2, 1)));

        assertThat(collateral()).isEqualTo(before);
        exchange.sell(BOB, 200, 450);
        assertThat(balances()).isEqualTo("USD 60000+10000, ACME -20+20");
    }

    @Test
    void aDividendIsPaidFromTheCollateralIfNothingElseIsThere() {
        goShort();

        exchange.send(w -> w.scheduleAction(0, ACME_USD, 0, Terms.dividend(50 * 10_000)));

        assertThat(balances()).isEqualTo("USD 2500+142500, ACME -100+0");
    }

    @Test
    void aPositionOutlivesItsInstrumentAndKeepsItsAccountOpenUntilSharesArrive() {
        goShort();
        exchange.send(w -> w.delistInstrument(0, ACME_USD));
        assertThat(reason(exchange.send(w -> w.closeAccount(0, SAM)))).isEqualTo("ACCOUNT_NOT_EMPTY");

        exchange.deposit(SAM, ACME, 100);
        exchange.withdrawn(SAM, USD, 150_000);
        assertThat(exchange.send(w -> w.closeAccount(0, SAM)).getFirst()).startsWith("AccountClosed");
    }

    @Test
    void maxPositionLimitsBothDirectionsOfAnAccountAndOfItsFirm() {
        exchange.send(w -> w.setFirm(0, "broker", 5));
        exchange.send(w -> w.openFirmAccount(0, FIRM, "block", true));
        assertThat(reason(limit(FIRM, 1))).isEqualTo("ACCOUNT_IS_FIRM");
        assertThat(reason(limit(FIRM + 1, 1))).isEqualTo("ACCOUNT_IS_BLOCK");
        exchange.send(w -> w.lengthOf(w.setAccountLimits(0).accountId(FIRM).maxPosition(15)));
        exchange.send(
                w -> w.lengthOf(w.setInstrumentLimits(0).instrumentId(ACME_USD).maxPosition(10)));
        for (int account : new int[] {FIRM + 2, FIRM + 3}) {
            exchange.send(w -> w.openFirmAccount(0, FIRM, "client" + account, false));
            exchange.deposit(account, USD, 50_000);
            limit(account, 200_000);
        }

        assertThat(reason(sellShort(11, 1000, order -> order.accountId(FIRM + 2))))
                .isEqualTo("MAX_POSITION");
        sellShort(10, 1000, order -> order.accountId(FIRM + 2));
        exchange.buy(SAM, 10, 1000);
        assertThat(reason(sellShort(6, 1000, order -> order.accountId(FIRM + 3))))
                .isEqualTo("FIRM_MAX_POSITION");
        assertThat(reason(exchange.buy(FIRM + 2, 21, 900))).isEqualTo("MAX_POSITION");
        assertThat(exchange.buy(FIRM + 2, 1, 900).getFirst()).startsWith("OrderAccepted");
    }

    @Test
    void theCollateralPaysForTheExitOfABracket() {
        sellWithBracket(100, 900, 1100, 1150);
        assertThat(balances()).isEqualTo("USD 0+50000, ACME -100+100");

        exchange.buy(ALICE, 40, 1000);
        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 60 at 1000", "BUY 40 at 900 stop 1100");
        restart();
        exchange.buy(ALICE, 60, 1000);
        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 100 at 900 stop 1100");
        assertThat(collateral()).isEqualTo(new ExchangeCollateral(200_000, 100_000, 0, 35_000, 35_000, false));

        exchange.sell(BOB, 30, 900);
        exchange.sell(BOB, 70, 1120);
        trade(1100);

        assertThat(exchange.openOrders(SAM)).isEmpty();
        assertThat(balances()).isEqualTo("USD 44600+0, ACME 0+0");
    }

    @ParameterizedTest
    @CsvSource({
        "900, 1100, 1400, OrderAccepted",
        "900, 0, 0, OrderAccepted",
        "0, 1100, 1100, OrderAccepted",
        "900, 1100, 1401, INVALID_BRACKET",
        "900, 1100, 0, INVALID_BRACKET",
        "900, 0, 1100, INVALID_BRACKET",
        "1000, 1100, 1100, INVALID_BRACKET",
        "900, 1000, 1100, INVALID_BRACKET",
        "-1, 1100, 1100, INVALID_BRACKET",
        "900, -1, 1100, INVALID_BRACKET"
    })
    void theBracketOfAShortSaleLiesAroundItAndBuysAtMostTwoFifthsHigher(
            long takeProfit, long stopLoss, long limit, String outcome) {
        assertThat(sellWithBracket(100, takeProfit, stopLoss, limit).getFirst()).contains(outcome);
    }

    @Test
    void aShortSaleWithABracketNeedsALowestPrice() {
        Consumer<PlaceOrderWithOptionsEncoder> market = order -> order.orderType(OrderType.MARKET)
                .timeInForce(TimeInForce.IOC)
                .stopLossPrice(1100)
                .stopLossLimitPrice(1150);
        exchange.buy(ALICE, 10, 1000);
        exchange.buy(ALICE, 10, 821);

        assertThat(reason(sellShort(20, 0, market))).isEqualTo("INVALID_BRACKET");
        assertThat(reason(sellShort(10, 0, market.andThen(order -> order.sellShort(Flag.NO)))))
                .isEqualTo("INVALID_BRACKET");
        assertThat(reason(sellShort(
                        10,
                        0,
                        market.andThen(order -> order.orderType(OrderType.STOP).stopPrice(990)))))
                .isEqualTo("INVALID_BRACKET");
        sellShort(10, 0, market);
        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 10 at 1150 stop 1100");

        sellWithBracket(10, 0, 1100, 1150);
        assertThat(reason(exchange.replace(SAM, exchange.lastOrderId, change -> change.price(821))))
                .isEqualTo("INVALID_BRACKET");
        exchange.phase(Phase.CLOSING_AUCTION);
        assertThat(reason(sellShort(10, 0, market))).isEqualTo("PHASE_REFUSES_ORDER_TYPE");
        assertThat(reason(sellShort(10, 0, market.andThen(order -> order.timeInForce(TimeInForce.CLS)))))
                .isEqualTo("INVALID_BRACKET");
    }

    @Test
    void version2RefusesEverySellWithABracket() {
        exchange = TestExchange.openWithPriceLimits(2);
        Consumer<PlaceOrderWithOptionsEncoder> bracket = order -> order.takeProfitPrice(900);

        assertThat(reason(exchange.placeWith(BOB, Side.SELL, 1, 1000, bracket))).isEqualTo("INVALID_BRACKET");
        assertThat(reason(sellShort(1, 1000, bracket.andThen(order -> order.accountId(BOB)))))
                .isEqualTo("UNKNOWN_VERSION");
    }

    @Test
    void onlyTheSharesThatAreOwedGetAnExit() {
        exchange.deposit(SAM, ACME, 40);
        sellWithBracket(100, 900, 0, 0);

        exchange.buy(ALICE, 30, 1000);
        assertThat(exchange.openOrders(SAM)).containsExactly("SELL 70 at 1000");
        exchange.buy(ALICE, 70, 1000);
        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 60 at 900");
    }

    @Test
    void anExitWhoseLimitWasRaisedTakesNoFurtherFills() {
        sellWithBracket(100, 0, 1100, 1150);
        exchange.buy(ALICE, 10, 1000);
        exchange.replace(SAM, exchange.lastOrderId, change -> change.price(1500));

        exchange.buy(ALICE, 90, 1000);

        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 10 at 1500 stop 1100", "BUY 90 at 1150 stop 1100");
        assertThat(balances()).isEqualTo("USD 0+150000, ACME -100+0");
    }

    @ParameterizedTest
    @CsvSource({"100", "50"})
    void anExitWaitsWhileAnotherBuyWouldCloseThePosition(long firstFill) {
        exchange.deposit(SAM, USD, 100_000);
        sellWithBracket(100, 900, 1100, 1150);
        exchange.buy(ALICE, 100 - firstFill, 1000);
        exchange.buy(SAM, 2 * firstFill, 400);
        exchange.buy(ALICE, firstFill, 1000);
        assertThat(exchange.core.view().available(SAM, ACME)).isEqualTo(-100);

        exchange.place(BOB, Side.SELL, 1, 900, order -> order.timeInForce(TimeInForce.IOC));
        assertThat(exchange.core.view().available(SAM, ACME)).isEqualTo(-100);
        exchange.sell(BOB, 100, 1120);
        trade(1100);

        assertThat(exchange.outputs).anyMatch(output -> output.contains("EXIT_REACHED"));
        assertThat(balances()).isEqualTo("USD 138000+0, ACME 0+0");
    }

    @Test
    void anAccountThatLacksCollateralKeepsTheExitOfItsBracket() {
        exchange.deposit(SAM, USD, 1_000);
        exchange.buy(SAM, 1, 500);
        sellWithBracket(100, 0, 1350, 1400);
        exchange.buy(ALICE, 100, 1000);

        closeAt(1300);

        assertThat(collateral().uncovered()).isTrue();
        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 100 at 1400 stop 1350");
        exchange.sell(BOB, 100, 1400);
        trade(1350);
        assertThat(balances()).isEqualTo("USD 11000+0, ACME 0+0");
    }

    @Test
    void aBuyLeavesTheCollateralThatAnOpenSaleNeedsForItsExit() {
        exchange.deposit(SAM, USD, 10_000);
        sellWithBracket(100, 0, 1300, 1400);
        exchange.buy(ALICE, 100, 1000);
        long exit = exchange.lastOrderId;
        sellShort(15, 1200, order -> order.stopLossPrice(1300).stopLossLimitPrice(1680));
        closeAt(1100);

        assertThat(reason(exchange.replace(SAM, exit, change -> change.price(1511))))
                .isEqualTo("INSUFFICIENT_FUNDS");
        exchange.replace(SAM, exit, change -> change.price(1510));
        exchange.buy(ALICE, 15, 1200);

        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 100 at 1510 stop 1300", "BUY 15 at 1680 stop 1300");
        assertThat(balances()).isEqualTo("USD 0+178000, ACME -115+0");
    }

    @Test
    void theExitFollowsACancelledTrade() {
        sellWithBracket(100, 900, 1100, 1150);
        exchange.buy(ALICE, 60, 1000);
        exchange.buy(ALICE, 40, 1000);

        exchange.send(w -> w.amendTrade(0, exchange.trades.getLast(), 0, 0, 0, "wrong"));

        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 60 at 900 stop 1100");
    }

    @Test
    void aSplitAndADividendRestateTheBracketOfAShortSale() {
        sellWithBracket(10, 901, 1001, 1001);

        act(Terms.split(2, 1));
        act(Terms.dividend(100_000));
        exchange.buy(ALICE, 20, 500);

        assertThat(exchange.openOrders(SAM)).containsExactly("BUY 20 at 440 stop 501");
    }

    @Test
    void aDividendCancelsAShortSaleThatWouldNoLongerPayForItsExit() {
        sellShort(
                10,
                900,
                order -> order.orderType(OrderType.STOP_LIMIT)
                        .stopPrice(950)
                        .stopLossPrice(1200)
                        .stopLossLimitPrice(1260));

        act(Terms.dividend(100_000));

        assertThat(exchange.openOrders(SAM)).isEmpty();
    }

    private void act(Terms terms) {
        exchange.phase(Phase.CLOSED);
        exchange.send(w -> w.scheduleAction(0, ACME_USD, 0, terms));
        exchange.send(w -> w.endDay(0));
        exchange.phase(Phase.CONTINUOUS);
    }

    private List<String> sellWithBracket(long quantity, long takeProfit, long stopLoss, long limit) {
        return sellShort(
                quantity,
                1000,
                order -> order.takeProfitPrice(takeProfit)
                        .stopLossPrice(stopLoss)
                        .stopLossLimitPrice(limit));
    }

    private List<String> limit(int account, long cents) {
        return exchange.send(w -> w.setShortLimit(0, account, USD, cents));
    }

    private List<String> sellShort(long quantity, long price) {
        return sellShort(quantity, price, order -> {});
    }

    private List<String> sellShort(long quantity, long price, Consumer<PlaceOrderWithOptionsEncoder> more) {
        return exchange.placeWith(SAM, Side.SELL, quantity, price, order -> more.accept(order.sellShort(Flag.YES)));
    }

    private List<String> withdraw(int asset) {
        return exchange.send(w -> w.withdraw(0, SAM, asset, 1, "out"));
    }

    private void goShort() {
        sellShort(100, 1000);
        exchange.buy(ALICE, 100, 1000);
    }

    private void trade(long price) {
        exchange.sell(BOB, 1, price);
        exchange.buy(ALICE, 1, price);
    }

    private void closeAt(long price) {
        trade(price);
        exchange.phase(Phase.CLOSED);
        exchange.phase(Phase.CONTINUOUS);
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }

    /** Returns what Sam has, as available plus held. */
    private String balances() {
        return "USD %d+%d, ACME %d+%d"
                .formatted(
                        exchange.available(SAM, USD),
                        exchange.held(SAM, USD),
                        exchange.available(SAM, ACME),
                        exchange.held(SAM, ACME));
    }

    private ExchangeCollateral collateral() {
        List<ExchangeCollateral> all = new ArrayList<>();
        exchange.core.view().exchangeState().visit(new ExchangeStateVisitor() {
            @Override
            public void collateral(int account, int asset, ExchangeCollateral collateral) {
                all.add(collateral);
            }
        });
        return all.getFirst();
    }
}
