package dev.bourse.exchange.matching;

/**
 * Changes that the owner of a book makes for contingent orders. They follow from orders that were accepted before, so
 * the book never rejects them, even if it is closed. The caller must pass valid requests and open orders. They continue
 * the {@link Budget} of the call that caused them.
 */
public final class AutomaticChanges {
    private final BookState state;
    private final OrderStore store;
    private final OrderEntry entry;
    private final Stops stops;
    private final Amendments amendments;

    AutomaticChanges(BookState state, OrderEntry entry, Stops stops, Amendments amendments) {
        this.state = state;
        this.store = state.store;
        this.entry = entry;
        this.stops = stops;
        this.amendments = amendments;
    }

    /** Places a stop order, or a limit order that can rest. */
    public void place(OrderRequest request) {
        entry.place(request);
        stops.trigger();
    }

    /** Adds to the open quantity of an order, which loses its priority. */
    public void increase(long orderId, long by) {
        int order = store.find(orderId);
        int flags = store.flags(order);
        long quantity = store.remaining(order) + by;
        takeOut(order, store.records[order + OrderStore.PRICE], quantity);
        enter(order, flags, quantity);
    }

    /** Reduces the open quantity of an order, which keeps its priority, its stop price and at least one lot. */
    public void reduce(long orderId, long by, long stopPrice) {
        int order = store.find(orderId);
        long[] records = store.records;
        long quantity = records[order + OrderStore.FILLED] + store.remaining(order) - by;
        amendments.replace(
                orderId, records[order + OrderStore.ACCOUNT], records[order + OrderStore.PRICE], quantity, stopPrice);
    }

    /** Returns whether an order waits for its stop price or rests with its own limit, and is not suspended yet. */
    public boolean canSuspend(long orderId) {
        int flags = store.flags(store.find(orderId));
        if ((flags & (OrderFlags.PARKED | OrderFlags.PAUSED | OrderFlags.STOP_LOSS | OrderFlags.ICEBERG)) != 0) {
            return false;
        }
        return (flags & OrderFlags.WAITING) != 0 || (OrderFlags.rests(flags) && (flags & OrderFlags.NO_LIMIT) == 0);
    }

    /** Takes an order out of the book. It stays open and can be changed, but neither trades nor triggers by itself. */
    public void suspend(long orderId) {
        int order = store.find(orderId);
        long quantity = store.remaining(order);
        takeOut(order, store.records[order + OrderStore.PRICE], quantity);
        entry.suspend(order, store.flags(order), quantity);
    }

    /** Enters a suspended order again, like a new one. */
    public void resume(long orderId) {
        int order = store.find(orderId);
        int flags = store.flags(order) & ~OrderFlags.PARKED;
        long quantity = store.remaining(order);
        takeOut(order, store.records[order + OrderStore.PRICE], quantity);
        store.setUserAndFlags(order, store.user(order), flags);
        enter(order, flags, quantity);
    }

    /** Enters a suspended stop order with another stop price. */
    public void resumeStop(long orderId, long stopPrice) {
        store.setDetail(store.find(orderId), OrderStore.STOP_PRICE, stopPrice);
        resume(orderId);
    }

    /** Provides a budget for changes that are not part of another call of the book. */
    public void renewBudget() {
        state.budget.renew();
    }

    private void enter(int order, int flags, long quantity) {
        if (OrderFlags.isSuspended(flags)) {
            entry.suspend(order, flags, quantity);
        } else if ((flags & OrderFlags.WAITING) == 0) {
            entry.enter(order, flags, quantity);
        } else if ((flags & OrderFlags.PAUSED) != 0) {
            entry.pause(order, flags, quantity);
        } else {
            entry.enterStop(order, flags, quantity);
        }
        stops.trigger();
    }

    /** Gives a waiting stop order another stop price and limit. The phase must be continuous. */
    public void moveStop(long orderId, long stopPrice, long price) {
        int order = store.find(orderId);
        long quantity = store.records[order + OrderStore.FILLED] + store.remaining(order);
        amendments.replace(orderId, store.records[order + OrderStore.ACCOUNT], price, quantity, stopPrice);
        stops.trigger();
    }

    /** Gives a waiting or suspended stop order another stop price and limit in any phase. It does not trigger. */
    public void restateStop(long orderId, long stopPrice, long price) {
        int order = store.find(orderId);
        int flags = store.flags(order);
        long quantity = store.remaining(order);
        takeOut(order, price, quantity);
        store.setDetail(order, OrderStore.STOP_PRICE, stopPrice);
        if (OrderFlags.isSuspended(flags)) {
            entry.suspend(order, flags, quantity);
        } else {
            entry.waitForTrigger(order, flags, quantity);
        }
    }

    /**
     * Turns a resting order without hidden quantity, or a suspended one, into a triggered stop order. The phase must be
     * continuous.
     *
     * @param price new limit, or 0 for a market order
     */
    public void trigger(long orderId, long stopPrice, long price) {
        int order = store.find(orderId);
        int flags = store.flags(order) & ~(OrderFlags.PARKED | OrderFlags.NO_LIMIT);
        long quantity = store.remaining(order);
        state.unlink(order, store.flags(order));
        store.setUserAndFlags(order, store.user(order), flags | OrderFlags.WAITING);
        store.records[order + OrderStore.PRICE] = price;
        state.listener.replaced(state.view(order, price, quantity), false);
        if ((flags & (OrderFlags.EXPIRES | OrderFlags.WAITING)) == 0) {
            store.addDetails(order);
        }
        store.setDetail(order, OrderStore.STOP_PRICE, stopPrice);
        entry.enterTriggered(order, price == 0 ? flags | OrderFlags.NO_LIMIT : flags, quantity);
        stops.trigger();
    }

    private void takeOut(int order, long price, long quantity) {
        state.unlink(order, store.flags(order));
        store.records[order + OrderStore.PRICE] = price;
        state.listener.replaced(state.view(order, price, quantity), false);
    }
}
