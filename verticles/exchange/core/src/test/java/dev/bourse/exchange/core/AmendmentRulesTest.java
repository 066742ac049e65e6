package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.core.table.RecentTrades;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.AmendedTrades;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of "Trade busts and corrections" in {@code docs/concepts/rule-book.md}, in cents. */
class AmendmentRulesTest {
    private static final int FIRM = Accounts.FIRST_OF_FIRMS;
    private static final int BLOCK = FIRM + 1;
    private static final int CLIENT = FIRM + 2;
    private static final String UNTOUCHED = "1000000 1000, 1000000 1000, 0";

    private TestExchange exchange = TestExchange.openWithPriceLimits();

    @Test
    void aCancellationGivesBackSharesMoneyAndFees() {
        ExchangeTrade trade = trade(100, 1000);
        assertThat(balances()).isEqualTo("899800 1100, 1099900 900, 300");

        assertThat(cancel(trade, 0).stream().map(output -> output.substring(0, output.indexOf(' '))))
                .containsExactly(
                        "BalanceAdjusted",
                        "BalanceAdjusted",
                        "BalanceAdjusted",
                        "BalanceAdjusted",
                        "BalanceAdjusted",
                        "TradeAmended",
                        "TradeAmended");
        assertThat(balances()).isEqualTo(UNTOUCHED);
    }

    @Test
    void aCorrectedTradeCanBeCorrectedAgainAndCancelled() {
        ExchangeTrade trade = trade(100, 1000);

        amend(trade, 0, 999, 60);
        assertThat(balances()).isEqualTo("939941 1060, 1059881 940, 178");
        restart();
        assertThat(amend(trade, 1, 1010, 100).getLast())
                .contains(
                        "oldPrice=999 oldQuantity=60 oldValue=59940 oldFee=59",
                        "price=1010 quantity=100 value=101000 fee=101",
                        "revision=2");
        assertThat(balances()).isEqualTo("898798 1100, 1100899 900, 303");
        cancel(trade, 2);
        assertThat(balances()).isEqualTo(UNTOUCHED);
    }

    @Test
    void nothingHappensTwiceAlsoAfterARestart() {
        ExchangeTrade trade = trade(100, 1000);
        amend(trade, 0, 999, 60);
        restart();

        assertThat(reason(amend(trade, 0, 999, 60))).isEqualTo("AMENDMENT_REPEATED");
        assertThat(reason(cancel(trade, 0))).isEqualTo("TRADE_REVISED");
        cancel(trade, 1);
        restart();
        assertThat(reason(cancel(trade, 1))).isEqualTo("AMENDMENT_REPEATED");
        assertThat(reason(cancel(trade, 2))).isEqualTo("TRADE_CANCELLED");
        assertThat(reason(amend(trade, 0, 999, 60))).isEqualTo("TRADE_CANCELLED");
        assertThat(balances()).isEqualTo(UNTOUCHED);
    }

    @ParameterizedTest
    @CsvSource({
        "1000, 100, INVALID_CORRECTION",
        "1000, 101, INVALID_CORRECTION",
        "0, 50, INVALID_CORRECTION",
        "1000, 0, INVALID_CORRECTION",
        "4611686018427387904, 100, VALUE_OVERFLOW"
    })
    void aCorrectionNeedsOtherTermsAndAtMostTheMatchedQuantity(long price, long lots, String expected) {
        assertThat(reason(amend(trade(100, 1000), 0, price, lots))).isEqualTo(expected);
    }

    @Test
    void aTradeThatCannotHaveHappenedIsRejected() {
        ExchangeTrade real = trade(100, 1000);
        ExchangeTrade.Party stranger =
                new ExchangeTrade.Party(1, 77, 1, Liquidity.MAKER, real.seller().terms());

        assertThat(reason(cancel(new ExchangeTrade(2, 0, ACME_USD, real.buyer(), real.seller()), 0)))
                .isEqualTo("INVALID_TRADE");
        assertThat(reason(cancel(new ExchangeTrade(1, 0, ACME_USD, real.buyer(), stranger), 0)))
                .isEqualTo("INVALID_TRADE");
        assertThat(reason(exchange.send(w -> w.amendTrade(0, real, 0, 0, 0, " "))))
                .isEqualTo("MALFORMED");
    }

    @Test
    void theWinnerCannotKeepATradeByOfferingItsShares() {
        ExchangeTrade trade = trade(100, 1000);
        exchange.sell(ALICE, 1_030, 1050);

        assertThat(cancel(trade, 0).getFirst()).startsWith("OrderCancelled").endsWith("TRADE_AMENDED");
        assertThat(balances()).isEqualTo(UNTOUCHED);
    }

    @Test
    void exitsGiveWayFirstThenTheNewestOrdersAndThenWithdrawals() {
        ExchangeTrade trade = trade(100, 1000);
        exchange.send(w -> w.withdraw(0, ALICE, ACME, 1_010, "out"));
        exchange.sell(ALICE, 30, 1050);
        exchange.sell(ALICE, 30, 1060);
        exchange.placeWith(ALICE, Side.SELL, 30, 1070, order -> order.reduceOnly(Flag.YES));

        amend(trade, 0, 1000, 60);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 30 at 1050", "SELL 30 at 1070");
        assertThat(exchange.held(ALICE, ACME)).isEqualTo(1_040);
        cancel(trade, 1);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 30 at 1070");
        assertThat(exchange.held(ALICE, ACME)).isEqualTo(30);
    }

    @Test
    void theSellerCannotKeepTheMoneyByBiddingWithIt() {
        ExchangeTrade trade = trade(100, 1000);
        exchange.buy(BOB, 1_090, 1000);

        cancel(trade, 0);

        assertThat(balances()).isEqualTo(UNTOUCHED);
    }

    @Test
    void sharesThatAreGoneAreBorrowedIfTheExchangeHasThem() {
        ExchangeTrade trade = trade(100, 1000);
        exchange.withdrawn(ALICE, ACME, 1_030);
        assertThat(cancel(trade, 0))
                .singleElement()
                .asString()
                .contains("accountId=1 ", "allowed=30 ", "INSUFFICIENT_SHARES");
        assertThat(amend(trade, 0, 990, 100).getLast()).startsWith("TradeAmended");

        exchange.deposit(Accounts.EXCHANGE, ACME, 30);
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 0, 0, 1000));
        assertThat(cancel(trade, 1)).anyMatch(output -> output.startsWith("CreditLimitSet creditLimit=0 "));
        restart();

        assertThat(balances()).isEqualTo("1000000 -30, 1000000 1000, 0");
        assertThat(reason(exchange.send(w -> w.withdraw(0, ALICE, USD, 1_000_000, "out"))))
                .isEqualTo("INSUFFICIENT_MARGIN");
    }

    @Test
    void theExchangeLendsMoneyAndGivesBackItsFeesFromWhatItHas() {
        ExchangeTrade trade = trade(100, 1000);
        exchange.withdrawn(BOB, USD, 1_000_001);
        exchange.withdrawn(Accounts.EXCHANGE, USD, 300);

        assertThat(cancel(trade, 0))
                .singleElement()
                .asString()
                .contains("accountId=2 ", "allowed=301 ", "INSUFFICIENT_FUNDS");
        exchange.deposit(Accounts.EXCHANGE, USD, 301);
        cancel(trade, 0);
        assertThat(balances()).isEqualTo("1000000 1000, -1 1000, 1");
    }

    @Test
    void aShortSellerIsShortAgainIfTheCoverIsCancelled() {
        exchange.send(w -> w.setFees(0, ACME_USD, 0, 0));
        exchange.allowShortSales(1000);
        exchange.withdrawn(BOB, ACME, 1_000);
        exchange.withdrawn(BOB, USD, 950_000);
        exchange.send(w -> w.setCreditLimit(0, BOB, USD, 200_000));
        exchange.buy(ALICE, 100, 1000);
        exchange.placeWith(BOB, Side.SELL, 100, 1000, order -> order.sellShort(Flag.YES));
        exchange.sell(ALICE, 100, 1000);
        exchange.buy(BOB, 100, 1000);

        cancel(exchange.trades.getLast(), 0);
        assertThat(balances()).isEqualTo("900000 1100, 150000 -100, 0");
        cancel(exchange.trades.getFirst(), 0);
        assertThat(balances()).isEqualTo("1000000 1000, 50000 0, 0");
    }

    @ParameterizedTest
    @CsvSource({"split", "dividend", "tick"})
    void aConversionMakesEarlierTradesFinal(String kind) {
        ExchangeTrade earlier = trade(100, 1000);
        exchange.send(w -> switch (kind) {
            case "split" -> w.scheduleAction(0, ACME_USD, 0, CorporateAction.Terms.split(2, 1));
            case "dividend" -> w.scheduleAction(0, ACME_USD, 0, CorporateAction.Terms.dividend(100_000));
            default -> w.setTicks(0, ACME_USD, 10, TickTable.EVERY_TICK);
        });

        assertThat(reason(cancel(earlier, 0))).isEqualTo("TRADE_BEFORE_CONVERSION");
    }

    @Test
    void aTradeAfterASplitGoesBackToTheConvertedPrice() {
        trade(100, 1000);
        exchange.send(w -> w.scheduleAction(0, ACME_USD, 0, CorporateAction.Terms.split(2, 1)));

        cancel(trade(10, 480), 0);
        assertThat(prices()).isEqualTo("last 500, market 500, reference 500");
    }

    @Test
    void aClosedAccountKeepsItsTradesButAKilledOneDoesNot() {
        ExchangeTrade first = trade(100, 1000);
        ExchangeTrade second = trade(100, 1000);
        exchange.send(w -> w.setKillSwitch(0, ALICE, true));
        assertThat(cancel(first, 0).getLast()).startsWith("TradeAmended");

        exchange.withdrawn(BOB, USD, exchange.available(BOB, USD));
        exchange.withdrawn(BOB, ACME, exchange.available(BOB, ACME));
        exchange.send(w -> w.closeAccount(0, BOB));
        assertThat(reason(cancel(second, 0))).isEqualTo("ACCOUNT_CLOSED");
    }

    @Test
    void aTradeOfAnAccountWithItselfOnlyGivesBackTheFees() {
        exchange.sell(ALICE, 100, 1000);
        exchange.buy(ALICE, 100, 1000);

        cancel(exchange.trades.getLast(), 0);
        assertThat(balances()).isEqualTo(UNTOUCHED);
    }

    @Test
    void theOrderDoesNotChange() {
        exchange.sell(BOB, 100, 1000);
        long order = exchange.lastOrderId;
        exchange.buy(ALICE, 40, 1000);

        cancel(exchange.trades.getLast(), 0);
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 60 at 1000");
        assertThat(exchange.cancel(BOB, order).getFirst()).contains("filled=40");
    }

    @Test
    void aBlockAccountMustStillHaveTheTradeToAllocate() {
        exchange.send(w -> w.setFirm(0, "broker", 5));
        exchange.send(w -> w.openFirmAccount(0, FIRM, "block", true));
        exchange.send(w -> w.openFirmAccount(0, FIRM, "client", false));
        exchange.deposit(BLOCK, USD, 1_000_000);
        exchange.deposit(CLIENT, USD, 1_000_000);
        for (long price : new long[] {1000, 1020}) {
            exchange.sell(BOB, 100, price);
            exchange.buy(BLOCK, 100, price);
        }

        cancel(exchange.trades.getLast(), 0);
        assertThat(exchange.send(w -> w.allocate(0, BLOCK, "half", ACME_USD, Side.BUY, 50, CLIENT))
                        .getLast())
                .contains("value=50000 fee=100");
        assertThat(reason(cancel(exchange.trades.getFirst(), 0))).isEqualTo("TRADE_ALLOCATED");
    }

    @Test
    void onlyATradeOfTodayGivesBackTheDaysVolume() {
        exchange.send(
                w -> w.lengthOf(w.setInstrumentLimits(0).instrumentId(ACME_USD).maxDayVolume(100)));
        ExchangeTrade yesterday = trade(100, 1000);
        endDay();
        ExchangeTrade today = trade(100, 1000);

        cancel(yesterday, 0);
        assertThat(reason(exchange.buy(ALICE, 1, 1000))).isEqualTo("MAX_DAY_VOLUME");
        cancel(today, 0);
        assertThat(exchange.buy(ALICE, 100, 1000).getFirst()).startsWith("OrderAccepted");
    }

    @Test
    void theLastPriceGoesBackToTheNewestTradeThatStands() {
        ExchangeTrade first = trade(1, 1000);
        ExchangeTrade second = trade(1, 950);
        ExchangeTrade third = trade(1, 900);
        exchange.place(
                ALICE,
                Side.BUY,
                1,
                990,
                order -> order.orderType(OrderType.STOP_LIMIT).stopPrice(980));

        cancel(second, 0);
        assertThat(prices()).isEqualTo("last 900, market 900, reference 1000");
        restart();
        cancel(third, 0);
        assertThat(prices()).isEqualTo("last 1000, market 1000, reference 1000");
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 1 at 990 stop 980");
        amend(first, 0, 1005, 1);
        cancel(first, 1);
        assertThat(prices()).isEqualTo("last 1005, market 1005, reference 1005");
    }

    @ParameterizedTest
    @CsvSource({
        "SELL, 10000, 0, CONTINUOUS, SELL 10 at 890 stop 900",
        "SELL, 10000, 0, HALTED, SELL 10 at 890 stop 900",
        "SELL, 10000, 1050, CLOSED, SELL 10 at 940 stop 950",
        "BUY, 100, 0, CONTINUOUS, BUY 10 at 1110 stop 1100",
        "BUY, 100, 950, CLOSING_AUCTION, BUY 10 at 1060 stop 1050"
    })
    void aTrailingStopGoesBackWithTheTrade(Side side, long wrong, long right, Phase phase, String order) {
        beginWithoutLimits();
        trail(side);
        ExchangeTrade mistake = trade(1, wrong);
        exchange.phase(phase);
        endDay();
        restart();

        amend(mistake, 0, right, right == 0 ? 0 : 1);
        exchange.send(w -> w.lengthOf(
                w.changePhase(0).instrumentId(ACME_USD).phase(Phase.CONTINUOUS).immediately(Flag.YES)));
        trade(1, 1000);
        assertThat(exchange.openOrders(ALICE)).containsExactly(order);
    }

    @Test
    void aTrailingStopKeepsTheHighsThatStandAndFollowsNewOnes() {
        beginWithoutLimits();
        trail(Side.SELL);
        trade(1, 1020);
        ExchangeTrade first = trade(1, 1090);
        ExchangeTrade second = trade(1, 1100);
        for (int i = 0; i < RecentTrades.KNOWN; i++) {
            trade(1, 1010);
        }

        cancel(first, 0);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 990 stop 1000");
        cancel(second, 0);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 910 stop 920");
        ExchangeTrade third = trade(1, 1100);
        trade(1, 1040);
        cancel(third, 0);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 930 stop 940");
    }

    @Test
    void aSuspendedTrailingStopThatBeganAtTheWrongPriceBeginsAtTheRightOne() {
        beginWithoutLimits();
        ExchangeTrade mistake = trade(1, 10_000);
        exchange.sell(ALICE, 1_000, 20_000);
        exchange.placeWith(
                ALICE,
                Side.SELL,
                10,
                0,
                order -> order.orderType(OrderType.STOP).trailingDistance(100).reduceOnly(Flag.YES));

        cancel(mistake, 0);
        trade(1, 1000);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 1000 at 20000", "SELL 10 stop 900");
    }

    @Test
    void theLimitOfATrailingBuyGoesBackOnlyAsFarAsTheAccountCanPay() {
        beginWithoutLimits();
        trail(Side.BUY);
        ExchangeTrade mistake = trade(1, 100);
        exchange.withdrawn(ALICE, USD, exchange.available(ALICE, USD));

        cancel(mistake, 0);
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 10 at 220 stop 1100");
    }

    @Test
    void theBandGoesBackWhenNoTradeOfItsAuctionStands() {
        trade(1, 1000);
        exchange.phase(Phase.VOLATILITY_AUCTION);
        exchange.sell(BOB, 1, 5000);
        exchange.sell(BOB, 1, 5000);
        exchange.buy(ALICE, 2, 5000);
        exchange.phase(Phase.CONTINUOUS);

        cancel(exchange.trades.get(2), 0);
        assertThat(prices()).isEqualTo("last 5000, market 5000, reference 5000");
        restart();
        cancel(exchange.trades.get(1), 0);
        assertThat(prices()).isEqualTo("last 1000, market 1000, reference 1000");
    }

    @Test
    void theOperatorsReferenceStandsInForACancelledFirstTrade() {
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 0, 0, 1000));

        cancel(trade(1, 10_000), 0);
        assertThat(prices()).isEqualTo("last 1000, market 1000, reference 1000");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aHaltEndsWithTheWrongTradeOrCloseAndItsLevelCanHaltAgain(boolean wrongClose) {
        beginWithoutLimits();
        exchange.send(w -> w.setIndexMember(0, ACME_USD, 1));
        ExchangeTrade mistake = trade(1, wrongClose ? 10_000 : 100);
        if (wrongClose) {
            endDay();
            trade(1, 1000);
        }

        assertThat(cancel(mistake, 0)).anyMatch(output -> output.endsWith("changeBps=0 level=0 halting=NO"));
        exchange.phase(Phase.CONTINUOUS);
        trade(1, 930);
        assertThat(exchange.core.view().book(ACME_USD).phase()).hasToString("HALTED");
    }

    @Test
    void theCloseAndTheBandGoBackOnTheNextDay() {
        trade(1, 1000);
        ExchangeTrade close = trade(1, 900);
        endDay();
        for (int i = 0; i <= RecentTrades.KNOWN; i++) {
            trade(1, 950);
        }

        assertThat(cancel(close, 0).getLast()).contains("lastPrice=0 closePrice=1000", "sameDay=NO");
        assertThat(prices()).isEqualTo("last 950, market 950, reference 1000");
    }

    @Test
    void aTradeIsFinalAtTheEndOfTheNextTradingDay() {
        ExchangeTrade trade = trade(100, 1000);
        endDay();
        assertThat(amend(trade, 0, 990, 100).getLast()).startsWith("TradeAmended");

        endDay();
        restart();
        assertThat(reason(cancel(trade, 1))).isEqualTo("TRADE_TOO_OLD");
    }

    @Test
    void noAmendedTradeIsForgottenWhileItCouldBeAmendedAgain() {
        for (int i = 0; i < AmendedTrades.MAX_TRADES; i++) {
            cancel(trade(1, 1000), 0);
            exchange.outputs.clear();
        }
        assertThat(reason(cancel(trade(1, 1000), 0))).isEqualTo("CAPACITY");

        endDay();
        endDay();
        assertThat(cancel(trade(1, 1000), 0).getLast()).startsWith("TradeAmended");
        assertThat(reason(cancel(exchange.trades.getFirst(), 0))).isEqualTo("TRADE_TOO_OLD");
    }

    @Test
    void randomAmendmentsKeepTheInvariantsAndSurviveSnapshots() {
        RandomCommands commands = new RandomCommands(33).withReceivedFees();
        SplittableRandom random = new SplittableRandom(33);
        exchange = new TestExchange();
        TestExchange restarted = new TestExchange();
        int amended = 0;
        for (int i = 0; i < 10_000; i++) {
            int length = commands.next();
            if (!exchange.trades.isEmpty() && random.nextInt(10) == 0) {
                ExchangeTrade trade = exchange.trades.get(Math.max(0, exchange.trades.size() - 1 - random.nextInt(10)));
                long lots = random.nextBoolean()
                        ? 0
                        : 1 + random.nextLong(trade.buyer().terms().quantity());
                length = new CommandWriter(commands.buffer)
                        .amendTrade(0, trade, random.nextInt(2), lots == 0 ? 0 : 90 + random.nextInt(20), lots, "why");
            }
            for (TestExchange each : List.of(exchange, restarted)) {
                each.outputs.clear();
                each.now = commands.now;
                each.buffer.putBytes(0, commands.buffer, 0, length);
                each.apply(length);
            }
            assertThat(restarted.outputs).isEqualTo(exchange.outputs);
            amended += exchange.outputs.stream().anyMatch(output -> output.startsWith("TradeAmended")) ? 1 : 0;
            if (i % 500 == 0) {
                SnapshotBytes.restore(SnapshotBytes.of(restarted.core), restarted.core);
            }
        }
        assertThat(amended).isGreaterThan(20);
        assertThat(exchange.core.view().violation()).isEmpty();
    }

    private void beginWithoutLimits() {
        exchange = TestExchange.open();
        trade(1, 1000);
    }

    /** Alice trails the last price by 1.00, with a limit 0.10 beyond the stop. */
    private void trail(Side side) {
        long limit = side == Side.BUY ? 1110 : 890;
        exchange.placeWith(
                ALICE,
                side,
                10,
                limit,
                order -> order.orderType(OrderType.STOP_LIMIT).trailingDistance(100));
    }

    /** Bob offers, and Alice buys. */
    private ExchangeTrade trade(long lots, long price) {
        exchange.sell(BOB, lots, price);
        exchange.buy(ALICE, lots, price);
        return exchange.trades.getLast();
    }

    private List<String> cancel(ExchangeTrade trade, int revision) {
        return amend(trade, revision, 0, 0);
    }

    private List<String> amend(ExchangeTrade trade, int revision, long price, long lots) {
        return exchange.send(w -> w.amendTrade(0, trade, revision, price, lots, "a mistake"));
    }

    private void endDay() {
        exchange.send(w -> w.endDay(0));
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }

    /** The money and the shares of Alice and of Bob, and the fees of the exchange. */
    private String balances() {
        return "%d %d, %d %d, %d"
                .formatted(
                        exchange.available(ALICE, USD),
                        exchange.available(ALICE, ACME),
                        exchange.available(BOB, USD),
                        exchange.available(BOB, ACME),
                        exchange.available(0, USD));
    }

    private String prices() {
        OrderBook book = exchange.core.view().book(ACME_USD);
        return "last %d, market %d, reference %d"
                .formatted(book.lastPrice(), book.guard().market(), book.guard().reference());
    }
}
