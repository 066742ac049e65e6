package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Side;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FirmsTest {
    private static final int NORTH = Accounts.FIRST_OF_FIRMS;
    private static final int SOUTH = NORTH + 1;
    private static final int BLOCK = NORTH + 2;
    private static final int ADA = NORTH + 3;
    private static final int CLEO = NORTH + 4;

    private final TestExchange exchange = TestExchange.open();

    @BeforeEach
    void theBlockAccountHasBoughtTen() {
        exchange.send(w -> w.setFirm(1, "North", 2));
        exchange.send(w -> w.setFirm(1, "South", 2));
        exchange.send(w -> w.openFirmAccount(1, NORTH, "Block", true));
        exchange.send(w -> w.openFirmAccount(1, NORTH, "Ada", false));
        exchange.send(w -> w.openFirmAccount(1, SOUTH, "Cleo", false));
        exchange.deposit(BLOCK, USD, 100_000);
        exchange.deposit(ADA, USD, 100_000);
        exchange.sell(ALICE, 10, 100);
        exchange.buy(BLOCK, 10, 100);
    }

    @Test
    void aFirmOpensEachNameOnceAndNoMoreAccountsThanItMay() {
        assertThat(reason(exchange.send(w -> w.openFirmAccount(1, NORTH, "Ada", false))))
                .isEqualTo("ACCOUNT_EXISTS");
        assertThat(reason(exchange.send(w -> w.openFirmAccount(1, NORTH, "Cleo", false))))
                .isEqualTo("FIRM_MAX_ACCOUNTS");
        assertThat(reason(exchange.send(w -> w.openFirmAccount(1, ADA, "Cleo", false))))
                .isEqualTo("UNKNOWN_FIRM");
    }

    @Test
    void theSumsOfAFirmAreNoMoney() {
        assertThat(List.of(
                        reason(exchange.buy(NORTH, 1, 100)),
                        reason(exchange.deposit(NORTH, USD, 1)),
                        reason(exchange.send(w -> w.withdraw(1, NORTH, USD, 1, "a"))),
                        reason(exchange.send(w -> w.changeKyc(1, NORTH, Kyc.VERIFIED))),
                        reason(exchange.send(w -> w.closeAccount(1, NORTH)))))
                .containsOnly("ACCOUNT_IS_FIRM");
    }

    @Test
    void aWithdrawalMakesRoomInThePositionOfTheFirm() {
        exchange.send(w -> w.lengthOf(w.setAccountLimits(1).accountId(NORTH).maxPosition(10)));
        assertThat(reason(exchange.buy(ADA, 1, 90))).isEqualTo("FIRM_MAX_POSITION");

        exchange.withdrawn(BLOCK, ACME, 1);

        assertThat(exchange.buy(ADA, 1, 90).getFirst()).startsWith("OrderAccepted");
        assertThat(reason(allocate("a", 10, ADA))).isEqualTo("INSUFFICIENT_SHARES");
    }

    @Test
    void theKillSwitchOfAFirmStopsAllItsAccountsAndNoOthers() {
        List.of(ALICE, ADA, BLOCK).forEach(account -> exchange.buy(account, 1, 90));

        assertThat(exchange.send(w -> w.setKillSwitch(1, NORTH, true)).getLast())
                .contains("orders=2 ");

        assertThat(List.of(
                        reason(exchange.buy(ADA, 1, 90)),
                        reason(allocate("a", 1, ADA)),
                        reason(exchange.send(w -> w.withdraw(1, ADA, USD, 1, "a")))))
                .containsOnly("FIRM_KILLED");
    }

    @Test
    void transfersOfAFirm() {
        exchange.send(w -> w.setApprovalLimit(1, USD, 100));
        assertThat(exchange.send(w -> w.withdraw(1, ADA, USD, 100, "a")).getLast())
                .endsWith("state=APPROVED");
        assertThat(exchange.send(w -> w.withdraw(1, BLOCK, USD, 1, "a")).getLast())
                .as("the firm has one sum")
                .endsWith("state=REQUESTED");

        exchange.send(w -> w.setWithdrawalFreeze(1, OptionalInt.of(NORTH), true));
        assertThat(reason(exchange.send(w -> w.withdraw(1, ADA, USD, 1, "b")))).isEqualTo("WITHDRAWALS_FROZEN");
    }

    @Test
    void oneTimerOfTheFirmCancelsTheOrdersOfAConnectionInAllAccounts() {
        exchange.send(w -> w.setCancelTimer(1, NORTH, 7, 1_000));
        List.of(ADA, BLOCK)
                .forEach(account -> exchange.placeWith(account, Side.BUY, 1, 90, order -> order.connectionId(7)));
        exchange.buy(ADA, 1, 80);

        exchange.now += 1_000;

        assertThat(exchange.tick().getLast()).contains("orders=2 ");
    }

    @Test
    void anExitShrinksWithAnAllocation() {
        exchange.placeWith(BLOCK, Side.SELL, 10, 120, order -> order.reduceOnly(Flag.YES));
        exchange.sell(BLOCK, 4, 110);

        allocate("a", 6, ADA);

        assertThat(exchange.openOrders(BLOCK)).containsExactly("SELL 4 at 120", "SELL 4 at 110");
    }

    @Test
    void anAllocationIsBookedOnceAndOnlyWithinTheFirm() {
        allocate("a", 5, ADA);

        assertThat(reason(allocate("a", 5, ADA))).isEqualTo("ALLOCATION_REPEATED");
        assertThat(reason(allocate("a", 4, ADA))).isEqualTo("DUPLICATE_REFERENCE");
        assertThat(Stream.of(ALICE, CLEO, NORTH, -1).map(to -> reason(allocate("b", 1, to))))
                .containsOnly("INVALID_RECEIVER");
        assertThat(exchange.available(ADA, USD)).isEqualTo(100_000 - 501);
    }

    @Test
    void aGiveUpHoldsItsSharesOverARestartAndEndsOnce() {
        allocate("a", 10, SOUTH);
        TransferKey key = new TransferKey(BLOCK, exchange.core.outputNumber(), "a");
        TestExchange restarted = new TestExchange();
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), restarted.core);
        assertThat(restarted.held(BLOCK, ACME)).isEqualTo(10);
        IntFunction<String> book = to -> reason(restarted.send(w -> w.endGiveUp(1, key, AllocationState.BOOKED, to)));

        assertThat(book.apply(ADA)).isEqualTo("INVALID_RECEIVER");
        assertThat(book.apply(CLEO)).isEqualTo("INSUFFICIENT_FUNDS");
        restarted.send(w -> w.endGiveUp(1, key, AllocationState.CANCELLED, 0));

        assertThat(book.apply(CLEO)).isEqualTo("ALLOCATION_ENDED");
        assertThat(restarted.available(BLOCK, ACME)).isEqualTo(10);
    }

    @Test
    void tradesOfAFirmCreateNoGarbage() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        tradeBackAndForth(100);
        long outputs = exchange.core.outputNumber();
        long before = threads.getCurrentThreadAllocatedBytes();

        tradeBackAndForth(8_000);

        // The smallest object in each trade would take 64,000 bytes.
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(32_000);
        assertThat(exchange.core.outputNumber() - outputs).isEqualTo(4_000 * 5);
    }

    private void tradeBackAndForth(int orders) {
        for (int i = 0; i < orders; i++) {
            exchange.writer
                    .place(1, i % 4 == 0 || i % 4 == 3 ? BLOCK : ADA, ACME_USD)
                    .side(i % 2 == 0 ? Side.SELL : Side.BUY)
                    .price(100)
                    .quantity(1);
            exchange.core.apply(exchange.buffer, 0, CommandWriter.PLACE, exchange.now, (bytes, at, size) -> {});
        }
    }

    private List<String> allocate(String reference, long lots, int receiver) {
        return exchange.send(w -> w.allocate(1, BLOCK, reference, ACME_USD, Side.BUY, lots, receiver));
    }
}
