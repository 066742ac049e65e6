package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderFlags.NO_LIMIT;
import static dev.bourse.exchange.matching.OrderFlags.PARKED;
import static dev.bourse.exchange.matching.OrderFlags.SIDE;
import static dev.bourse.exchange.matching.OrderFlags.STOP_LOSS;
import static dev.bourse.exchange.matching.OrderStore.PRICE;

import dev.bourse.exchange.protocol.CancelReason;
import org.agrona.collections.IntArrayList;

/**
 * Takes orders into auctions and out of them: market orders, orders for auctions only, and triggered stop orders
 * without a limit, which are called stop losses here.
 *
 * <p>An order for an auction is <em>parked</em> until its auction begins. A market order has no price level, and waits
 * in {@link BookState#markets}. Each step treats buys before sells, and the orders of a side by priority.
 */
final class AuctionOrders {
    private final BookState state;
    private final OrderStore store;
    private final OrderEntry entry;

    /** The orders selected for the current step, which may move them while iterating. */
    private final IntArrayList selected;

    AuctionOrders(BookState state, OrderEntry entry) {
        this.state = state;
        this.store = state.store;
        this.entry = entry;
        selected = store.selected;
    }

    /** Adds an order that is in no queue to the running auction if it is eligible, and parks it otherwise. */
    void enter(int order, int flags, long quantity) {
        int side = flags & SIDE;
        int entered = joins(OrderFlags.timeInForce(flags)) ? flags & ~PARKED : flags | PARKED;
        store.setUserAndFlags(order, store.user(order), entered);
        if ((entered & (PARKED | NO_LIMIT)) == 0) {
            state.mayHaveAuctionOrders = true;
            entry.rest(order, entered, quantity);
            return;
        }
        if (!state.selfTrades.admit(order, quantity)) {
            return;
        }
        store.records[order + OrderStore.OPEN] = quantity;
        state.queues(entered)[side].append(order, BookState.QUEUE_KEY, quantity, 0);
        if ((entered & PARKED) == 0) {
            state.listener.rested(state.view(order, store.records[order + PRICE], quantity), quantity);
        }
    }

    private boolean joins(TimeInForce time) {
        return switch (time) {
            case OPG -> state.phase.collects() && state.call() == Phase.OPENING_AUCTION;
            case CLS -> state.phase.collects() && state.call() == Phase.CLOSING_AUCTION;
            case GFA -> state.phase.collects();
            case GTC, DAY, GTD, IOC, FOK, FOK_BUDGET -> true;
        };
    }

    /** Lets a stop loss that is in no queue join the running auction as a market order. */
    void join(int order, int flags, long quantity) {
        enter(order, resting(flags) | NO_LIMIT, quantity);
    }

    /** Lets a stop loss rest at the edge of the band or at the key of its collar, until an auction can begin. */
    void restAtBand(int order, int flags, long quantity, long collar) {
        long price = restingPrice(flags & SIDE, collar);
        if (price == OrderBook.NO_PRICE) {
            state.cancel(order, flags, quantity, CancelReason.PRICE_BAND);
        } else {
            state.mayHaveAuctionOrders = true;
            limit(order, resting(flags) | STOP_LOSS, quantity, price);
        }
    }

    /**
     * Turns a stop loss that finds nothing within the key of its collar into a limit order there, or at the market
     * price if the book has no collar. It keeps that limit in auctions, where the only bid could have any price.
     */
    void awaitLiquidity(int order, int flags, long quantity, long collar) {
        int side = flags & SIDE;
        long protection = BookState.limit(BookState.key(side, protectionPrice(side)));
        long price = collar == Long.MIN_VALUE ? OrderBook.NO_PRICE : restingPrice(side, Math.min(collar, protection));
        if (price == OrderBook.NO_PRICE) {
            state.cancel(order, flags, quantity, CancelReason.UNFILLED);
        } else {
            limit(order, resting(flags), quantity, price);
        }
    }

    private long protectionPrice(int side) {
        long market = state.grid.nearest(state.guard.market);
        long collar = state.guard.worst(Side.of(side), market);
        return collar == OrderBook.NO_PRICE || collar == 0 ? market : collar;
    }

    private long restingPrice(int side, long collar) {
        long edge = BookState.key(side, side == Side.BUY.code() ? state.guard.high : state.guard.low);
        edge = Math.max(edge, BookState.limit(collar));
        // Stay behind the best opposite order, which may itself be beyond the other edge of the band.
        PriceLevels other = state.sides[side ^ SIDE];
        edge = other.best() == 0 ? edge : Math.max(edge, BookState.limit(other.bestKey()) + 1);
        return state.guard.inside(Side.of(side), BookState.key(side, edge));
    }

    /** Returns whether a stop loss rests at the band, and the best order of the other side is inside its collar. */
    boolean awaitsAuction() {
        for (int side = 0; side <= SIDE && state.mayHaveAuctionOrders; side++) {
            PriceLevels other = state.sides[side ^ SIDE];
            selected.clear();
            if (other.best() != 0 && other.bestKey() <= state.guard.limit(side)) {
                select(state.sides[side], STOP_LOSS);
            }
            for (int i = 0; i < selected.size(); i++) {
                if (!state.meetsOwnOrder(selected.getInt(i), store.flags(selected.getInt(i)))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * When a phase that collects orders begins, enters the stop losses at the band, then the eligible parked orders.
     */
    void begin() {
        state.selfTrades.index();
        for (int side = 0; side <= SIDE; side++) {
            selected.clear();
            if (state.mayHaveAuctionOrders) {
                select(state.sides[side], STOP_LOSS);
            }
            select(state.parked[side], PARKED);
            for (int i = 0; i < selected.size(); i++) {
                int order = selected.getInt(i);
                int flags = store.flags(order);
                if ((flags & STOP_LOSS) != 0) {
                    long quantity = takeOut(order);
                    store.records[order + PRICE] = 0;
                    state.listener.changedAutomatically(state.view(order, 0, quantity));
                    join(order, flags & ~STOP_LOSS, quantity);
                } else if (joins(OrderFlags.timeInForce(flags))) {
                    enter(order, flags, takeOut(order));
                }
            }
        }
    }

    /**
     * Gives each market order that cannot afford a price the worst limit that it can afford. Returns whether there was
     * such an order.
     */
    boolean limitToFunds(long price) {
        boolean changed = false;
        selected.clear();
        select(state.markets[Side.BUY.code()], NO_LIMIT);
        select(state.markets[Side.SELL.code()], NO_LIMIT);
        for (int i = 0; i < selected.size(); i++) {
            int order = selected.getInt(i);
            long affordable = state.listener.affordable(
                    state.view(order, store.records[order + PRICE], store.remaining(order)), price);
            if (affordable == OrderBook.NO_PRICE) {
                cancel(order, CancelReason.UNFILLED);
            } else if (affordable != price) {
                state.mayHaveAuctionOrders = true;
                limit(order, store.flags(order), takeOut(order), affordable);
            }
            changed |= affordable != price;
        }
        return changed;
    }

    /** Removes the auction orders that are left in the book, before a change to the continuous or the closed phase. */
    void end(Phase to) {
        boolean search = state.mayHaveAuctionOrders;
        state.mayHaveAuctionOrders = false;
        for (int side = 0; side <= SIDE; side++) {
            selected.clear();
            select(state.markets[side], NO_LIMIT);
            if (search) {
                select(state.sides[side], 0);
            }
            for (int i = 0; i < selected.size(); i++) {
                leave(selected.getInt(i), to);
            }
        }
        if (to == Phase.CLOSED) {
            cancelParked(/* opening= */ false, /* others= */ true, CancelReason.END_OF_DAY);
        } else if (state.phase == Phase.CLOSED || state.call() == Phase.OPENING_AUCTION) {
            cancelParked(/* opening= */ true, /* others= */ false, CancelReason.UNFILLED);
        }
    }

    private void leave(int order, Phase to) {
        int flags = store.flags(order);
        if (isForNextDay(order)) {
            return;
        }
        state.mayHaveAuctionOrders |= (flags & STOP_LOSS) != 0;
        if (OrderFlags.timeInForce(flags) == TimeInForce.GFA && to != Phase.CLOSED) {
            long quantity = takeOut(order);
            state.listener.changedAutomatically(state.view(order, store.records[order + PRICE], quantity));
            store.setUserAndFlags(order, store.user(order), flags | PARKED);
            state.parked[flags & SIDE].append(order, BookState.QUEUE_KEY, quantity, 0);
        } else if (!OrderFlags.rests(flags) || ((flags & NO_LIMIT) != 0 && state.guard.market == OrderBook.NO_PRICE)) {
            cancel(order, CancelReason.UNFILLED);
        } else if ((flags & NO_LIMIT) != 0) {

            long price = state.listener.affordable(
                    state.view(order, store.records[order + PRICE], store.remaining(order)),
                    protectionPrice(flags & SIDE));
            if (price == OrderBook.NO_PRICE) {
                cancel(order, CancelReason.UNFILLED);
            } else {
                limit(order, flags, takeOut(order), price);
            }
        }
    }

    /** Cancels the parked orders whose auction did not take place today, and returns their number. */
    int endDay() {
        return cancelParked(state.phase == Phase.CONTINUOUS, /* others= */ true, CancelReason.END_OF_DAY);
    }

    private int cancelParked(boolean opening, boolean others, CancelReason reason) {
        int cancelled = 0;
        selected.clear();
        select(state.parked[Side.BUY.code()], PARKED);
        select(state.parked[Side.SELL.code()], PARKED);
        for (int i = 0; i < selected.size(); i++) {
            int order = selected.getInt(i);
            boolean ends = OrderFlags.timeInForce(store.flags(order)) == TimeInForce.OPG ? opening : others;
            if (ends && !isForNextDay(order)) {
                cancel(order, reason);
                cancelled++;
            }
        }
        return cancelled;
    }

    private boolean isForNextDay(int order) {
        return state.isForNextDay(store.records[order + OrderStore.ID]);
    }

    /** Sets a limit chosen by the exchange on an order that is in no queue, and lets it rest. */
    private void limit(int order, int flags, long quantity, long price) {
        store.setUserAndFlags(order, store.user(order), flags & ~NO_LIMIT);
        store.records[order + PRICE] = price;
        state.listener.changedAutomatically(state.view(order, price, quantity));
        entry.rest(order, flags & ~NO_LIMIT, quantity);
    }

    /** Adds the orders that have all of these flags, and are not suspended, to the selection. */
    private void select(PriceLevels levels, int flags) {
        for (int level = levels.best(); level != 0; level = levels.after(level)) {
            for (int order = levels.head(level); order != 0; order = levels.behind(order)) {
                if ((store.flags(order) & flags) == flags && !OrderFlags.isSuspended(store.flags(order))) {
                    selected.addInt(order);
                }
            }
        }
    }

    private void cancel(int order, CancelReason reason) {
        state.cancel(order, store.flags(order), takeOut(order), reason);
    }

    /** Removes an order from its queue, and returns its open quantity. */
    private long takeOut(int order) {
        state.unlink(order, store.flags(order));
        return store.remaining(order);
    }

    private static int resting(int flags) {
        return OrderFlags.rests(flags) ? flags : OrderFlags.withTimeInForce(flags, TimeInForce.GTC);
    }
}
