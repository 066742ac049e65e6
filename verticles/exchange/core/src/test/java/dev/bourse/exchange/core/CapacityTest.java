package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("the exchange has capacities, which commands in the log set")
class CapacityTest {
    private final TestExchange exchange = TestExchange.open();

    private List<String> setCapacities(int orders, int perSide, int perAccount, int accounts, int holdings) {
        return exchange.send(w -> w.lengthOf(w.setCapacities(0)
                .orders(orders)
                .ordersPerSide(perSide)
                .ordersPerAccount(perAccount)
                .accounts(accounts)
                .holdings(holdings)));
    }

    @Test
    @DisplayName("a full exchange rejects orders that can rest in every phase, and still executes other orders")
    void aFullExchangeRejectsOrders() {
        setCapacities(2, 0, 0, 0, 0);
        exchange.sell(ALICE, 5, 100);
        exchange.sell(ALICE, 5, 164);

        assertThat(reason(exchange.buy(BOB, 1, 90))).isEqualTo("CAPACITY");
        assertThat(exchange.place(BOB, Side.BUY, 5, 100, order -> order.timeInForce(TimeInForce.IOC)))
                .anyMatch(output -> output.startsWith("Executed"));
        assertThat(exchange.buy(BOB, 1, 90)).hasSize(2);
        exchange.phase(Phase.PRE_OPEN);
        assertThat(reason(exchange.buy(BOB, 1, 90))).isEqualTo("CAPACITY");
    }

    @Test
    @DisplayName("a full side of a book rejects orders, and the other side still accepts them")
    void aFullSideRejectsOrders() {
        setCapacities(0, 2, 0, 0, 0);
        exchange.sell(ALICE, 1, 100);
        exchange.sell(ALICE, 1, 101);

        assertThat(reason(exchange.sell(BOB, 1, 102))).isEqualTo("CAPACITY");
        assertThat(exchange.buy(BOB, 1, 90)).hasSize(2);
    }

    @Test
    @DisplayName("the general maximum of open orders applies to accounts without a limit of their own")
    void theGeneralMaximumAppliesToAccountsWithoutTheirOwn() {
        setCapacities(0, 0, 1, 0, 0);
        exchange.sell(ALICE, 1, 100);
        assertThat(reason(exchange.sell(ALICE, 1, 101))).isEqualTo("MAX_OPEN_ORDERS");

        exchange.send(w -> w.lengthOf(w.setAccountLimits(0).accountId(ALICE).maxOpenOrders(2)));
        assertThat(exchange.sell(ALICE, 1, 101)).hasSize(2);
        assertThat(exchange.sell(BOB, 1, 101)).hasSize(2);
    }

    @Test
    @DisplayName("the numbers of accounts, and of their assets and instruments, have a maximum")
    void accountsAndHoldingsHaveAMaximum() {
        setCapacities(0, 0, 0, 3, 5);
        // The account of the exchange is the first of the three.
        assertThat(reason(exchange.send(w -> w.openAccount(0, 3)))).isEqualTo("CAPACITY");
        exchange.send(w -> w.addAsset(0, 3, 0, "OTHER"));
        exchange.send(w -> w.addAsset(0, 4, 0, "MORE"));

        assertThat(exchange.deposit(ALICE, 3, 1)).hasSize(1);
        assertThat(reason(exchange.deposit(ALICE, 4, 1))).isEqualTo("CAPACITY");
        assertThat(exchange.deposit(ALICE, USD, 1)).hasSize(1);
        assertThat(exchange.deposit(ALICE, ACME, 1)).hasSize(1);
    }

    @Test
    @DisplayName("a capacity out of range is rejected, 0 keeps a capacity, and a snapshot has all of them")
    void invalidCapacitiesAreRejected() {
        assertThat(reason(setCapacities(1 << 24, 0, 0, 0, 0))).isEqualTo("INVALID_LIMIT");
        assertThat(reason(setCapacities(0, 0, -1, 0, 0))).isEqualTo("INVALID_LIMIT");
        assertThat(setCapacities(7, 0, 0, 0, 0))
                .containsExactly("CapacitiesSet orders=7 ordersPerSide=125000 ordersPerAccount=10000"
                        + " accounts=100000 holdings=250000 idsPerSecond=300000 idSeconds=15 padding=[0,0,0,0]");

        ExchangeCore copy = new ExchangeCore(16);
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), copy);
        assertThat(copy.view().capacities().orders()).isEqualTo(7);
    }
}
