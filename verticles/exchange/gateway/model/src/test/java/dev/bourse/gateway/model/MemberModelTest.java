package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.sun.management.ThreadMXBean;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.snapshot.StateHash;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.agrona.concurrent.UnsafeBuffer;

/** Compares a member model with the full model, while members come and go at any output. */
class MemberModelTest {
    private static final ReadModel.Bounds WIDE = new ReadModel.Bounds(100_000, 100_000);
    private static final List<Integer> MEMBERS = List.of(1, 2, 3, Accounts.FIRST_OF_FIRMS, Accounts.FIRST_OF_FIRMS + 3);

    private ReadModel full = ReadModel.notifying(WIDE, _ -> {});
    private ReadModel entry = ReadModel.notifying(WIDE.ofMembers(), _ -> {});
    private TradedExchange exchange = new TradedExchange(1);

    @Property(tries = 20)
    void aLoadedMemberHasTheOrdersBalancesAndLaterEventsOfTheFullModel(@ForAll long seed) {
        full = ReadModel.notifying(WIDE, _ -> {});
        entry = ReadModel.notifying(WIDE.ofMembers(), _ -> {});
        exchange = new TradedExchange(seed);
        loadAndDropAtRandom(new Random(seed));
    }

    private void loadAndDropAtRandom(Random random) {
        advance(full, 100 + random.nextInt(300));
        entry.loadReferenceData(full.saveReferenceData());
        for (int round = 0; round < 30; round++) {
            int member = MEMBERS.get(random.nextInt(MEMBERS.size()));
            if (entry.members().tracks(member)) {
                entry.members().drop(member);
            }
            try (MemberLoad load = entry.members().load(List.of(member))) {
                advance(full, full.applied() + random.nextInt(30));
                advance(entry, entry.applied() + random.nextInt(60));
                advance(entry, load.receive(MemberState.save(full, List.of(member))));
                boolean abandoned = random.nextInt(5) == 0;
                while (!load.step(20) && !abandoned) {
                    advance(entry, entry.applied() + random.nextInt(9));
                }
                assertThat(abandoned || entry.members().tracks(member)).isTrue();
            }
            advance(entry, entry.applied() + random.nextInt(100));
            advance(full, entry.applied());
            entry.members().list().forEach(this::assertSame);
        }
    }

    @Example
    void nothingIsKeptOfOtherAccountsOrOfADroppedMember() {
        advance(full, 2_000);
        advance(entry, 2_000);
        assertThat(List.of(entry.orderCount(), entry.eventCount())).containsOnly(0);
        load(Accounts.FIRST_OF_FIRMS);
        advance(entry, 4_000);
        assertThat(entry.eventCount()).isPositive();

        entry.members().drop(Accounts.FIRST_OF_FIRMS);

        assertThat(List.of(entry.history.orderRows.size(), entry.eventCount(), entry.history.balanceRows.rows.size()))
                .containsOnly(0);
        assertThat(entry.accounts())
                .allMatch(account ->
                        account.balances().isEmpty() && account.positions().isEmpty());
    }

    @Example
    void aTickSizeChangeDuringALoadMakesItStartAgain() {
        advance(full, 500);
        advance(entry, 500);
        MemberLoad load = entry.members().load(List.of(1));
        load.receive(MemberState.save(full, List.of(1)));
        exchange.core.send(exchange.core.writer().changePhase(9, 7, Phase.HALTED));
        exchange.core.send(exchange.core.writer().setTicks(9, 7, 10, TickTable.EVERY_TICK));
        advance(entry, exchange.outputs.size());

        assertThat(load.step(Integer.MAX_VALUE)).isTrue();
        assertThat(entry.members().tracks(1)).isFalse();
        advance(full, entry.applied());
        load(1);
        assertSame(1);
    }

    @Example
    void aBusyMemberGetsItsOldOpenOrdersAndLearnsUpToWhereEndedOnesAreMissing() {
        exchange.trade(0);
        exchange.core.send(NewOrder.of(7)
                .clientOrderId("old")
                .price(99)
                .quantity(1)
                .build()
                .command(9, 1));
        for (int i = 0; i <= MemberState.RECENT; i++) {
            exchange.core.send(NewOrder.of(7)
                    .timeInForce(TimeInForce.IOC)
                    .price(99)
                    .quantity(1)
                    .build()
                    .command(9, 1));
        }
        advance(full, exchange.outputs.size());
        advance(entry, full.applied());

        load(1);

        assertThat(entry.accountOf(1).orderOfClient("old")).isPresent();
        assertThat(entry.orderCount()).isEqualTo(MemberState.RECENT + 1);
        assertThat(entry.accountOf(1).forgotten()).isEqualTo(full.applied() - MemberState.RECENT);
    }

    @Example
    void aGapIsDetectedInSkippedOutputsToo() {
        advance(entry, 500);
        exchange.trade(100);

        assertThat(exchange.outputs.subList(501, exchange.outputs.size()))
                .allSatisfy(output -> assertThatIllegalStateException()
                        .isThrownBy(() -> entry.onOutput(new UnsafeBuffer(output), 0, output.length)));
    }

    @Example
    void ordersExecutionsAndCancelsAllocateNothingOnceTheHistoryIsFull() {
        ReadModel model = ReadModel.notifying(new ReadModel.Bounds(100, 400).ofMembers(), _ -> {});
        model.members().trackNewAccounts(true);
        exchange.trade(0);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        UnsafeBuffer buffer = new UnsafeBuffer();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 5; round++) {
            quoteTradeAndCancel(round);
            long before = threads.getCurrentThreadAllocatedBytes();
            while (model.applied() < exchange.outputs.size()) {
                buffer.wrap(exchange.outputs.get((int) model.applied()));
                model.onOutput(buffer, 0, buffer.capacity());
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertThat(model.accountOf(1).newestEvents(3))
                .hasExactlyElementsOfTypes(
                        AccountEvent.Accepted.class, AccountEvent.Executed.class, AccountEvent.Cancelled.class);
        assertThat(least).isZero();
    }

    private void quoteTradeAndCancel(int round) {
        for (int i = 0; i < 200; i++) {
            String id = round + "-" + i;
            exchange.core.send(NewOrder.of(7)
                    .clientOrderId(id)
                    .price(100)
                    .quantity(2)
                    .build()
                    .command(9, 1));
            exchange.core.send(NewOrder.of(7)
                    .side(Side.SELL)
                    .price(100)
                    .quantity(1)
                    .build()
                    .command(9, Accounts.FIRST_OF_FIRMS + 2));
            exchange.core.send(exchange.core.writer().cancelOrder(9, 1, id));
        }
    }

    private void load(int member) {
        MemberLoad load = entry.members().load(List.of(member));
        load.receive(MemberState.save(full, List.of(member)));
        assertThat(load.step(Integer.MAX_VALUE)).isTrue();
    }

    private void advance(ReadModel model, long to) {
        while (exchange.outputs.size() < to) {
            exchange.trade(10);
        }
        while (model.applied() < to) {
            byte[] output = exchange.outputs.get((int) model.applied());
            model.onOutput(new UnsafeBuffer(output), 0, output.length);
        }
    }

    private void assertSame(int member) {
        for (Account account : MemberState.accountsOf(entry, member)) {
            assertThat(hash(account, account.since()))
                    .as("account %d at output %d", account.id(), entry.applied())
                    .isEqualTo(hash(full.accountOf(account.id()), account.since()));
        }
    }

    /** Covers each field of the balances, the orders, and the events after a sequence. */
    private static long hash(Account account, long after) {
        StateHash hash = new StateHash();
        hash.storeAsNumber(Order.class, Order::id, _ -> null);
        hash.storeAsNumber(ListedInstrument.class, ListedInstrument::id, _ -> null);
        account.transferMemberState(hash);
        Stream.concat(account.orders(0), account.openOrders(0).stream()).forEach(order -> {
            hash.value("order", order.placement());
            order.transfer(hash);
            hash.number(
                    "by client order ID",
                    account.orderOfClient(order.clientOrderId()).map(Order::id).orElse(0L));
        });
        for (EventCursor events = new EventCursor(account, after, true); events.hasNext(); ) {
            EventCursor.Entry next = events.next();
            Optional.ofNullable(next.ofOrder()).ifPresent(event -> hash.value("event", AccountEvent.class, event));
            Optional.ofNullable(next.ofBalances()).ifPresent(event -> hash.value("balances", event));
        }
        return hash.value();
    }
}
