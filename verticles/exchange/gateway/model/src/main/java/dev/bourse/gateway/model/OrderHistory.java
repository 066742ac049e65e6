package dev.bourse.gateway.model;

import dev.bourse.market.snapshot.Snapshot;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/**
 * The orders of all accounts with their events, and the events of balances. It keeps all open orders, and as much
 * history as the bounds allow. Only open orders are objects, so that the history does not lengthen garbage collection
 * pauses. Not thread-safe.
 */
final class OrderHistory {
    final Long2ObjectHashMap<Order> open = new Long2ObjectHashMap<>();
    final OrderRows orderRows = new OrderRows();
    final OrderEventRows eventRows = new OrderEventRows(orderRows);
    final BalanceEventRows balanceRows = new BalanceEventRows();
    final ClientOrderIndex byClientOrderId = new ClientOrderIndex(orderRows);

    private final ReadModel model;
    private final FairRows ended;
    private final FairRows events;
    private final FairRows balanceEvents;

    OrderHistory(ReadModel model, ReadModel.Bounds bounds) {
        this.model = model;
        ended = new FairRows(bounds.orders());
        events = new FairRows(bounds.events());
        balanceEvents = new FairRows(Math.ceilDiv(bounds.events(), 4));
    }

    Optional<Order> order(long id) {
        return orderRows
                .find(id)
                .filter(order -> model.accounts.get(order.account).stores(id));
    }

    int orderCount() {
        return open.size() + ended.size();
    }

    int eventCount() {
        return events.size();
    }

    void add(Order order) {
        open.put(order.id(), order);
        orderRows.retain(order);
        model.accountOf(order.account).add(order);
        byClientOrderId.add(order);
    }

    /** The order must have its final state. */
    void end(Order order) {
        open.remove(order.id());
        Account account = model.accountOf(order.account);
        account.end(order);
        orderRows.flattenIfEnded(order);
        evictOrder(ended.add(order.row, account.holder()));
    }

    void store(AccountEvent event) {
        storeEvent(model.accountOf(event.order().account), eventRows.add(event));
    }

    void store(BalanceEvent event) {
        storeBalances(model.accountOf(event.account()), balanceRows.add(event));
    }

    void storeEvent(Account account, int row) {
        account.storeEvent(row);
        evictEvent(events.add(row, account.holder()));
    }

    void storeBalances(Account account, int row) {
        account.storeBalances(row);
        evictBalances(balanceEvents.add(row, account.holder()));
    }

    /** Removes the orders and events of a firm, or of an account without one. */
    void removeAll(Account holder) {
        // Each removal scans the latest rows of all holders.
        if (holder.events.size() > 0) {
            events.removeAll(holder.id(), this::evictEvent);
        }
        if (holder.balanceEvents.size() > 0) {
            balanceEvents.removeAll(holder.id(), this::evictBalances);
        }
        if (holder.orders.size() > holder.openOrders(0).size()) {
            ended.removeAll(holder.id(), this::evictOrder);
        }
        for (Order order : List.copyOf(holder.openOrders(0))) {
            open.remove(order.id());
            evictOrder(order.row);
        }
    }

    private void evictOrder(int row) {
        if (row != FairRows.NONE) {
            model.accountOf(orderRows.account(row)).delete(orderRows.id(row));
            byClientOrderId.remove(row);
            orderRows.release(row);
        }
    }

    /** The oldest event of a firm is also the oldest event of the account that it belongs to. */
    private void evictEvent(int row) {
        if (row != FairRows.NONE) {
            model.accountOf(eventRows.account(row)).forgetOldestEvent();
            eventRows.remove(row);
        }
    }

    private void evictBalances(int row) {
        if (row != FairRows.NONE) {
            model.accountOf(balanceRows.account(row)).forgetOldestBalances();
            balanceRows.remove(row);
        }
    }

    /**
     * Transfers the open orders, the ended ones from the oldest on, those that only events refer to, and the events.
     *
     * @param release called as soon as the model may change again
     */
    void transfer(Snapshot snapshot, List<Account> accounts, Runnable release) {
        List<Order> openOrders = new ArrayList<>();
        accounts.stream().filter(each -> !each.isFirm).forEach(each -> openOrders.addAll(each.openOrders(0)));
        OrderRows pastOrders = orderRows.frozen();
        OrderEventRows pastEvents = eventRows.frozen(pastOrders);
        BalanceEventRows pastBalances = balanceRows.frozen();
        IntArrayList endedOrders = ended.list();
        IntArrayList ofOrders = events.list();
        IntArrayList ofBalances = balanceEvents.list();
        List<Order> loadedOpen = transferOrders(snapshot, openOrders);
        release.run();

        LongHashSet saved = new LongHashSet();
        openOrders.forEach(order -> saved.add(order.id()));
        endedOrders.forEachInt(row -> saved.add(pastOrders.id(row)));
        IntArrayList ofEvents = new IntArrayList();
        ofOrders.forEachInt(row -> {
            if (saved.add(pastOrders.id(pastEvents.orderRow(row)))) {
                ofEvents.addInt(pastEvents.orderRow(row));
            }
        });
        List<Order> loadedEnded = transferOrders(snapshot, view(endedOrders, pastOrders::get));
        Map<Long, Order> loaded = new HashMap<>();
        Stream.of(loadedOpen, loadedEnded, transferOrders(snapshot, view(ofEvents, pastOrders::get)))
                .flatMap(List::stream)
                .forEach(order -> loaded.put(order.id(), order));
        snapshot.storeAsNumber(Order.class, Order::id, loaded::get);
        // Ids are in the order of arrival. If two orders have the same client order id, the later one counts.
        Stream.concat(loadedOpen.stream(), loadedEnded.stream())
                .sorted(Comparator.comparingLong(Order::id))
                .forEach(this::add);
        loadedEnded.forEach(this::end);

        snapshot.values("events", view(ofOrders, pastEvents::get), AccountEvent.class, this::store);
        snapshot.values("events of balances", view(ofBalances, pastBalances::get), BalanceEvent.class, this::store);
    }

    /** Returns the orders that it has loaded. */
    private static List<Order> transferOrders(Snapshot snapshot, Collection<Order> saved) {
        List<Order> loaded = new ArrayList<>();
        snapshot.objects(
                "orders",
                saved,
                Order.Placement.class,
                Order::placement,
                placement -> {
                    loaded.add(placement.order());
                    return loaded.getLast();
                },
                order -> order.transfer(snapshot));
        return loaded;
    }

    /** Creates the objects lazily, so that they are never all in memory at once. */
    private static <T> Collection<T> view(IntArrayList rows, IntFunction<T> read) {
        return new AbstractCollection<>() {
            @Override
            public Iterator<T> iterator() {
                return rows.intStream().mapToObj(read).iterator();
            }

            @Override
            public int size() {
                return rows.size();
            }
        };
    }
}
