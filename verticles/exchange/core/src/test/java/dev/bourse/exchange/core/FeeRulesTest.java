package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.ExchangeTrade;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The examples of the fees in {@code docs/concepts/rule-book.md}, in cents. Alice is the maker unless a test says
 * otherwise.
 */
class FeeRulesTest {
    private static final long CASH = 1_000_000;
    private static final int ETH = 3;
    private static final int ETH_USD = 8;
    private static final long COIN = 100_000_000;

    private TestExchange exchange = TestExchange.open();

    @ParameterizedTest
    @CsvSource({"1, 100", "100, 100"})
    void splittingAnOrderIsNeverCheaper(int orders, long fee) {
        exchange = TestExchange.openWithPriceLimits();
        exchange.send(w -> w.setFees(0, ACME_USD, 0, 10));
        exchange.sell(ALICE, 100, 999);

        for (int i = 0; i < orders; i++) {
            exchange.buy(BOB, 100 / orders, 999);
        }

        assertThat(exchange.available(0, USD)).isEqualTo(fee);
    }

    @Test
    void anOrderKeepsItsFeesAndItsRoundingAcrossARestart() {
        exchange = TestExchange.openWithPriceLimits();
        exchange.buy(ALICE, 100, 999);
        exchange.sell(BOB, 1, 999);
        restart();
        schedule(ALICE, 5_000, 5_000, 700);
        restart();

        exchange.sell(BOB, 99, 999);

        assertThat(cash(ALICE)).isEqualTo(CASH - 99_900 - 100);
    }

    @Test
    void anInstrumentHasFractionsAndRebates() {
        exchange.send(w -> w.setFeesInPpm(0, ACME_USD, -25, 175));
        exchange.sell(ALICE, 100, 999);
        exchange.buy(BOB, 100, 999);

        assertThat(List.of(cash(ALICE), cash(BOB), cash(0)))
                .containsExactly(CASH + 99_900 + 2, CASH - 99_900 - 18, 16L);
    }

    @Test
    void aRebateIsAtMostWhatTheTakerPays() {
        schedule(ALICE, -500, 0, 0);
        schedule(BOB, 0, 200, 0);
        exchange.buy(ALICE, 100, 1_000);

        exchange.sell(BOB, 100, 1_000);

        assertThat(List.of(cash(ALICE), cash(0))).containsExactly(CASH - 100_000 + 20, 0L);
    }

    @Test
    void anAuctionPaysNoRebate() {
        schedule(ALICE, -500, 0, 0);
        exchange.phase(Phase.OPENING_AUCTION);
        exchange.buy(ALICE, 100, 1_000);
        exchange.sell(BOB, 100, 1_000);

        exchange.phase(Phase.CONTINUOUS);

        assertThat(List.of(cash(ALICE), cash(0))).containsExactly(CASH - 100_000, 100L);
    }

    @Test
    void theMinimumIsHeldAndPaidOnce() {
        schedule(ALICE, 1_000, 1_000, 100);
        exchange.buy(ALICE, 1, 900);
        assertThat(exchange.held(ALICE, USD)).isEqualTo(1_000);
        exchange.cancel(ALICE, exchange.lastOrderId);
        exchange.buy(ALICE, 150, 1_000);

        exchange.sell(BOB, 10, 1_000);
        assertThat(cash(ALICE)).isEqualTo(CASH - 10_000 - 100);
        restart();
        exchange.sell(BOB, 60, 1_000);
        assertThat(cash(ALICE)).isEqualTo(CASH - 70_000 - 100);
        exchange.sell(BOB, 80, 1_000);
        assertThat(cash(ALICE)).isEqualTo(CASH - 150_000 - 150);
    }

    @Test
    void aFeePerShareIsHeldAddsToTheRateAndCountsForTheMinimum() {
        exchange.send(w -> w.setFeeSchedule(0, ALICE, new FeeSchedule(100, 100, 100, 500_000, USD)));
        exchange.buy(ALICE, 301, 1_000);
        assertThat(exchange.held(ALICE, USD)).isEqualTo(301_000 + 181);

        exchange.sell(BOB, 10, 1_000);
        assertThat(cash(ALICE)).isEqualTo(CASH - 10_000 - 100);
        restart();
        exchange.sell(BOB, 291, 1_000);
        assertThat(cash(ALICE)).isEqualTo(CASH - 301_000 - 181);
    }

    @Test
    void aSellPaysTheMinimumFromItsProceeds() {
        schedule(ALICE, 1_000, 1_000, 100);
        exchange.sell(ALICE, 2, 60);

        exchange.buy(BOB, 1, 60);
        assertThat(cash(ALICE)).isEqualTo(CASH);
        exchange.buy(BOB, 1, 60);
        assertThat(cash(ALICE)).isEqualTo(CASH + 20);
    }

    @Test
    void anAmountAndADryRunCountTheMinimum() {
        schedule(BOB, 0, 0, 100);
        exchange.sell(ALICE, 100, 1_000);

        assertThat(exchange.placeWith(
                                BOB,
                                Side.BUY,
                                0,
                                1_000,
                                order -> order.amount(10_099).dryRun(Flag.YES))
                        .getLast())
                .contains("quantity=9 ", "fee=100 ", "held=9100");
    }

    @Test
    void anAccountHasItsOwnScheduleOrThatOfItsFirmAndAllocatesARebate() {
        int firm = Accounts.FIRST_OF_FIRMS;
        int block = firm + 1;
        int client = firm + 2;
        exchange.send(w -> w.setFirm(0, "broker", 5));
        exchange.send(w -> w.openFirmAccount(0, firm, "block", true));
        exchange.send(w -> w.openFirmAccount(0, firm, "client", false));
        exchange.deposit(block, USD, CASH);
        exchange.deposit(client, USD, CASH);
        schedule(firm, -100, 0, 0);
        schedule(client, 500, 500, 0);
        exchange.buy(block, 100, 1_000);
        exchange.buy(client, 100, 1_000);
        exchange.sell(BOB, 200, 1_000);

        exchange.send(w -> w.allocate(0, block, "third", ACME_USD, Side.BUY, 33, client));

        assertThat(cash(block)).isEqualTo(CASH - 67_000 + 7);
        assertThat(cash(client)).isEqualTo(CASH - 133_000 - 50 + 3);
        exchange.send(w -> w.removeFeeSchedule(0, client));
        exchange.buy(client, 1, 1_000);
        assertThat(exchange.held(client, USD)).isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({
        "1, -10001, 0, 0, INVALID_FEE",
        "1, 0, -1, 0, INVALID_FEE",
        "1, 0, 1000001, 0, INVALID_FEE",
        "1, 0, 0, -1, INVALID_FEE",
        "0, 0, 0, 0, UNKNOWN_ACCOUNT",
        "9, 0, 0, 0, UNKNOWN_ACCOUNT"
    })
    void aScheduleOutOfRangeIsRejected(int account, int maker, int taker, long minimum, String expected) {
        assertThat(reason(schedule(account, maker, taker, minimum))).isEqualTo(expected);
    }

    @Test
    void aBuyPaysFromWhatItReceives() {
        listEther();
        ether(ALICE, Side.SELL, 100, order -> order);
        ether(BOB, Side.BUY, 100, order -> order);

        assertThat(coins()).containsExactly(9 * COIN, 99_900_000L, 100_000L);
        assertThat(List.of(cash(ALICE), cash(BOB), cash(0))).containsExactly(CASH + 199_800, CASH - 200_000, 200L);
        assertThat(reason(ether(BOB, Side.SELL, 100, order -> order))).isEqualTo("INSUFFICIENT_SHARES");
        ether(BOB, Side.SELL, 0, order -> order.set(OrderField.CLOSE_POSITION, 1));
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 99 at 2000");
    }

    @ParameterizedTest
    @CsvSource({"LIMIT, 500, 0", "MARKET, 500, 0", "MARKET, 0, 1000000"})
    void aBuyCanSpendTheWholeBalance(OrderType type, long lots, long amount) {
        listEther();
        ether(ALICE, Side.SELL, 600, order -> order);
        ether(
                BOB,
                Side.BUY,
                lots,
                order -> type == OrderType.LIMIT
                        ? order
                        : order.type(type).timeInForce(TimeInForce.IOC).price(0).set(OrderField.AMOUNT, amount));

        assertThat(List.of(cash(BOB), exchange.available(BOB, ETH))).containsExactly(0L, 499_500_000L);
    }

    @Test
    void theExitOfABracketGetsTheWholeLotsThatAreLeft() {
        listEther();
        ether(BOB, Side.BUY, 3, order -> order.set(OrderField.TAKE_PROFIT_PRICE, 2_100));
        for (int i = 0; i < 3; i++) {
            ether(ALICE, Side.SELL, 1, order -> order);
            restart();
        }

        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 2 at 2100");
        assertThat(exchange.available(BOB, ETH)).isEqualTo(997_000);
    }

    @Test
    void anOrderKeepsTheAssetOfItsFee() {
        listEther();
        ether(BOB, Side.BUY, 100, order -> order);
        exchange.send(w -> w.setFeesInPpm(0, ETH_USD, 1_000, 1_000, FeeAsset.QUOTE));
        restart();
        ether(ALICE, Side.SELL, 100, order -> order);

        assertThat(coins()).containsExactly(9 * COIN, 99_900_000L, 100_000L);
    }

    @Test
    void aFeeInTheBaseAssetFollowsTheQuantityOfACorrection() {
        listEther();
        ether(ALICE, Side.SELL, 100, order -> order);
        ether(BOB, Side.BUY, 100, order -> order);
        ExchangeTrade trade = exchange.trades.getLast();

        exchange.send(w -> w.amendTrade(0, trade, 0, 1_900, 50, "why"));
        assertThat(coins()).containsExactly(950_000_000L, 49_950_000L, 50_000L);
        exchange.send(w -> w.amendTrade(0, trade, 1, 0, 0, "why"));
        assertThat(coins()).containsExactly(10 * COIN, 0L, 0L);
    }

    @ParameterizedTest
    @CsvSource({"1000, 100, false", "-100, 0, false", "1000, 0, true"})
    void aMinimumARebateOrCreditKeepsTheFeeInTheQuoteAsset(int makerPpm, long minimum, boolean credit) {
        listEther();
        schedule(BOB, makerPpm, 1_000, minimum);
        if (credit) {
            exchange.send(w -> w.setCreditLimit(0, BOB, USD, 1));
        }
        ether(ALICE, Side.SELL, 100, order -> order);
        ether(BOB, Side.BUY, 100, order -> order);

        assertThat(List.of(cash(BOB), exchange.available(BOB, ETH))).containsExactly(CASH - 200_200, COIN);
    }

    @Test
    void feesInTheReceivedAssetNeedDivisibleLotsAndAllowNoRebate() {
        listEther();
        assertThat(reason(exchange.send(w -> w.setFeesInPpm(0, ETH_USD, -1, 10))))
                .isEqualTo("INVALID_FEE");
        assertThat(reason(exchange.send(w -> w.setFeesInPpm(0, ACME_USD, 10, 10, FeeAsset.RECEIVED))))
                .isEqualTo("INVALID_FEE");
    }

    /** Lists lots of 0.01 ETH with fees of 10 basis points in the received asset. Alice has 10 ETH. */
    private void listEther() {
        exchange.send(w -> w.addAsset(0, ETH, 8, "ETH"));
        exchange.send(
                w -> w.lengthOf(w.instrument(0, ETH_USD, ETH, USD, "ETH/USD").lotBaseUnits(COIN / 100)));
        exchange.send(w -> w.setFeesInPpm(0, ETH_USD, 1_000, 1_000, FeeAsset.RECEIVED));
        exchange.send(w -> w.changePhase(0, ETH_USD, Phase.CONTINUOUS));
        exchange.deposit(ALICE, ETH, 10 * COIN);
    }

    /** Places an order at 2,000.00 for a coin. */
    private List<String> ether(int account, Side side, long lots, UnaryOperator<NewOrder.Builder> more) {
        byte[] command = more.apply(NewOrder.of(ETH_USD).side(side).price(2_000).quantity(lots))
                .build()
                .command(0, account);
        exchange.buffer.putBytes(0, command);
        return exchange.apply(command.length);
    }

    /** What Alice, Bob and the exchange have available. */
    private List<Long> coins() {
        return List.of(exchange.available(ALICE, ETH), exchange.available(BOB, ETH), exchange.available(0, ETH));
    }

    private List<String> schedule(int account, int makerPpm, int takerPpm, long minimum) {
        return exchange.send(w ->
                w.setFeeSchedule(0, account, new FeeSchedule(makerPpm, takerPpm, minimum, minimum == 0 ? 0 : USD)));
    }

    private long cash(int account) {
        return exchange.available(account, USD) + exchange.held(account, USD);
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }
}
