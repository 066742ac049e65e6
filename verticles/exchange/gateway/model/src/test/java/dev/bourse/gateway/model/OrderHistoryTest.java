package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.snapshot.StateHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** The past is stored as numbers, and a reader cannot tell. */
class OrderHistoryTest {
    private static final ReadModel.Bounds WIDE = new ReadModel.Bounds(100_000, 100_000);
    private static final ReadModel.Bounds NARROW = new ReadModel.Bounds(40, 200);

    private final TradedExchange exchange = new TradedExchange(7);

    @Test
    void storedEventsAndTheirOrdersEqualThoseThatTheListenerGot() {
        List<AccountEvent> published = new ArrayList<>();
        exchange.trade(3_000);
        ReadModel model = exchange.apply(new ReadModel(WIDE, published::add), 0);

        int flat = 0;
        for (AccountEvent event : published) {
            EventRing<AccountEvent> ring =
                    model.accountOf(event.order().account()).events();
            AccountEvent stored = ring.get(ring.firstAfter(event.sequence() - 1));
            assertThat(hash(stored)).as("%s", event).isEqualTo(hash(event));
            flat += stored.order().equals(event.order()) ? 0 : 1;
        }
        assertThat(flat).as("events whose order is no object").isGreaterThan(published.size() / 2);
    }

    @Test
    void anOrderIsReleasedWithItsLastEvent() {
        exchange.trade(3_000);
        ReadModel model = exchange.apply(new ReadModel(NARROW, event -> {}), 0);

        TreeSet<Long> needed = new TreeSet<>();
        for (Account account : List.copyOf(model.accounts())) {
            account.orders(0).forEach(order -> needed.add(order.id()));
            IntStream.range(0, account.events().size())
                    .forEach(at -> needed.add(account.events().get(at).order().id()));
        }
        assertThat(model.history.orderRows.size()).isEqualTo(needed.size());
        assertThat(model.history.eventRows.rows.size()).isEqualTo(NARROW.events());
        assertThat(model.history.balanceRows.rows.size()).isEqualTo(NARROW.events() / 4);
    }

    @Property(tries = 20)
    void sortedIdsAreASortedSet(@ForAll long seed) {
        Random random = new Random(seed);
        SortedIds ids = new SortedIds();
        TreeSet<Long> expected = new TreeSet<>();
        for (long step = 0; step < 600; step++) {
            long probe = random.nextLong(-2, 610);
            Long present = expected.ceiling(probe);
            if (present != null && random.nextInt(600) < step) {
                ids.remove(present);
                expected.remove(present);
            } else {
                ids.add(step ^ 3);
                expected.add(step ^ 3);
            }
            assertThat(ids.contains(probe)).isEqualTo(expected.contains(probe));
            assertThat(ids.after(probe).boxed().toList()).isEqualTo(List.copyOf(expected.tailSet(probe, false)));
        }
        assertThat(ids.after(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void eachClientOrderIdLeadsToTheNewestOrderOfItsAccount() {
        exchange.trade(1);
        ListedInstrument instrument = exchange.apply(new ReadModel(WIDE, event -> {}), 0)
                .instruments()
                .iterator()
                .next();
        OrderRows rows = new OrderRows();
        ClientOrderIndex index = new ClientOrderIndex(rows);
        Map<List<Object>, Order> newest = new HashMap<>();
        List<Order> stored = new ArrayList<>();
        Random random = new Random(1);

        for (int id = 1; id <= 50_000; id++) {
            NewOrder terms = NewOrder.of(instrument.id())
                    .clientOrderId("id-" + random.nextInt(3_000))
                    .build();
            Order order = new Order(id, 1 + random.nextInt(2), instrument, 0, terms);
            List<Object> key = List.of(order.account, order.clientOrderId());
            assertThat(index.find(order.account, order.clientOrderId()).orElse(null))
                    .isSameAs(newest.get(key));
            rows.retain(order);
            index.add(order);
            newest.put(key, order);
            stored.add(order);
            if (stored.size() > 2_400) {
                Order dropped = stored.remove(random.nextInt(stored.size()));
                index.remove(dropped.row);
                rows.release(dropped.row);
                newest.remove(List.of(dropped.account, dropped.clientOrderId()), dropped);
            }
        }
    }

    /** Covers each field of the event and of its order. */
    private static long hash(AccountEvent event) {
        StateHash hash = new StateHash();
        hash.storeAsNumber(Order.class, Order::id, id -> null);
        hash.storeAsNumber(ListedInstrument.class, ListedInstrument::id, id -> null);
        hash.value("event", AccountEvent.class, event);
        hash.value("placement", event.order().placement());
        event.order().transfer(hash);
        return hash.value();
    }
}
