package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.ACCOUNT;
import static dev.bourse.exchange.matching.OrderStore.PRICE;

import dev.bourse.exchange.protocol.CancelReason;
import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link SelfTradePrevention} to each order that enters a book outside continuous trading, so that an auction
 * has nothing to remove when it ends. Orders without prevention are left alone.
 *
 * <p>To find an owner's best order without a search, it keeps the orders of each account and each group in
 * {@link OrderHeaps}. This index is not part of the state. It is built when an auction begins, or else when it is first
 * needed, and dropped when continuous trading resumes.
 */
final class AuctionSelfTrades {
    private static final int BY_ACCOUNT = 0;
    private static final int BY_GROUP = 1;

    private final BookState state;
    private final OrderStore store;

    /** For each kind of owner and each side: the best order of each owner. */
    private final Long2LongHashMap[] best = new Long2LongHashMap[4];

    private boolean indexed;

    AuctionSelfTrades(BookState state) {
        this.state = state;
        store = state.store;
        Arrays.setAll(best, i -> new Long2LongHashMap(0));
    }

    /** Returns whether an order that is in no queue may enter the book. If not, it has been cancelled. */
    boolean admit(int order, long quantity) {
        if (!prevents(store.flags(order))) {
            return true;
        }
        index();
        CancelReason reason = meetOwnOrders(order);
        if (reason != null) {
            state.cancel(order, store.flags(order), quantity, reason);
            return false;
        }
        entered(order);
        return true;
    }

    /** Builds the index if there is none. */
    void index() {
        if (indexed || state.phase == Phase.CONTINUOUS) {
            return;
        }
        indexed = true;
        for (int side = 0; side <= OrderFlags.SIDE; side++) {
            index(state.markets[side]);
            index(state.sides[side]);
        }
    }

    void dropIndex() {
        for (int i = 0; i < best.length && indexed; i++) {
            best[i].clear();
        }
        indexed = false;
    }

    /** Notes an order that has entered a queue, and crosses none of its owner. */
    void entered(int order) {
        for (int kind = BY_ACCOUNT; kind <= BY_GROUP && isIndexed(order, kind); kind++) {
            Long2LongHashMap owners = best(kind, store.side(order));
            long owner = owner(order, kind);
            owners.put(owner, store.heaps[kind].add((int) owners.get(owner), order));
        }
    }

    /** Forgets an order that leaves its queue. */
    void left(int order) {
        for (int kind = BY_ACCOUNT; kind <= BY_GROUP && isIndexed(order, kind); kind++) {
            Long2LongHashMap owners = best(kind, store.side(order));
            long owner = owner(order, kind);
            int first = store.heaps[kind].remove((int) owners.get(owner), order);
            if (first == 0) {
                owners.remove(owner);
            } else {
                owners.put(owner, first);
            }
        }
    }

    private void index(PriceLevels levels) {
        int level = levels.best();
        while (level != 0) {
            // Read the next order and level first, because a cancellation may remove the current ones.
            int order = levels.head(level);
            level = levels.after(level);
            while (order != 0) {
                int behind = levels.behind(order);
                CancelReason reason = prevents(store.flags(order)) ? meetOwnOrders(order) : null;
                entered(order);
                if (reason != null) {
                    cancel(order, reason);
                }
                order = behind;
            }
        }
    }

    /** Cancels the resting orders that the rule of an incoming one names. Returns why that one must end, or null. */
    private @Nullable CancelReason meetOwnOrders(int order) {
        SelfTradePrevention rule = SelfTradePrevention.of(OrderFlags.selfTradeCode(store.flags(order)));
        long cancelled = 0;
        for (int own = crossed(order); own != 0; own = crossed(order)) {
            if (cancelled++ == state.budget.maxTrades) {
                return CancelReason.MAX_TRADES;
            }
            if (rule != SelfTradePrevention.CANCEL_INCOMING) {
                state.budget.spend(1);
                cancel(own, CancelReason.SELF_TRADE);
            }
            if (rule != SelfTradePrevention.CANCEL_RESTING) {
                return CancelReason.SELF_TRADE;
            }
        }
        return null;
    }

    /** Returns the best order that an order crosses among those of its account, or else of its group, or 0. */
    private int crossed(int order) {
        Side other = store.side(order).opposite();
        for (int kind = BY_ACCOUNT; kind <= BY_GROUP && isIndexed(order, kind); kind++) {
            int own = (int) best(kind, other).get(owner(order, kind));
            if (own != 0 && (other == Side.SELL ? crosses(order, own) : crosses(own, order))) {
                return own;
            }
        }
        return 0;
    }

    private boolean crosses(int buy, int sell) {
        return ((store.flags(buy) | store.flags(sell)) & OrderFlags.NO_LIMIT) != 0
                || store.records[sell + PRICE] <= store.records[buy + PRICE];
    }

    private boolean isIndexed(int order, int kind) {
        return indexed && prevents(store.flags(order)) && (kind == BY_ACCOUNT || store.group(order) != 0);
    }

    private static boolean prevents(int flags) {
        return OrderFlags.selfTradeCode(flags) != 0 && (flags & (OrderFlags.WAITING | OrderFlags.PARKED)) == 0;
    }

    private Long2LongHashMap best(int kind, Side side) {
        return best[2 * kind + side.code()];
    }

    private long owner(int order, int kind) {
        return kind == BY_GROUP ? store.group(order) : store.records[order + ACCOUNT];
    }

    private void cancel(int order, CancelReason reason) {
        state.unlink(order, store.flags(order));
        state.cancel(order, store.flags(order), store.remaining(order), reason);
    }
}
