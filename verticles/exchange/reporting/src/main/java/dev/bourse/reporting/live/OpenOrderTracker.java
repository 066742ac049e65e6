package dev.bourse.reporting.live;

import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.market.snapshot.Snapshot;
import java.util.function.IntFunction;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Tracks the open orders of all accounts. Used by one thread. */
final class OpenOrderTracker {
    private final IntFunction<AccountPosition> accounts;
    private final Long2ObjectHashMap<OpenOrder> open = new Long2ObjectHashMap<>();

    OpenOrderTracker(IntFunction<AccountPosition> accounts) {
        this.accounts = accounts;
    }

    int size() {
        return open.size();
    }

    /** Transfers only the orders, because the accounts already include their lots. */
    void transfer(Snapshot snapshot) {
        snapshot.objects(
                "open orders",
                open,
                long.class,
                id -> new OpenOrder(0, 0, false, 0),
                order -> order.transfer(snapshot));
    }

    void seed(ExchangeOrder of) {
        add(of.id(), new OpenOrder(of.account(), of.instrument(), of.side() == Side.BUY, of.remaining()));
    }

    void add(long id, OpenOrder order) {
        open.put(id, order);
        AccountPosition account = accounts.apply(order.account);
        account.addOrders(1);
        if (order.buy) {
            account.addBuyLots(order.instrument, order.remaining);
        }
    }

    /** Sets the open lots of an order. Ignores an unknown order, which has already ended. */
    void change(long id, long remaining) {
        @Nullable OpenOrder order = remaining == 0 ? open.remove(id) : open.get(id);
        if (order == null) {
            return;
        }
        AccountPosition account = accounts.apply(order.account);
        if (order.buy) {
            account.addBuyLots(order.instrument, remaining - order.remaining);
        }
        order.remaining = remaining;
        if (remaining == 0) {
            account.addOrders(-1);
        }
    }
}
