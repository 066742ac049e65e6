package dev.bourse.exchange.matching;

import dev.bourse.exchange.protocol.CancelReason;

/** The state that the parts of one book share: price levels, waiting stop orders, phase and prices. */
final class BookState {
    /** The key of paused orders in the queue of waiting orders. Every trade price reaches it, so they come first. */
    static final long PAUSED_KEY = Long.MIN_VALUE;

    /** The key of the only level of a queue that has no prices. */
    static final long QUEUE_KEY = 0;

    final int bookFlags;
    final OrderStore store;
    final MatchListener listener;
    /** The orders of the current event. */
    private final StoredOrder event;

    private final StoredOrder otherOfEvent;
    final ExpiryQueue expiries;
    final AuctionSelfTrades selfTrades;

    /** Resting orders, indexed by {@link Side#code}. */
    final PriceLevels[] sides;
    /** Waiting stop orders, indexed by {@link Side#code}. The best level triggers first. */
    final PriceLevels[] stops;

    /** The market orders of the running auction, indexed by {@link Side#code}. */
    final PriceLevels[] markets;
    /** The orders that wait for their auction or are suspended, indexed by {@link Side#code}. */
    final PriceLevels[] parked;

    /**
     * False if no order in {@link #sides} changes with an auction. It only saves a search, and is not part of the
     * state.
     */
    boolean mayHaveAuctionOrders;

    /** The opening or closing auction that is being prolonged by a halt or another auction, otherwise CONTINUOUS. */
    Phase prolonged = Phase.CONTINUOUS;

    Phase phase = Phase.CONTINUOUS;

    /** Whether the book collects orders also while it is closed or halted. */
    boolean queuesOrders;

    /** The id of the first order that belongs to the next trading day, or 0 if none does. */
    long firstOfNextDay;
    /** Whether the present call has begun a phase that collects orders. Always false between two calls. */
    boolean beganToCollect;

    MatchingPolicy policy = MatchingPolicy.PRICE_TIME;

    TickTable grid = TickTable.EVERY_TICK;
    /** Time of the log in microseconds. */
    long now = Long.MIN_VALUE;

    long lastPrice = OrderBook.NO_PRICE;
    final PriceGuard guard = new PriceGuard(this);

    final Budget budget = new Budget();

    /**
     * Lowest and highest price traded since stop orders were last triggered. Without a trade, the lowest is above the
     * highest.
     */
    long tradedLow = Long.MAX_VALUE;

    long tradedHigh = Long.MIN_VALUE;

    BookState(int bookId, OrderStore store, MatchListener listener) {
        this.bookFlags = OrderFlags.ofBook(bookId);
        this.store = store;
        this.listener = listener;
        this.event = new StoredOrder(bookId, store);
        this.otherOfEvent = new StoredOrder(bookId, store);
        this.expiries = new ExpiryQueue(store);
        this.selfTrades = new AuctionSelfTrades(this);
        this.sides = new PriceLevels[] {new PriceLevels(store), new PriceLevels(store)};
        this.stops = new PriceLevels[] {new PriceLevels(store), new PriceLevels(store)};
        this.markets = new PriceLevels[] {new PriceLevels(store), new PriceLevels(store)};
        this.parked = new PriceLevels[] {new PriceLevels(store), new PriceLevels(store)};
    }

    /** Converts a price of a side into its key, or a key into its price. */
    static long key(int sideCode, long price) {
        // For buys, which have code 0, all bits are inverted. The highest price then has the lowest key.
        return price ^ (sideCode - 1L);
    }

    /**
     * Converts a stop price into its key. Buy stops trigger from the lowest price up, sell stops from the highest price
     * down.
     */
    static long stopKey(int sideCode, long stopPrice) {
        return stopPrice ^ -(long) sideCode;
    }

    /** Returns the worst key of the opposite side that an order with this key can trade with. */
    static long limit(long key) {
        return ~key;
    }

    /** Returns the number of the first order that an order with this limit would trade with, or -1. */
    int firstMatch(int sideCode, long price) {
        PriceLevels other = sides[sideCode ^ OrderFlags.SIDE];
        boolean trades = other.bestKey() <= limit(key(sideCode, price)) && other.best() != 0;
        return trades ? store.number(other.head(other.best())) : -1;
    }

    /**
     * Returns whether self-trade prevention keeps an order from trading with the best opposite order, which must exist.
     * Such a pair discovers no price, and so starts no auction.
     */
    boolean meetsOwnOrder(int order, int flags) {
        PriceLevels other = sides[(flags & OrderFlags.SIDE) ^ OrderFlags.SIDE];
        return listener.dataVersion() >= 4
                && OrderFlags.selfTradeCode(flags) != 0
                && store.isOwn(other.head(other.best()), store.records[order + OrderStore.ACCOUNT], store.group(order));
    }

    /** Returns the number of the order that is next in priority, or -1. */
    int nextByPriority(int sideCode, int number) {
        int order = store.numbered(number);
        PriceLevels levels = sides[sideCode];
        int behind = levels.behind(order);
        if (behind == 0) {
            int level = levels.after(store.level(order));
            behind = level == 0 ? 0 : levels.head(level);
        }
        return behind == 0 ? -1 : store.number(behind);
    }

    /** Returns how many of the oldest orders at a price an incoming order meets at once. */
    int roundOrders() {
        return policy == MatchingPolicy.PRICE_TIME ? 1 : budget.maxRoundOrders;
    }

    /** Returns whether new orders enter the book without being matched. */
    boolean collects() {
        return phase != Phase.CONTINUOUS && (queuesOrders || phase.collects());
    }

    /** Returns whether the book takes new orders. A halt takes no market order, since nobody knows the next price. */
    boolean takes(boolean market) {
        return phase == Phase.CONTINUOUS || (collects() && !(market && phase == Phase.HALTED));
    }

    boolean isForNextDay(long orderId) {
        return firstOfNextDay != 0 && orderId >= firstOfNextDay;
    }

    int bookId() {
        return OrderFlags.book(bookFlags);
    }

    boolean isInThisBook(int flags) {
        return OrderFlags.book(flags) == bookId();
    }

    void traded(long price) {
        lastPrice = price;
        guard.traded(price);
        reach(price);
    }

    /** Returns whether the last trade was at a stop price or beyond. */
    boolean isReached(int sideCode, long stopPrice) {
        return lastPrice != OrderBook.NO_PRICE && stopKey(sideCode, stopPrice) <= stopKey(sideCode, lastPrice);
    }

    /** Records a traded price, which later triggers stop orders. */
    void reach(long price) {
        tradedLow = Math.min(tradedLow, price);
        tradedHigh = Math.max(tradedHigh, price);
    }

    /** Describes an order for the next event. */
    OrderView view(int order, long price, long remaining) {
        return event.set(order, price, remaining);
    }

    /** Describes the second order of the next event. */
    OrderView otherView(int order, long price, long remaining) {
        return otherOfEvent.set(order, price, remaining);
    }

    /** Returns the opening or the closing auction if it is running or prolonged, and otherwise CONTINUOUS. */
    Phase call() {
        if (phase == Phase.PRE_OPEN || phase == Phase.OPENING_AUCTION) {
            return Phase.OPENING_AUCTION;
        }
        return phase == Phase.CLOSING_AUCTION ? phase : prolonged;
    }

    void changePhase(Phase to, boolean byPriceBand) {
        Phase from = phase;
        boolean prolongs = to != Phase.CONTINUOUS && to != Phase.CLOSED;
        prolonged = !prolongs ? Phase.CONTINUOUS : from == Phase.CLOSED ? Phase.OPENING_AUCTION : call();
        phase = to;
        beganToCollect = to.collects();
        if (to == Phase.CONTINUOUS) {
            selfTrades.dropIndex();
        }
        // A trade of an earlier phase must not trigger the stop orders that were placed after it.
        tradedLow = Long.MAX_VALUE;
        tradedHigh = Long.MIN_VALUE;
        listener.phaseChanged(bookId(), from, to, byPriceBand);
    }

    /** Returns where an order with these flags is, for both sides. */
    PriceLevels[] queues(int flags) {
        if ((flags & OrderFlags.ASIDE) == 0) {
            return sides;
        }
        return (flags & OrderFlags.PARKED) != 0 ? parked : (flags & OrderFlags.WAITING) != 0 ? stops : markets;
    }

    /** Returns the open quantity of the market orders of a side. */
    long marketQuantity(int sideCode) {
        return markets[sideCode].best() == 0 ? 0 : markets[sideCode].total(markets[sideCode].best());
    }

    /** Returns the number of orders of a side that are in none of its price levels. */
    int asideCount(int sideCode) {
        return stops[sideCode].orderCount() + markets[sideCode].orderCount() + parked[sideCode].orderCount();
    }

    /** Removes an order from its price level. Its record stays. */
    void unlink(int order, int flags) {
        if (phase != Phase.CONTINUOUS) {
            selfTrades.left(order);
        }
        queues(flags)[flags & OrderFlags.SIDE].unlink(
                order, store.level(order), store.records[order + OrderStore.OPEN], store.hidden(order));
    }

    /** Releases the record of an order that is in no price level. */
    void release(int order, int flags) {
        if ((flags & OrderFlags.EXPIRES) != 0) {
            expiries.remove(order);
        }
        store.release(order);
    }

    /** Releases the record of an order that is in no price level, and reports the cancelled quantity. */
    void cancel(int order, int flags, long quantity, CancelReason reason) {
        listener.cancelled(view(order, store.records[order + OrderStore.PRICE], quantity), reason);
        release(order, flags);
    }
}
