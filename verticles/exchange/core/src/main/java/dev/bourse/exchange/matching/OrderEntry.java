package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.ACCOUNT;
import static dev.bourse.exchange.matching.OrderStore.EXPIRY;
import static dev.bourse.exchange.matching.OrderStore.FILLED;
import static dev.bourse.exchange.matching.OrderStore.HIDDEN;
import static dev.bourse.exchange.matching.OrderStore.OPEN;
import static dev.bourse.exchange.matching.OrderStore.PEAK;
import static dev.bourse.exchange.matching.OrderStore.PRICE;
import static dev.bourse.exchange.matching.OrderStore.STOP_PRICE;

import dev.bourse.exchange.protocol.CancelReason;

/** Enters orders into the book: new, moved and replaced orders, and triggered stop orders. */
final class OrderEntry {
    private final BookState state;
    private final OrderStore store;
    private final MatchListener listener;
    private final Sweep sweep;
    final AuctionOrders auctions;

    OrderEntry(BookState state, Sweep sweep) {
        this.state = state;
        this.store = state.store;
        this.listener = state.listener;
        this.sweep = sweep;
        auctions = new AuctionOrders(state, this);
    }

    /** Enters a new order that has passed {@link Preconditions}. */
    void place(OrderRequest request) {
        int flags = flags(request);
        int order = store.allocate(request.orderId);
        long[] records = store.records;
        records[order + ACCOUNT] = request.accountId;
        records[order + PRICE] = request.price;
        records[order + FILLED] = 0;
        if (needsDetails(request)) {
            flags |= addDetails(order, request);
        }
        if (request.group != 0) {
            flags |= store.join(order, request.group);
        }
        store.setUserAndFlags(order, request.user, flags);
        listener.accepted(state.view(order, request.price, request.quantity));
        if (request.suspended) {
            suspend(order, flags, request.quantity);
        } else if ((flags & OrderFlags.WAITING) != 0) {
            enterStop(order, flags, request.quantity);
        } else if (request.type == OrderType.MARKET
                && (state.phase != Phase.CONTINUOUS || request.timeInForce.isForAuction())) {
            auctions.enter(order, flags | OrderFlags.NO_LIMIT, request.quantity);
        } else if (request.type == OrderType.MARKET || request.timeInForce == TimeInForce.FOK_BUDGET) {
            enterGuarded(order, flags, request.quantity, state.guard.limit(flags & OrderFlags.SIDE), false);
        } else {
            enter(order, flags, request.quantity, limit(flags, request.price), OrderFlags.rests(flags));
        }
    }

    /**
     * Enters an order with a limit, or a market order for an auction. The order has a record but is in no price level.
     */
    void enter(int order, int flags, long quantity) {
        if ((flags & OrderFlags.NO_LIMIT) != 0) {
            auctions.enter(order, flags, quantity);
        } else {
            enter(order, flags, quantity, limit(flags, store.records[order + PRICE]), true);
        }
    }

    /** Enters a triggered stop order. The order has a record but is in no price level. */
    void enterTriggered(int order, int waitingFlags, long quantity) {
        listener.triggered(state.view(order, store.records[order + PRICE], quantity), store.detail(order, STOP_PRICE));
        int flags = waitingFlags & ~OrderFlags.OUTSIDE;
        store.setUserAndFlags(order, store.user(order), flags);
        long price = store.records[order + PRICE];
        long funded = listener.fund(state.view(order, price, quantity));
        if (funded == OrderBook.NO_PRICE && funded != price) {
            state.cancel(order, flags, quantity, CancelReason.INSUFFICIENT_MARGIN);
        } else {
            store.records[order + PRICE] = funded;
            endWaiting(order, waitingFlags, quantity, state.guard.limit(flags & OrderFlags.SIDE));
        }
    }

    /** Enters a paused order again. Without a limit, it has the same collar as before. It is in no price level. */
    void resume(int order, int pausedFlags, long quantity) {
        long collar = (pausedFlags & OrderFlags.NO_LIMIT) == 0 ? 0 : store.detail(order, STOP_PRICE);
        endWaiting(order, pausedFlags, quantity, collar);
    }

    /** Adds an order to the suspended ones, which neither trade nor trigger. */
    void suspend(int order, int flags, long quantity) {
        store.setUserAndFlags(order, store.user(order), flags | OrderFlags.PARKED);
        store.records[order + OPEN] = quantity;
        state.parked[flags & OrderFlags.SIDE].append(order, BookState.QUEUE_KEY, quantity, 0);
    }

    /** Adds an order to the end of the paused ones. */
    void pause(int order, int flags, long quantity) {
        store.setUserAndFlags(order, store.user(order), flags | OrderFlags.WAITING | OrderFlags.PAUSED);
        if ((flags & OrderFlags.ICEBERG) != 0) {
            store.setDetail(order, HIDDEN, 0);
        }
        store.records[order + OPEN] = quantity;
        state.stops[flags & OrderFlags.SIDE].append(order, BookState.PAUSED_KEY, quantity, 0);
    }

    private void endWaiting(int order, int waitingFlags, long quantity, long collar) {
        int flags = waitingFlags & ~OrderFlags.OUTSIDE;
        boolean market = (waitingFlags & OrderFlags.NO_LIMIT) != 0;

        store.setUserAndFlags(order, store.user(order), flags);
        if (market && state.phase.collects()) {
            auctions.join(order, flags, quantity);
        } else if (market) {
            enterGuarded(order, flags, quantity, Math.min(collar, affordableKey(order, flags, quantity)), true);
        } else {
            enter(order, flags, quantity);
        }
    }

    /** Returns the worst key of the opposite side that a stop order without a limit can afford. */
    private long affordableKey(int order, int flags, long quantity) {
        long any = (flags & OrderFlags.SIDE) == Side.BUY.code() ? Long.MAX_VALUE : -Long.MAX_VALUE;
        long worst = listener.affordable(state.view(order, store.records[order + PRICE], quantity), any);
        return worst == any ? Long.MAX_VALUE : worst == OrderBook.NO_PRICE ? Long.MIN_VALUE : limit(flags, worst);
    }

    /**
     * Trades an order without a limit up to the key of the price collar, and cancels the rest, unless it is a stop
     * loss, which joins an auction or waits for liquidity.
     */
    private void enterGuarded(int order, int flags, long quantity, long collar, boolean mayPause) {
        long left = sweep.run(order, flags, quantity, collar);
        if (left == 0) {
            state.release(order, flags);
        } else if (mayPause && sweep.end() == Sweep.End.BUDGET) {
            store.setDetail(order, STOP_PRICE, collar);
            pause(order, flags | OrderFlags.NO_LIMIT, left);
        } else if (mayPause && (sweep.end() == Sweep.End.PRICE_BAND || meetsGap(flags))) {
            if (!state.meetsOwnOrder(order, flags)) {
                state.guard.interrupt();
            }
            if (state.phase.collects()) {
                auctions.join(order, flags, left);
            } else {
                auctions.restAtBand(order, flags, left, collar);
            }
        } else if (mayPause && sweep.end() == Sweep.End.DONE && listener.dataVersion() >= 4) {
            auctions.awaitLiquidity(order, flags, left, collar);
        } else {
            boolean more = state.sides[(flags & OrderFlags.SIDE) ^ OrderFlags.SIDE].best() != 0;
            boolean stopped = sweep.end() == Sweep.End.DONE && more;
            state.cancel(order, flags, left, stopped ? CancelReason.PRICE_COLLAR : reason(sweep.end()));
        }
    }

    /** Returns whether the collar stopped a sweep, although a volatility auction would accept the next price. */
    private boolean meetsGap(int flags) {
        int other = (flags & OrderFlags.SIDE) ^ OrderFlags.SIDE;
        return sweep.end() == Sweep.End.DONE
                && state.guard.bandBps != 0
                && state.guard.reference != OrderBook.NO_PRICE
                && state.sides[other].best() != 0
                && !state.guard.isVeryFar(BookState.key(other, state.sides[other].bestKey()));
    }

    /**
     * Enters a stop order. If the last trade has reached its stop price, the order triggers at once. Otherwise it
     * waits.
     */
    void enterStop(int order, int flags, long quantity) {
        boolean reached = state.isReached(flags & OrderFlags.SIDE, store.detail(order, STOP_PRICE));
        if (reached && state.phase == Phase.CONTINUOUS) {
            enterTriggered(order, flags, quantity);
        } else {
            waitForTrigger(order, flags, quantity);
        }
    }

    /** Adds a stop order to the waiting ones. */
    void waitForTrigger(int order, int flags, long quantity) {
        int side = flags & OrderFlags.SIDE;
        long stopPrice = store.detail(order, STOP_PRICE);
        store.records[order + OPEN] = quantity;
        state.stops[side].append(order, BookState.stopKey(side, stopPrice), quantity, 0);
        listener.stopped(state.view(order, store.records[order + PRICE], quantity), stopPrice);
    }

    /** Adds an order to the end of its price level, unless self-trade prevention keeps it out of an auction. */
    void rest(int order, int flags, long quantity) {
        if (state.phase != Phase.CONTINUOUS && !state.selfTrades.admit(order, quantity)) {
            return;
        }
        long displayed = quantity;
        if ((flags & OrderFlags.ICEBERG) != 0) {
            displayed = Math.min(quantity, store.detail(order, PEAK));
            store.setDetail(order, HIDDEN, quantity - displayed);
        }
        long[] records = store.records;
        int side = flags & OrderFlags.SIDE;
        long price = records[order + PRICE];
        records[order + OPEN] = displayed;
        state.sides[side].append(order, BookState.key(side, price), displayed, quantity - displayed);
        listener.rested(state.view(order, price, quantity), displayed);
    }

    private static long limit(int flags, long price) {
        return BookState.limit(BookState.key(flags & OrderFlags.SIDE, price));
    }

    private void enter(int order, int flags, long quantity, long limit, boolean mayPause) {
        PriceLevels other = state.sides[(flags & OrderFlags.SIDE) ^ OrderFlags.SIDE];
        boolean rests = OrderFlags.rests(flags);
        if (rests && (other.bestKey() > limit || state.phase != Phase.CONTINUOUS)) {
            rest(order, flags, quantity);
        } else if (OrderFlags.needsAuction(flags) || state.collects()) {
            auctions.enter(order, flags, quantity);
        } else {
            take(order, flags, quantity, limit, mayPause);
        }
    }

    private void take(int order, int flags, long quantity, long limit, boolean mayPause) {
        long left = sweep.run(order, flags, quantity, limit);
        if (left == 0) {
            state.release(order, flags);
        } else if (mayPause && sweep.end() == Sweep.End.BUDGET) {
            pause(order, flags, left);
        } else if (OrderFlags.rests(flags) && mayRest()) {
            rest(order, flags, left);
        } else if (mayPause && state.collects()) {
            // A triggered stop with IOC takes part in the auction that it has started, and ends with it.
            auctions.enter(order, flags, left);
        } else {
            state.cancel(order, flags, left, reason(sweep.end()));
        }
    }

    /**
     * Returns whether the rest may stay in the book. It may not if it would cross an order that it must not trade with.
     */
    private boolean mayRest() {
        return switch (sweep.end()) {
            case DONE -> true;
            case SELF_TRADE, BUDGET -> false;
            case PRICE_BAND -> state.phase != Phase.CONTINUOUS;
        };
    }

    private static CancelReason reason(Sweep.End end) {
        return switch (end) {
            case DONE -> CancelReason.UNFILLED;
            case SELF_TRADE -> CancelReason.SELF_TRADE;
            case PRICE_BAND -> CancelReason.PRICE_BAND;
            case BUDGET -> CancelReason.MAX_TRADES;
        };
    }

    private int flags(OrderRequest request) {
        int flags = state.bookFlags
                | OrderFlags.of(request.side, request.timeInForce, request.selfTradePrevention)
                | (request.postOnly ? OrderFlags.POST_ONLY : 0);
        return switch (request.type) {
            case LIMIT, MARKET -> flags;
            case STOP -> flags | OrderFlags.WAITING | OrderFlags.NO_LIMIT;
            case STOP_LIMIT -> flags | OrderFlags.WAITING;
        };
    }

    private static boolean needsDetails(OrderRequest request) {
        return request.displayQuantity != 0
                || request.timeInForce == TimeInForce.GTD
                || request.type == OrderType.STOP
                || request.type == OrderType.STOP_LIMIT;
    }

    private int addDetails(int order, OrderRequest request) {
        store.addDetails(order);
        store.setDetail(order, PEAK, request.displayQuantity);
        store.setDetail(order, STOP_PRICE, request.stopPrice);
        int flags = request.displayQuantity == 0 ? 0 : OrderFlags.ICEBERG;
        if (request.timeInForce == TimeInForce.GTD) {
            store.setDetail(order, EXPIRY, request.expiry);
            state.expiries.add(order);
            flags |= OrderFlags.EXPIRES;
        }
        return flags;
    }
}
