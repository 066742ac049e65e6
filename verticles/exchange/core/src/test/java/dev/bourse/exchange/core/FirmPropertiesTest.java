package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.USD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.BrokerModel.Caps;
import dev.bourse.exchange.core.BrokerModel.Customer;
import dev.bourse.exchange.core.BrokerModel.Resting;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OutputListener;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.OutputDecoder;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.LongRange;

class FirmPropertiesTest {
    private static final int NORTH = Accounts.FIRST_OF_FIRMS;
    private static final int SOUTH = NORTH + 1;
    private static final int BLOCK = NORTH + 2;

    @Property(tries = 15, shrinking = ShrinkingMode.OFF)
    @Label("the core rejects exactly the orders and allocations that break a limit in a simple model")
    void limitsAgreeWithTheModel(@ForAll long seed) {
        new Run(seed, 8).steps(500);
    }

    @Example
    @Label("with 10,000 customers, each limit of a customer and of the firm is reached and holds")
    void tenThousandCustomers() {
        Run run = new Run(1, 10_000);
        run.steps(3_000);

        assertThat(run.seen)
                .contains(
                        "allocated",
                        "given up",
                        "MAX_ORDER_QUANTITY",
                        "MAX_ORDER_VALUE",
                        "MAX_OPEN_ORDERS",
                        "ORDER_RATE",
                        "MAX_POSITION",
                        "MAX_DAY_VOLUME",
                        "FIRM_MAX_ORDER_QUANTITY",
                        "FIRM_MAX_ORDER_VALUE",
                        "FIRM_MAX_OPEN_ORDERS",
                        "FIRM_ORDER_RATE",
                        "FIRM_MAX_POSITION",
                        "FIRM_MAX_DAY_VOLUME");
    }

    @Property
    void aShareIsExactForAmountsOfAnySize(
            @ForAll @LongRange(max = Money.MAX) long amount,
            @ForAll @LongRange(max = Money.MAX / 2) long part,
            @ForAll @LongRange(min = 1, max = Money.MAX / 2) long rest) {
        BigInteger exact =
                BigInteger.valueOf(amount).multiply(BigInteger.valueOf(part)).divide(BigInteger.valueOf(part + rest));

        assertThat(Money.share(amount, part, part + rest)).isEqualTo(exact.longValueExact());
    }

    /** Random commands for the core and the model. Only the matches come from the core. */
    private static final class Run implements OutputListener {
        final TestExchange exchange = TestExchange.open();
        final CommandWriter writer = exchange.writer;
        final BrokerModel model = new BrokerModel();
        final Set<String> seen = new HashSet<>();
        final OutputDecoder decoder = new OutputDecoder(this);
        /** Lots, value and fee of the block account's sells and buys. */
        final long[][] unallocated = new long[2][3];

        final Random random;
        long number = exchange.core.outputNumber();
        String rejection = "";

        /** The first customer is the block account, and the next two belong to the other firm. */
        Run(long seed, int customers) {
            random = new Random(seed);
            send(writer.setFirm(1, "North", customers));
            send(writer.setFirm(1, "South", 2));
            for (int i = 0; i < customers + 2; i++) {
                Customer customer = new Customer(BLOCK + i, i == 1 || i == 2 ? SOUTH : NORTH);
                model.customers.put(customer.id, customer);
                send(writer.openFirmAccount(1, customer.firm, "customer " + i, i == 0));
                customer.money = 10_000_000;
                send(writer.deposit(1, customer.id, USD, customer.money, number));
                deposit(customer, 100_000);
                setCaps(customer.id, 1);
            }
        }

        void steps(int count) {
            for (int i = 0; i < count; i++) {
                if (i == count / 2) {
                    SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
                }
                step(model.customer(BLOCK + random.nextInt(random.nextBoolean() ? 4 : model.customers.size())));
            }
            IntStream.range(NORTH, BLOCK + model.customers.size())
                    .forEach(id -> assertThat(List.of(owns(id, ACME), owns(id, USD)))
                            .isEqualTo(List.of(model.sum(id, of -> of.shares), model.sum(id, of -> of.money))));
        }

        long owns(int id, int asset) {
            return exchange.available(id, asset) + exchange.held(id, asset);
        }

        void step(Customer customer) {
            switch (random.nextInt(40)) {
                case 0 -> {
                    nextSecond();
                    setCaps(customer.firm, 3);
                }
                case 1, 2 -> {
                    nextSecond();
                    setCaps(customer.id, 1);
                }
                case 3 -> {
                    send(writer.endDay(1));
                    model.customers.values().forEach(each -> {
                        each.traded = 0;
                        each.allocated = 0;
                    });
                }
                case 4 -> {
                    int all = random.nextInt(4) == 0 ? customer.firm : customer.id;
                    send(writer.cancelAllOfAccount(1, all));
                    model.orders.values().removeIf(order -> order.owner().id == all || order.owner().firm == all);
                }
                case 5 -> deposit(customer, 3);
                case 6, 7, 8, 9 -> replace();
                case 10, 11, 12, 13 -> allocate(customer, random.nextBoolean());
                default ->
                    place(new Resting(
                            customer, random.nextBoolean(), 95L + random.nextInt(10), 1L + random.nextInt(20), 0));
            }
        }

        void nextSecond() {
            exchange.now += 1_000_000;
            model.customers.values().forEach(customer -> customer.ordersInSecond = 0);
        }

        void deposit(Customer customer, long shares) {
            send(writer.deposit(1, customer.id, ACME, shares, number));
            customer.shares += shares;
        }

        /** Sets limits just above what is used, so that they are reached soon. */
        void setCaps(int id, int room) {
            Caps caps = new Caps(
                    (int) cap(model.sumOfOrders(id, order -> 1), 2 * room),
                    (int) cap(0, 4 * room),
                    cap(12, 8),
                    cap(1_200, 800),
                    cap(model.position(id), 30 * room),
                    cap(model.volume(id), 40 * room));
            model.caps.put(id, caps);
            send(writer.lengthOf(writer.setAccountLimits(1)
                    .accountId(id)
                    .maxOpenOrders(caps.openOrders())
                    .maxOrdersPerSecond(caps.rate())
                    .maxOrderQuantity(caps.lots())
                    .maxOrderValue(caps.value())
                    .maxPosition(caps.position())
                    .maxDayVolume(caps.dayLots())));
        }

        long cap(long used, int room) {
            return random.nextBoolean() ? 0 : used + 1 + random.nextInt(room);
        }

        void place(Resting order) {
            writer.place(1, order.owner().id, ACME_USD)
                    .side(order.buy() ? Side.BUY : Side.SELL)
                    .selfTradePrevention(SelfTradePrevention.NONE)
                    .price(order.price())
                    .quantity(order.open());
            if (expect(model.broken(order, order.open(), true), CommandWriter.PLACE)) {
                order.owner().ordersInSecond++;
            }
        }

        void replace() {
            if (model.orders.isEmpty()) {
                return;
            }
            long id = List.copyOf(model.orders.keySet()).get(random.nextInt(model.orders.size()));
            Resting old = Objects.requireNonNull(model.orders.get(id));
            Resting order = new Resting(old.owner(), old.buy(), old.price(), 1L + random.nextInt(20), old.filled());
            writer.replace(1, old.owner().id, id).quantity(order.open() + order.filled());
            if (expect(model.broken(order, order.open() - old.open(), false), CommandWriter.REPLACE)) {
                model.orders.put(id, order);
                order.owner().ordersInSecond++;
            }
        }

        void allocate(Customer receiver, boolean buy) {
            long lots = 1L + random.nextInt(10);
            long[] left = unallocated[buy ? 1 : 0];
            boolean givesUp = receiver.firm == SOUTH;
            TransferKey key = new TransferKey(BLOCK, number + 1, "allocation " + number);
            int command = writer.allocate(
                    1,
                    BLOCK,
                    key.reference(),
                    ACME_USD,
                    buy ? Side.BUY : Side.SELL,
                    lots,
                    givesUp ? SOUTH : receiver.id);
            if (lots > left[0] || receiver.id == BLOCK) {
                expect(Set.of(lots > left[0] ? "EXCEEDS_UNALLOCATED" : "INVALID_RECEIVER"), command);
                return;
            }
            Set<String> broken = model.brokenBy(receiver.id, buy, lots);
            if (givesUp) {
                send(command);
                broken.addAll(model.brokenBy(SOUTH, buy, lots));
                command = writer.endGiveUp(1, key, AllocationState.BOOKED, receiver.id);
            }
            if (expect(broken, command)) {
                long value = left[1] * lots / left[0];
                long fee = left[2] * lots / left[0];
                settle(receiver, buy, lots, value, fee);
                settle(model.customer(BLOCK), buy, -lots, -value, -fee);
                receiver.traded += givesUp ? lots : 0;
                receiver.allocated += givesUp ? 0 : lots;
                seen.add(givesUp ? "given up" : "allocated");
            } else if (givesUp) {
                send(writer.endGiveUp(1, key, AllocationState.REFUSED, 0));
            }
        }

        void settle(Customer customer, boolean buy, long lots, long value, long fee) {
            customer.shares += buy ? lots : -lots;
            customer.money += (buy ? -value : value) - fee;
            if (customer.id == BLOCK) {
                long[] left = unallocated[buy ? 1 : 0];
                left[0] += lots;
                left[1] += value;
                left[2] += fee;
            }
        }

        void send(int length) {
            expect(Set.of(), length);
        }

        /**
         * Applies a command, which is rejected for one of the reasons if there are any. Returns true if it is accepted.
         */
        boolean expect(Set<String> reasons, int length) {
            rejection = "";
            exchange.core.apply(
                    exchange.buffer, 0, length, exchange.now, (bytes, at, size) -> decoder.decode(bytes, at));
            assertThat(rejection).isIn(reasons.isEmpty() ? Set.of("") : reasons);
            seen.add(rejection);
            return rejection.isEmpty();
        }

        @Override
        public long number() {
            return number;
        }

        @Override
        public void onHeader(long next, long timeMicros) {
            number = next;
        }

        @Override
        public void onRejected(RejectedDecoder event) {
            rejection = event.reason().name();
        }

        @Override
        public void onOrderAccepted(OrderAcceptedDecoder event) {
            model.orders.put(
                    event.orderId(),
                    new Resting(
                            model.customer(event.accountId()),
                            event.side() == Side.BUY,
                            event.price(),
                            event.quantity(),
                            0));
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            Resting old = Objects.requireNonNull(model.orders.remove(event.orderId()));
            if (event.remaining() > 0) {
                model.orders.put(
                        event.orderId(),
                        new Resting(
                                old.owner(),
                                old.buy(),
                                old.price(),
                                event.remaining(),
                                old.filled() + event.quantity()));
            }
            old.owner().traded += event.quantity();
            settle(old.owner(), old.buy(), event.quantity(), event.value(), event.fee());
        }
    }
}
