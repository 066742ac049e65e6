package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.ACCOUNT;
import static dev.bourse.exchange.matching.OrderStore.FILLED;
import static dev.bourse.exchange.matching.OrderStore.HIDDEN;
import static dev.bourse.exchange.matching.OrderStore.OPEN;
import static dev.bourse.exchange.matching.OrderStore.PRICE;
import static dev.bourse.exchange.matching.OrderStore.STOP_PRICE;

import dev.bourse.exchange.protocol.CancelReason;

/** Cancels, reduces, moves and replaces single open orders. Rejects commands of accounts that do not own the order. */
final class Amendments {
    private final BookState state;
    private final OrderStore store;
    private final MatchListener listener;
    private final Preconditions checks;
    private final OrderEntry entry;

    Amendments(BookState state, Preconditions checks, OrderEntry entry) {
        this.state = state;
        this.store = state.store;
        this.listener = state.listener;
        this.checks = checks;
        this.entry = entry;
    }

    RejectReason cancel(long orderId, long accountId, CancelReason reason) {
        int order = store.find(orderId);
        RejectReason rejection = access(order, accountId);
        if (rejection == RejectReason.NONE) {
            cancelAll(order, reason);
        }
        return rejection;
    }

    RejectReason reduce(long orderId, long accountId, long by) {
        int order = store.find(orderId);
        RejectReason reason = by < 1 ? RejectReason.INVALID_QUANTITY : access(order, accountId);
        if (reason == RejectReason.NONE) {
            long remaining = store.remaining(order);
            if (by >= remaining) {
                cancelAll(order, CancelReason.REQUESTED);
            } else {
                reduceOpen(order, by);
                listener.reduced(state.view(order, store.records[order + PRICE], remaining - by), by);
            }
        }
        return reason;
    }

    RejectReason move(long orderId, long accountId, long price) {
        int order = store.find(orderId);
        RejectReason reason = access(order, accountId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        int flags = store.flags(order);
        int side = flags & OrderFlags.SIDE;
        long key = BookState.key(side, price);
        if (isFastMove(flags, side, key) && price != OrderBook.NO_PRICE) {
            relocate(order, side, price, key, store.records[order + OPEN]);
            return RejectReason.NONE;
        }
        return moveThroughEntry(order, flags, price);
    }

    /** Returns whether a change only moves the order to another price level. True for nearly all changes. */
    private boolean isFastMove(int flags, int side, long key) {
        return (flags & OrderFlags.SLOW_MOVE) == 0
                && state.phase == Phase.CONTINUOUS
                && state.sides[side ^ OrderFlags.SIDE].bestKey() > BookState.limit(key);
    }

    /** @param left open quantity after the change */
    private void relocate(int order, int side, long price, long key, long left) {
        long[] records = store.records;
        long open = records[order + OPEN];
        records[order + PRICE] = price;
        records[order + OPEN] = left;
        OrderView moved = state.view(order, price, left);
        listener.replaced(moved, false);
        state.sides[side].relocate(order, key, open, left);
        listener.rested(moved, left);
    }

    private RejectReason moveThroughEntry(int order, int flags, long price) {
        if ((flags & OrderFlags.WAITING) != 0) {
            return RejectReason.NOT_TRIGGERED;
        }
        return (flags & OrderFlags.NO_LIMIT) != 0
                ? RejectReason.INVALID_PRICE
                : reenter(order, flags, price, store.remaining(order));
    }

    /** If the owner changes the limit of a stop loss at the band, it becomes an ordinary limit order. */
    private RejectReason reenter(int order, int flags, long price, long left) {
        RejectReason reason = placeable(flags, price);
        if (reason == RejectReason.NONE) {
            int kept = price == store.records[order + PRICE] ? flags : flags & ~OrderFlags.STOP_LOSS;
            state.unlink(order, flags);
            store.setUserAndFlags(order, store.user(order), kept);
            store.records[order + PRICE] = price;
            notifyReplaced(order, left, false);
            entry.enter(order, kept, left);
        }
        return reason;
    }

    RejectReason replace(long orderId, long accountId, long price, long quantity, long stopPrice) {
        int order = store.find(orderId);
        RejectReason reason = quantity < 1 || quantity > OrderRequest.MAX_QUANTITY
                ? RejectReason.INVALID_QUANTITY
                : access(order, accountId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        int flags = store.flags(order);
        long left = quantity - store.records[order + FILLED];
        if (left <= 0) {
            cancelAll(order, CancelReason.REPLACED_BELOW_FILLED);
            return RejectReason.NONE;
        }
        if (OrderFlags.isSuspended(flags)) {
            return replaceSuspended(order, flags, price, left, stopPrice);
        }
        return (flags & OrderFlags.WAITING) != 0
                ? replaceWaiting(order, flags, price, left, stopPrice)
                : replaceResting(
                        order, flags, (flags & OrderFlags.NO_LIMIT) == 0 ? price : store.records[order + PRICE], left);
    }

    RejectReason replaceIceberg(long orderId, long accountId, OrderTerms after) {
        int order = store.find(orderId);
        RejectReason reason = access(order, accountId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (after.remaining <= 0) {
            cancelAll(order, CancelReason.REPLACED_BELOW_FILLED);
            return RejectReason.NONE;
        }
        int flags = store.flags(order);
        assert (flags & OrderFlags.ICEBERG) != 0 && after.displayQuantity > 0 : "only an iceberg order has a peak";
        reason = (flags & OrderFlags.WAITING) == 0 ? placeable(flags, after.price) : takesOrders();
        if (reason == RejectReason.NONE) {
            store.setDetail(order, OrderStore.PEAK, after.displayQuantity);
            requeue(order, flags, after.price, after.remaining, after.stopPrice);
        }
        return reason;
    }

    /** Returns why an open order could not get a larger quantity at a price, or NONE. */
    RejectReason checkGrowth(long orderId, long price) {
        int flags = store.flags(store.find(orderId));
        return (flags & OrderFlags.WAITING) == 0 ? placeable(flags, price) : takesOrders();
    }

    /** A suspended order has no priority to lose. */
    private RejectReason replaceSuspended(int order, int flags, long price, long left, long stopPrice) {
        boolean waits = (flags & OrderFlags.WAITING) != 0;
        boolean onlyShrinks = left <= store.remaining(order)
                && price == store.records[order + PRICE]
                && (!waits || stopPrice == store.detail(order, STOP_PRICE));
        if (!onlyShrinks && takesOrders() != RejectReason.NONE) {
            return RejectReason.PHASE;
        }
        state.unlink(order, flags);
        store.records[order + PRICE] = price;
        if (waits) {
            store.setDetail(order, STOP_PRICE, stopPrice);
        }
        entry.suspend(order, flags, left);
        notifyReplaced(order, left, onlyShrinks);
        return RejectReason.NONE;
    }

    private RejectReason replaceResting(int order, int flags, long price, long left) {
        long remaining = store.remaining(order);
        if (price == store.records[order + PRICE] && left <= remaining) {
            if (left < remaining) {
                reduceOpen(order, remaining - left);
            }
            notifyReplaced(order, left, true);
            return RejectReason.NONE;
        }
        int side = flags & OrderFlags.SIDE;
        long key = BookState.key(side, price);
        if (isFastMove(flags, side, key) && price != OrderBook.NO_PRICE) {
            relocate(order, side, price, key, left);
            return RejectReason.NONE;
        }
        return reenter(order, flags, price, left);
    }

    private RejectReason replaceWaiting(int order, int flags, long price, long left, long stopPrice) {
        boolean paused = (flags & OrderFlags.PAUSED) != 0;
        if (stopPrice == OrderBook.NO_PRICE && !paused) {
            return RejectReason.INVALID_STOP_PRICE;
        }
        long[] records = store.records;
        boolean sameLimit = price == records[order + PRICE] || (flags & OrderFlags.NO_LIMIT) != 0;
        boolean keepsPriority =
                (paused || stopPrice == store.detail(order, STOP_PRICE)) && sameLimit && left <= records[order + OPEN];
        RejectReason reason =
                keepsPriority || takesOrders() == RejectReason.NONE ? limitPrice(flags, price) : RejectReason.PHASE;
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (keepsPriority) {
            records[order + PRICE] = price;
            state.stops[flags & OrderFlags.SIDE].change(store.level(order), left - records[order + OPEN], 0);
            records[order + OPEN] = left;
            notifyReplaced(order, left, true);
        } else {
            requeue(order, flags, price, left, stopPrice);
        }
        return RejectReason.NONE;
    }

    /** Removes an order from its queue, and enters it again with new terms. Only a new stop price can trigger it. */
    private void requeue(int order, int flags, long price, long left, long stopPrice) {
        state.unlink(order, flags);
        store.records[order + PRICE] = price;
        notifyReplaced(order, left, false);
        if (OrderFlags.isSuspended(flags)) {
            entry.suspend(order, flags, left);
        } else if ((flags & OrderFlags.WAITING) == 0) {
            entry.enter(order, flags, left);
        } else if ((flags & OrderFlags.PAUSED) != 0) {
            entry.pause(order, flags, left);
        } else if (stopPrice == store.detail(order, STOP_PRICE)) {
            entry.waitForTrigger(order, flags, left);
        } else {
            store.setDetail(order, STOP_PRICE, stopPrice);
            entry.enterStop(order, flags, left);
        }
    }

    private RejectReason takesOrders() {
        return state.takes(/* market= */ false) ? RejectReason.NONE : RejectReason.PHASE;
    }

    /** Cancels the open quantity of an order that is in a price level. */
    void cancelAll(int order, CancelReason reason) {
        int flags = store.flags(order);
        long remaining = store.remaining(order);
        state.unlink(order, flags);
        state.cancel(order, flags, remaining, reason);
    }

    private RejectReason access(int order, long accountId) {
        if (order == 0 || !state.isInThisBook(store.flags(order))) {
            return RejectReason.UNKNOWN_ORDER;
        }
        return store.records[order + ACCOUNT] == accountId ? RejectReason.NONE : RejectReason.NOT_OWNER;
    }

    private RejectReason placeable(int flags, long price) {
        if (limitPrice(flags, price) != RejectReason.NONE) {
            return RejectReason.INVALID_PRICE;
        }
        if (!state.takes(/* market= */ (flags & OrderFlags.NO_LIMIT) != 0)) {
            return RejectReason.PHASE;
        }
        return checks.violatesPostOnly(flags, price) ? RejectReason.WOULD_TRADE : RejectReason.NONE;
    }

    private static RejectReason limitPrice(int flags, long price) {
        boolean missing = price == OrderBook.NO_PRICE && (flags & OrderFlags.NO_LIMIT) == 0;
        return missing ? RejectReason.INVALID_PRICE : RejectReason.NONE;
    }

    /**
     * Reduces an order that keeps its place. {@code by} is less than its open quantity. Hidden quantity is reduced
     * first.
     */
    private void reduceOpen(int order, long by) {
        long hidden = Math.min(by, store.hidden(order));
        long displayed = by - hidden;
        int flags = store.flags(order);
        if (hidden != 0) {
            store.setDetail(order, HIDDEN, store.detail(order, HIDDEN) - hidden);
        }
        store.records[order + OPEN] -= displayed;
        state.queues(flags)[flags & OrderFlags.SIDE].change(store.level(order), -displayed, -hidden);
    }

    private void notifyReplaced(int order, long remaining, boolean keptPriority) {
        listener.replaced(state.view(order, store.records[order + PRICE], remaining), keptPriority);
    }
}
